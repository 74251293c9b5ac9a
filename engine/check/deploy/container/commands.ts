/**
 * Works out the commands that the kubelet runs in a container: its own, and those of its exec probes and lifecycle hooks.
 *
 * Upstream: pkg/kubelet/container/helpers.go (ExpandContainerCommandAndArgs, ExpandContainerCommandOnlyStatic)
 */
import type { ContainerWithPath } from '../../../api/pod-template.ts'
import type { Command } from '../../../links/values/shell.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ReceivedText } from './received-text.ts'
import { expandedText, type Variables } from './variables.ts'

export const PROBES = ['startupProbe', 'readinessProbe', 'livenessProbe'] as const
export const HOOKS = ['postStart', 'preStop'] as const

export interface ReceivedCommand extends Command<ReceivedText> {
  readonly role: 'main' | (typeof PROBES)[number] | (typeof HOOKS)[number]
}

function mainCommand(
  manifest: Manifest,
  { container, path }: ContainerWithPath,
  variables: Variables,
): ReceivedCommand {
  const words = (['command', 'args'] as const).flatMap((list) =>
    (container[list] ?? []).map((word, index) => expandedText(word ?? '', variables, manifest, [...path, list, index])),
  )
  return { role: 'main', words, followsEntrypoint: !container.command?.length }
}

const literalText = (text: string, manifest: Manifest, path: FieldPath): ReceivedText => ({
  text,
  textWithoutSecrets: text,
  manifest,
  path,
  written: text,
})

/** For a probe, the kubelet reads only `env[].value`, as it is written. A variable with `valueFrom` is therefore empty. */
function probeCommands(manifest: Manifest, { container, path }: ContainerWithPath): readonly ReceivedCommand[] {
  return PROBES.flatMap((role) => {
    const command = container[role]?.exec?.command
    if (!command) return []
    const variables = new Map(container.env?.map(({ name, value }) => [name, literalText(value ?? '', manifest, path)]))
    const words = command.map((word, index) =>
      expandedText(word ?? '', variables, manifest, [...path, role, 'exec', 'command', index]),
    )
    return { role, words, followsEntrypoint: false }
  })
}

/** The kubelet expands nothing in a hook. */
const hookCommands = (manifest: Manifest, { container, path }: ContainerWithPath): readonly ReceivedCommand[] =>
  HOOKS.flatMap((role) => {
    const words = container.lifecycle?.[role]?.exec?.command?.map((word, index) =>
      literalText(word ?? '', manifest, [...path, 'lifecycle', role, 'exec', 'command', index]),
    )
    return words ? { role, words, followsEntrypoint: false } : []
  })

/** The container's own command is first. It has no words if the image decides it. */
export const receivedCommandsOf = (
  manifest: Manifest,
  placed: ContainerWithPath,
  variables: Variables,
): readonly [main: ReceivedCommand, ...handlers: ReceivedCommand[]] => [
  mainCommand(manifest, placed, variables),
  ...probeCommands(manifest, placed),
  ...hookCommands(manifest, placed),
]

/** The flag that a word is the value of. It is in the same word, as in `--db=x`, or in the word before, as in `--db x`. */
export const flagOfWord = (words: readonly ReceivedText[], index: number): string | undefined =>
  (/^(--?[\w.-]+)=/.exec(words[index]!.textWithoutSecrets) ??
    /^(--?[\w.-]{2,})$/.exec(words[index - 1]?.textWithoutSecrets ?? ''))?.[1]
