/**
 * Infers the calls of a workload. A call (`ExpectedConnection`) is a connection that the workload is expected to open, because a
 * variable, an argument or a mounted file has the address.
 * The other files of this folder find the outcome of each call, and the diagnosis explains a blocked connection or an unknown host. Lints,
 * the graph and the plan share these results.
 */

import { type ContainerWithPath, containersOf } from '../../../api/pod-template.ts'
import {
  addressesAmong,
  type FoundAddress,
  isClusterDomainName,
  isNonDestinationKey,
  type NetworkAddress,
} from '../../../links/addresses/addresses.ts'
import { type KeyValuePair, keyValuePairsIn } from '../../../links/addresses/fields.ts'
import { sizedCache } from '../../../std/cache.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { type ContainerConfig, type ContainerConfigValue, containerConfigOf } from './container-config.ts'
import type { Inventories } from './inventories.ts'

export interface ExpectedConnection extends NetworkAddress {
  readonly from: Workload
  readonly configValue: ContainerConfigValue
  /** The host or the port comes from a Secret, so neither may be shown. */
  readonly isSecret: boolean
  /** A container runs a loop until the address answers or resolves. */
  readonly isAwaited?: true
  /** For a text of several lines, the line of the address. */
  readonly line: number | undefined
  /** Where the port is written, if that is apart from the host. */
  readonly portSource?: Pick<ExpectedConnection, 'configValue' | 'line'>
}

/** `valueIndex` says which of the scanned config values has the field. */
type ConfigField = KeyValuePair & { readonly valueIndex: number }

interface ScannedConfig {
  readonly addresses: readonly FoundAddress<ConfigField>[]
  readonly size: number
}

/** In characters. */
const SCANNED_CONFIG_GENERATION = 2_000_000

/** Many containers have the same variables or files, and so do the two revisions of a change. */
const scannedConfigs = sizedCache<string, ScannedConfig>(SCANNED_CONFIG_GENERATION, ({ size }) => size)

function addressesInConfig(configValues: readonly ContainerConfigValue[]): ScannedConfig['addresses'] {
  const content = JSON.stringify(configValues.map(({ key, text }) => [key, text]))
  const cached = scannedConfigs.get(content)
  if (cached) return cached.addresses
  const fields = configValues.flatMap(({ key, text }, valueIndex) =>
    keyValuePairsIn(text, key).map((field) => ({ ...field, valueIndex })),
  )
  const addresses = addressesAmong(fields)
  scannedConfigs.set(content, { addresses, size: content.length })
  return addresses
}

/** Names that a proxy's configuration defines for itself, such as an upstream of nginx. */
const definedNames = (text: string): readonly string[] =>
  [...text.matchAll(/\b(?:upstream|balancer:\/\/) ?([\w.-]+)/g)].map(([, name]) => name!)

function connectionsIn(from: Workload, configValues: readonly ContainerConfigValue[]): readonly ExpectedConnection[] {
  const configValueOf = ({ valueIndex }: ConfigField): ContainerConfigValue => configValues[valueIndex]!
  const configLocationOf = (field: ConfigField): Pick<ExpectedConnection, 'configValue' | 'line'> => ({
    configValue: configValueOf(field),
    line: configValueOf(field).text.trim().includes('\n') ? field.line : undefined,
  })
  return addressesInConfig(configValues).map(({ field, portField, ...address }) => {
    const configValue = configValueOf(field)
    const isPortSecret =
      portField !== undefined && !configValueOf(portField).textWithoutSecrets.includes(portField.value)
    const isPortInSameValue = address.port !== undefined && !portField && !address.defaultPortScheme
    const parts = [address.host, ...(isPortInSameValue ? [`${address.port}`] : [])]
    const isSecret = isPortSecret || !parts.every((part) => configValue.textWithoutSecrets.includes(part))
    return {
      ...address,
      from,
      isSecret,
      ...configLocationOf(field),
      ...(portField && { portSource: configLocationOf(portField) }),
    }
  })
}

/** HOST and HOSTNAME are the program's own address. */
const isTarget = ({ key }: ContainerConfigValue): boolean => !isNonDestinationKey(key) && !/^HOST(?:NAME)?$/.test(key)

