/**
 * Collects the texts in which a container may have network addresses: its environment variables, its command-line arguments and the files
 * of its mounted ConfigMaps and Secrets. Each is a `ContainerConfigValue`.
 */

import type { ContainerWithPath } from '../../../api/pod-template.ts'
import { onlyRecordsHost } from '../../../links/addresses/recorded-hosts.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { flagOfWord } from '../container/commands.ts'
import { type ReceivedContainer, receivedContainerOf } from '../container/received-container.ts'
import type { ConfigKind, ReceivedText } from '../container/received-text.ts'
import type { Inventories } from './inventories.ts'

export interface ContainerConfigValue extends ReceivedText {
  /** Names the config value in a message, as in `variable DB_URL of container "web"`. */
  readonly subject: string
  /** The name of the variable or of the flag. */
  readonly key: string
}

function commandLineValues({ container, commands: [{ words }] }: ReceivedContainer): readonly ContainerConfigValue[] {
  const isHostOnlyRecorded = onlyRecordsHost(container.command?.[0] ?? container.image ?? '')
  return words.flatMap((value, index) => {
    const flag = flagOfWord(words, index)
    const isOfOtherCommand = words.slice(0, index).some(({ text }) => text === '--')
    if (isHostOnlyRecorded && flag === '--host' && !isOfOtherCommand) return []
    const subject = `${flag ? `argument ${flag}` : 'the command line'} of container "${container.name}"`
    return { ...value, subject, key: flag?.replace(/^-+/, '') ?? '' }
  })
}

/** Files that a program serves or shows, and does not read as configuration. */
const CONTENT_FILE = /\.(?:html?|md|txt|css|svg|crt|pem|key|sql|csv)$|dashboard/i

const mountedConfigFiles = (
  { container, mounts }: ReceivedContainer,
  kind: ConfigKind,
): readonly ContainerConfigValue[] =>
  mounts
    .flatMap(({ files }) => files)
    .flatMap(({ content }): readonly ContainerConfigValue[] => {
      if (content?.source?.kind !== kind) return []
      const { name, key } = content.source
      // Grafana's dashboards are often named only by their ConfigMap: `api.json` in `grafana-dashboards`.
      if (CONTENT_FILE.test(key) || /dashboard.*\.json$/.test(`${name} ${key}`)) return []
      const subject = `file ${key} of ${kind} "${name}" in container "${container.name}"`
      return [{ ...content, subject, key, isLoadedInBulk: true }]
    })

export interface ContainerConfig {
  readonly variables: readonly ContainerConfigValue[]
  readonly commandLine: readonly ContainerConfigValue[]
  readonly files: readonly ContainerConfigValue[]
  /** They are kept apart, because nothing in them may be shown. */
  readonly secretFiles: readonly ContainerConfigValue[]
}

export function containerConfigOf(
  workload: Workload,
  placed: ContainerWithPath,
  inventories: Inventories,
): ContainerConfig {
  const received = receivedContainerOf(workload, placed, inventories)
  return {
    variables: [...received.variables].map(([key, value]) => ({
      ...value,
      key,
      subject: `variable ${key} of container "${placed.container.name}"`,
    })),
    commandLine: commandLineValues(received),
    files: mountedConfigFiles(received, 'ConfigMap'),
    secretFiles: mountedConfigFiles(received, 'Secret'),
  }
}

/**
 * Whether a variable is meant as a part of another one, and does not arrive there. If DB_HOST is defined after DB_URL, the program gets
 * the literal `postgres://$(DB_HOST)/shop`, and so it does not call the host in DB_HOST. A command line may still use that variable.
 * The escaped form `$$(DB_HOST)` arrives as the same literal, but on purpose, so it does not count.
 */
export function isUnexpandedPart(
  { key, subject }: ContainerConfigValue,
  { variables, commandLine }: ContainerConfig,
): boolean {
  return (
    variables.some((variable) => variable.subject === subject) &&
    variables.some(({ unresolved }) => unresolved?.includes(key)) &&
    !commandLine.some(({ text }) => text.includes(key))
  )
}
