/** A running container has another value than its user may expect. No value leaves this file. */

import { sourceOfEnvFrom } from '../../links/config-sources.ts'
import { byteLength } from '../../std/byte-length.ts'
import { timestamp } from '../../std/time.ts'
import type { Link } from '../model/chain.ts'
import { describeShows } from '../model/evidence.ts'
import { containerField, filesOf, type Program, podReference, podSpecShows, variablesOf } from './program.ts'
import { dataSource, fileSettings, isSecret, mountedVolumes, variableSettings } from './settings.ts'
import { outdatedVariableCause } from './variables.ts'

function addedVariables(program: Program): readonly Link[] {
  const variables = variablesOf(program)
  return (program.container.envFrom ?? []).flatMap((item) => {
    const { prefix = '' } = item
    const source = dataSource(program, sourceOfEnvFrom(item))
    const key = Object.keys(source?.data ?? {}).find((one) => !variables.has(prefix + one))
    if (!source || key === undefined) return []
    const about = { container: program.container.name, source: source.reference, variable: prefix + key }
    return {
      cause: { type: 'observed-variable-added', ...about },
      ...containerField(program, 'envFrom'),
      evidence: [describeShows(source.reference, `${key}:`)],
    }
  })
}

/** The kubelet never updates a file with a subPath. It updates any other, which the program may not read again. */
function changedFiles(program: Program): readonly Link[] {
  const status = program.pod.status?.containerStatuses?.find(({ name }) => name === program.container.name)
  const startedAt = status?.state?.running?.startedAt ?? timestamp(program.world.now)
  return fileSettings(program).flatMap(({ name: path, text, origin }): readonly Link[] => {
    const { reference, object } = origin!.source
    const about = { container: program.container.name, source: reference, path }
    const mounted = mountedVolumes(program).find((volume) => volume.path === path && volume.mount.subPath)
    const place = containerField(program, 'volumeMounts')
    if (mounted) {
      const actual = filesOf(program).read(path)
      if (typeof actual !== 'string' || actual === text) return []
      const evidence = [podSpecShows(program, `subPath: ${mounted.mount.subPath}`)]
      return [{ cause: { type: 'observed-file-outdated', ...about }, ...place, evidence }]
    }
    if (!object.metadata.managedFields?.some(({ time }) => time && time > startedAt)) return []
    const evidence = [describeShows(podReference(program), reference.name)]
    return [{ cause: { type: 'observed-file-changed', ...about }, ...place, evidence }]
  })
}

/** A variable from a Secret that is one line and a newline, as `echo VALUE | base64` makes it. */
export const finalNewlines = (program: Program): readonly Link[] =>
  variableSettings(program).flatMap((setting) => {
    const { name: variable, text, origin, place } = setting
    if (!origin || !isSecret(setting) || !/^[^\n]+\n$/.test(text) || origin.source.data[origin.key] !== text) return []
    return {
      cause: { type: 'observed-final-newline', container: program.container.name, variable, key: origin.key },
      ...place,
      evidence: [describeShows(origin.source.reference, `${origin.key}: ${byteLength(text)} bytes`)],
    }
  })

/** Kubernetes expands only `$(NAME)`. A shell expands the other forms in a script, but not in the value of a variable. */
function unexpandedVariables(program: Program): readonly Link[] {
  const { env = [], command = [], args = [] } = program.container
  const words = [...command, ...args]
  const hasScript = words.some((word) => /^-\w*c\w*$/.test(word))
  const texts = [...env.map(({ value = '' }) => value), ...(hasScript ? [] : words)]
  const [written, variable] =
    texts.flatMap((text) => [...text.matchAll(/\$\{?(\w+)\}?/g)]).find(([, name]) => variablesOf(program).has(name!)) ??
    []
  if (!written || !variable) return []
  const cause = { type: 'observed-not-expanded', container: program.container.name, written, variable } as const
  return [{ cause, ...containerField(program), evidence: [podSpecShows(program, written)] }]
}

/** `$(NAME)` in the value of a variable refers only to the variables before it. */
function forwardReferences(program: Program): readonly Link[] {
  const { env = [], name: container } = program.container
  return env.flatMap(({ name, value = '' }, index) => {
    const isUnexpanded = (other: string): boolean =>
      value.includes(`$(${other})`) &&
      !value.includes(`$$(${other})`) &&
      variablesOf(program).get(name)?.includes(`$(${other})`) === true
    const later = env.slice(index + 1).find((other) => isUnexpanded(other.name))?.name
    if (!later) return []
    const cause = { type: 'observed-forward-reference', container, variable: name, later } as const
    return { cause, ...containerField(program, 'env', index), evidence: [podSpecShows(program, `$(${later})`)] }
  })
}

export const outdatedVariables = (program: Program): readonly Link[] =>
  variableSettings(program).flatMap((setting) => outdatedVariableCause(program, setting) ?? [])

export const configurationObservations = (program: Program): readonly Link[] =>
  program.mainProcess
    ? [outdatedVariables, addedVariables, changedFiles, finalNewlines, unexpandedVariables, forwardReferences].flatMap(
        (find) => find(program),
      )
    : []