function containerConnections(
  from: Workload,
  { variables, commandLine, files: plainFiles, secretFiles }: ContainerConfig,
): readonly ExpectedConnection[] {
  const files = [...plainFiles, ...secretFiles]
  const proxyDefinedNames = files.flatMap(({ text }) => definedNames(text))
  // A file also holds defaults and examples, so an unqualified host in it may not be called (`isGuess`).
  // A file that holds nothing but the host is a setting like a variable.
  // A name that a file defines, such as an upstream of nginx, is a host only if it has an explicit port.
  const inFiles = files
    .flatMap((file) => connectionsIn(from, [file]))
    // In a Secret, `admin:3306` may be a login.
    .filter(({ isSecret, isGuess, portSource }) => !(isSecret && isGuess && !portSource))
    .filter(
      ({ host, port, defaultPortScheme }) =>
        !proxyDefinedNames.includes(host) || (port !== undefined && !defaultPortScheme),
    )
    .map((call) =>
      isClusterDomainName(call.host) || call.configValue.text.trim() === call.host ? call : { ...call, isGuess: true },
    )
  return [
    ...connectionsIn(from, variables.filter(isTarget)),
    ...connectionsIn(from, commandLine.filter(isTarget)),
    ...inFiles,
  ]
}

/** The condition of a loop, or the arguments of a command that waits: `until nc -z db 5432`, `while ! pg_isready`, `wait-for-it db:5432`. */
const WAIT = /(?:\buntil\s|\bwhile\s+[![]|(?<![\w-])wait-?for\b)(?:(?! -- )[^;\n])*/g

/**
 * Removes the printed words that would be mistaken for a wait: a message inside a chain of `&&`, and the loop keywords of any other.
 * The rest stays, because `echo` may be the probe itself, as in `echo > /dev/tcp/db/5432`, or the name of a host.
 */
const withoutMessageWords = (script: string): string =>
  script
    .replace(/&&\s*(?:echo|printf)\s[^;&|\n>(`]*(?=&&)/g, '')
    .replace(/\b(?:echo|printf)\s[^;&|\n]*/g, (text) => text.replace(/\s(?:while|until|for)(?=\s)/g, ''))

/** The commands of a script that are repeated until they succeed, also as in `nc -z db 5432 && break`. */
function awaitedCommands(script: string): readonly string[] {
  const commands = withoutMessageWords(script)
  const beforeBreak = commands
    .split(/(?=\b(?:while|until|for \w+ in)\s)/)
    .filter((loop) => /^(?:while (?:true|:|sleep|\[ 1 \])|until false)/.test(loop))
    .flatMap((loop) => loop.split(/(?:&&|;\s{0,20}then)\s{0,80}break\b/).slice(0, -1))
  return [...(commands.match(WAIT) ?? []), ...beforeBreak.map((text) => text.split(/[;\n]/).at(-1)!)]
}

export function connectionsOfContainer(
  from: Workload,
  placed: ContainerWithPath,
  inventories: Inventories,
): readonly ExpectedConnection[] {
  const { command = [], args = [] } = placed.container
  const awaited = awaitedCommands([...command, ...args].join(' ')).flatMap((text) => text.split(/[^\w.-]+/))
  const isAwaited = ({ host, configValue: { key } }: ExpectedConnection): boolean =>
    awaited.includes(host) || (key !== '' && awaited.includes(key))
  const calls = containerConnections(from, containerConfigOf(from, placed, inventories))
  return calls.map((call) => (isAwaited(call) ? { ...call, isAwaited: true } : call))
}

/** One call for each host and port. A host without a port is left out if the workload also names it with one. */
export function expectedConnectionsOf(from: Workload, inventories: Inventories): readonly ExpectedConnection[] {
  const calls = containersOf(from).flatMap((placed) => connectionsOfContainer(from, placed, inventories))
  const withPort = new Set(calls.filter(({ port }) => port !== undefined).map(({ host }) => host))
  const awaited = new Set(calls.filter(({ isAwaited }) => isAwaited).map(({ host }) => host))
  const distinct = new Map<string, ExpectedConnection>()
  for (const call of calls) {
    const key = `${call.host}:${call.port}`
    if (!distinct.has(key) && (call.port !== undefined || !withPort.has(call.host))) distinct.set(key, call)
  }
  return [...distinct.values()].map((call) => (awaited.has(call.host) ? { ...call, isAwaited: true } : call))
}
