/**
 * Finds mistakes in the commands, the scripts and the values of a container. The checker's lints find the same ones in manifests.
 *
 * Examples are a script in a ConfigMap that has Windows line endings or is mounted without permission to execute it, and a value of a Secret
 * that was encoded in base64 twice. A result names the key or the path, and never contains the value of a Secret.
 */

import type { FieldPath } from '../../api/pod-template.ts'
import type { Container } from '../../api/types.generated.ts'
import { isStillEncoded } from '../../links/values/base64.ts'
import { COMMAND_MISTAKES, type CommandMistake } from '../../links/values/command-mistakes.ts'
import { failsOnLineEndings, filesRunBy, lacksExecutePermission } from '../../links/values/scripts.ts'
import { type Command, writtenCommand } from '../../links/values/shell.ts'
import { jsonAtPath, jsonListAt } from '../../std/json-value.ts'
import { missingFileCause, unknownSubPaths } from '../applications/files.ts'
import { miswrittenValues } from '../applications/miswritten-values.ts'
import { type ContainerInPod, programOf } from '../applications/program.ts'
import { fileSettings, mountedVolumes, variableSettings, volumeAt } from '../applications/settings.ts'
import { finalNewlines } from '../applications/unexpected-values.ts'
import type { SettingMistake } from '../causes/observations/setting-mistakes.ts'
import type { Link } from '../model/chain.ts'
import { fieldInWorkload } from '../model/pod-owner.ts'
import { commandLineOf } from '../workloads/pods/exits.ts'
import { type PodContainer, revealsSecret } from '../workloads/pods/pod-container.ts'

/** The container's own command and those of its probes and lifecycle hooks, each with its field in the container. */
function commandsOf(container: Container): readonly (readonly [FieldPath, Command])[] {
  const handlers = [
    ['startupProbe'],
    ['readinessProbe'],
    ['livenessProbe'],
    ['lifecycle', 'postStart'],
    ['lifecycle', 'preStop'],
  ]
  return [
    [[container.command ? 'command' : 'args'], writtenCommand(commandLineOf(container), !container.command)],
    ...handlers
      .map((handler) => [...handler, 'exec', 'command'])
      .map((field) => [field, writtenCommand(jsonListAt(container, ...field).map(String))] as const),
  ]
}

const mistakeAt = (place: Pick<Link, 'object' | 'field'>, mistake: SettingMistake, written: string): Link => ({
  cause: { type: 'observed-mistake', mistake, written },
  ...place,
  evidence: [],
})

/** The first mistake in the words of one command, if it has any. */
function wordMistakes(subject: PodContainer, field: FieldPath, command: Command): readonly Link[] {
  const { world, pod, path, container } = subject
  for (const [mistake, find] of Object.entries(COMMAND_MISTAKES)) {
    const word = find(command, container.image)?.text
    if (word === undefined) continue
    const place = fieldInWorkload(world, pod, [...path, ...field])
    return [mistakeAt(place, mistake as CommandMistake, revealsSecret(subject, word) ? '…' : word)]
  }
  return []
}

/** What precedes the path in `[ -f PATH ]` or `ls PATH`, but not in `sh -e PATH`. */
const FILE_TEST = /(?:(?:[[!&|]|test|-[ao]) +-[efrsx]|\b(?:ls|stat|which|command -v)) +["']?$/

const testsForFile = (script: string, path: string): boolean =>
  script
    .split(path)
    .slice(0, -1)
    .some((before) => FILE_TEST.test(before))

/**
 * The mistakes in the scripts that a command runs from a ConfigMap or a Secret: a missing key, Windows line endings, or no permission to
 * execute.
 */
const scriptMistakes = (program: ContainerInPod, command: Command): readonly Link[] =>
  filesRunBy(command, program.container.workingDir).flatMap(({ path, isExecuted }) => {
    const mounted = volumeAt(mountedVolumes(program), path)
    const file = fileSettings(program).find(({ name }) => name === path)
    const volume = mounted?.volume?.configMap ?? mounted?.volume?.secret
    if (!volume) return []
    const isOptional = command.words.some(({ text }) => testsForFile(text, path))
    const mayBeBinary = jsonAtPath(mounted?.source?.object, 'binaryData') !== undefined
    if (!file) return isOptional || mayBeBinary ? [] : (missingFileCause(program, path, mounted) ?? [])
    if (failsOnLineEndings(file.text, isExecuted)) return mistakeAt(file.place, 'crlf-script', path)
    const mode = volume.items?.find(({ key }) => key === file.origin?.key)?.mode ?? volume.defaultMode!
    if (!isExecuted || !lacksExecutePermission(command, path, mode, file.text)) return []
    return mistakeAt(fieldInWorkload(program.world, program.pod, ['spec', 'volumes']), 'script-not-executable', path)
  })

/** The values that are still in base64 when the program gets them. */
function encodedValues(program: ContainerInPod): readonly Link[] {
  const settings = [...variableSettings(program), ...fileSettings(program)]
  const otherTexts = [...commandLineOf(program.container), ...settings.map(({ text }) => text)]
  return settings.flatMap(({ name, text, origin, place }) => {
    const isEncoded =
      origin && isStillEncoded(text, origin.key, () => [{ name, isFile: name.startsWith('/'), otherTexts }])
    return isEncoded ? mistakeAt(place, 'undecoded-base64', origin.key) : []
  })
}

export const commandMistakes = (subject: PodContainer): readonly Link[] =>
  commandsOf(subject.container).flatMap(([field, command]) => wordMistakes(subject, field, command))

/** The searches for mistakes that need the ConfigMaps and Secrets of the container, and not only its spec. */
export const SETTING_MISTAKES: readonly ((program: ContainerInPod) => readonly Link[])[] = [
  (program) => commandsOf(program.container).flatMap(([, command]) => scriptMistakes(program, command)),
  encodedValues,
  miswrittenValues,
  finalNewlines,
  unknownSubPaths,
]

/** All mistakes of a simulated container. If it has never started, or has completed, only its commands are examined. */
export function containerMistakes(subject: PodContainer): readonly Link[] {
  const program = programOf(subject.world, subject.pod, subject.container.name)
  return [...commandMistakes(subject), ...(program ? SETTING_MISTAKES.flatMap((find) => find(program)) : [])]
}
