/** Reads and validates an Exploration. Nothing here starts its command. */

import { basename, dirname, resolve } from 'node:path'
import { readExpectations, START_POINT_NAMES } from '../../../engine/check/checks/file/read-expectations.ts'
import { readCommand } from '../../../engine/check/checks/file/read-steps.ts'
import { validateStepReferences } from '../../../engine/check/checks/file/step-references.ts'
import { resolveSource } from '../../../engine/check/config/read.ts'
import { readManifests } from '../../../engine/check/load/files/read-manifests.ts'
import { decodeText } from '../../../engine/check/load/files/text.ts'
import type { SourceConfig } from '../../../engine/check/model/applications/config.ts'
import { OWN_API_VERSION } from '../../../engine/check/model/objects/own-documents.ts'
import { type FieldProblem, validate } from '../../../engine/check/schema/problems.ts'
import { UsageError } from '../../arguments/command.ts'
import { diskFiles } from '../../disk/files.ts'
import { unknownVariables } from './environment.ts'
import { problemAt, rejectProblems, requireNoErrors } from './errors.ts'
import { DEFAULT_NODES, DEFAULT_TIMING, type ExplorationFields, explorationSchema } from './schema.ts'
import type { ControllerSpec, Exploration, ExplorationStep, Timing } from './spec.ts'

type Path = readonly string[]

interface Reader {
  /** As the user named it, so that messages have short paths. */
  readonly folder: string
  readonly errors: FieldProblem[]
  readonly warnings: FieldProblem[]
}

function readSources(
  { folder, errors }: Reader,
  written: readonly SourceConfig[],
  path: Path,
): readonly SourceConfig[] {
  const fix = 'Correct the path. It is relative to the folder of this file.'
  return written.map((one, index) => {
    const source = resolveSource(diskFiles.normalize(folder), one)
    for (const file of 'path' in source ? [source.path] : [source.chart, ...source.values])
      if (!diskFiles.stat(file)) errors.push(problemAt([...path, String(index)], `"${file}" does not exist`, fix))
    return source
  })
}

const ACTIONS = ['apply', 'delete', 'run'] as const

function readStep(reader: Reader, steps: ExplorationFields['steps'], index: number): ExplorationStep {
  const fields = steps[index]!
  const path = ['steps', String(index)]
  const { name, apply, run = '' } = fields
  const fail = (at: Path, cause: string, fix: string): void => void reader.errors.push(problemAt(at, cause, fix))
  if ([...START_POINT_NAMES, ...steps.slice(0, index).map((step) => step.name)].includes(name))
    fail([...path, 'name'], `the name "${name}" is already in use`, 'Choose another name.')
  if (ACTIONS.filter((action) => fields[action] !== undefined).length !== 1)
    fail(path, `must have exactly one of ${ACTIONS.join(', ')}`, 'Write one step for each action.')
  if (apply) return { name, apply: readSources(reader, apply, [...path, 'apply']) }
  if (fields.delete) return { name, delete: readSources(reader, fields.delete, [...path, 'delete']) }
  readCommand(reader, run, path)
  return { name, run }
}

function readController({ errors }: Reader, fields: ExplorationFields['controller']): ControllerSpec {
  const { env = {}, files = {}, webhooks = {}, network = 'host' } = fields
  const controller = { ...fields, env, files, webhooks, network }
  for (const { path, cause, fix } of unknownVariables(controller)) errors.push(problemAt(path, cause, fix))
  return controller
}

function readValue(value: unknown, file: string, folder: string, placeOf: Exploration['placeOf']): Exploration {
  const result = validate(explorationSchema, value)
  if ('problems' in result) return rejectProblems({ file, placeOf }, result.problems)
  const { metadata, controller, install = [], cluster = {}, steps, expect = [], ignore = [], faults } = result.value
  const reader: Reader = { folder, errors: [], warnings: [] }
  for (const [index, rule] of ignore.entries())
    if (Object.keys(rule).length === 0)
      reader.errors.push(
        problemAt(['ignore', String(index)], 'would ignore everything', 'Add "kind", "name" or "paths".'),
      )
  const spec: Exploration = {
    file,
    name: metadata?.name ?? basename(file),
    directory: resolve(folder),
    controller: readController(reader, controller),
    install: readSources(reader, install, ['install']),
    cluster: {
      nodes: cluster.nodes ?? DEFAULT_NODES,
      addOns: cluster.addOns ?? [],
      storageClasses: cluster.storageClasses ?? [],
      admissionPlugins: cluster.admissionPlugins ?? [],
      images: cluster.images ?? [],
    },
    steps: steps.map((_step, index) => readStep(reader, steps, index)),
    expect: readExpectations(reader, { steps, expect }, []),
    ignore,
    faults: faults?.kinds ? { kinds: [...new Set(faults.kinds)] } : {},
    timing: { ...DEFAULT_TIMING, ...result.value.timing } as Timing,
    placeOf,
  }
  validateStepReferences(reader, spec.expect, steps)
  // A warning is about a field that would have no effect.
  const problems = [...reader.errors, ...reader.warnings]
  return problems.length > 0 ? rejectProblems(spec, problems) : spec
}

/** Throws a UsageError with every problem of the file. */
export function readExploration(file: string): Exploration {
  const text = decodeText(diskFiles.read(file))
  if (text === undefined) throw new UsageError(`"${file}" is not a text file. Name a file with \`kind: Exploration\``)
  const { manifests, findings } = readManifests(text, diskFiles.normalize(file))
  const lostValues = findings.map((finding) => ({ ...finding, severity: 'error' as const }))
  requireNoErrors(`cannot run ${file}`, lostValues)
  const [first, second] = manifests
  if (!first) throw new UsageError(`"${file}" is empty. Name a file with \`kind: Exploration\``)
  const source = { file, placeOf: (second ?? first).placeOf }
  if (second)
    rejectProblems(source, [
      { path: [], message: 'an Exploration is a single YAML document', fix: 'Move this one to a file in "install".' },
    ])
  if (first.object.kind === 'Check')
    rejectProblems(source, [{ path: ['kind'], message: 'this is a Check', fix: 'Run it with `kubefold check`.' }])
  if (first.object.kind && first.object.kind !== 'Exploration' && first.object.apiVersion !== OWN_API_VERSION)
    rejectProblems(source, [
      { path: ['kind'], message: 'this is not an Exploration', fix: 'For manifests, use `kubefold check`.' },
    ])
  return readValue(first.object, file, dirname(file), first.placeOf)
}

/** Reads an Exploration that is given as an object. Its paths are relative to `folder`. */
export function explorationFrom(value: unknown, folder = '.'): Exploration {
  const file = 'the Exploration'
  return readValue(value, file, folder, () => ({ file, line: 1, column: 1 }))
}
