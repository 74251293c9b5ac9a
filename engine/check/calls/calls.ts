/**
 * Infers the calls of a workload for the connectivity checks of `kubefold check`. A call is a connection that a
 * workload is expected to open, because its configuration names the address. A setting is one environment variable,
 * argument or mounted configuration file.
 */
import { containersOf, type PlacedContainer, type Workload } from '../manifests/inventory.ts'
import { type Address, addressesIn, isNotTarget, isQualified } from './addresses.ts'
import { type Field, fieldsIn } from './fields.ts'
import type { Inventories } from './inventories.ts'
import { type Setting, type Settings, settingsOf } from './settings.ts'

export interface Call extends Address {
  readonly from: Workload
  readonly setting: Setting
  /** The host or the port comes from a Secret, so neither may be shown. */
  readonly isSecret: boolean
  /** For a text of several lines, the line of the address. */
  readonly line: number | undefined
  /** Where the port is written, if that is apart from the host. */
  readonly portSource?: Pick<Call, 'setting' | 'line'>
}

type SettingField = Field & { readonly setting: Setting }

const fieldsOf = (setting: Setting): readonly SettingField[] =>
  fieldsIn(setting.text, setting.key).map((field) => ({ ...field, setting }))

/** Names that a proxy's configuration defines for itself, such as an upstream of nginx. */
const definedNames = (text: string): readonly string[] =>
  [...text.matchAll(/\b(?:upstream|balancer:\/\/) ?([\w.-]+)/g)].map(([, name]) => name!)

const sourceOf = ({ setting, line }: SettingField): Pick<Call, 'setting' | 'line'> => ({
  setting,
  line: setting.text.trim().includes('\n') ? line : undefined,
})

function callsIn(from: Workload, settings: readonly Setting[]): readonly Call[] {
  return addressesIn(settings.flatMap(fieldsOf)).map(({ field, portField, ...address }) => {
    const { setting } = field
    const isPortSecret = portField !== undefined && !portField.setting.publicText.includes(portField.value)
    const hasOwnPort = address.port !== undefined && !portField && !address.defaultOf
    const parts = [address.host, ...(hasOwnPort ? [`${address.port}`] : [])]
    const isSecret = isPortSecret || !parts.every((part) => setting.publicText.includes(part))
    return { ...address, from, isSecret, ...sourceOf(field), ...(portField && { portSource: sourceOf(portField) }) }
  })
}

/** HOST and HOSTNAME are the program's own address. */
const isTarget = ({ key }: Setting): boolean => !isNotTarget(key) && !/^HOST(?:NAME)?$/.test(key)

function containerCalls(from: Workload, { variables, commandLine, files }: Settings): readonly Call[] {
  const defined = files.flatMap(({ text }) => definedNames(text))
  // A file also holds defaults and examples, so an unqualified host in it is only a guess.
  const inFiles = files
    .flatMap((file) => callsIn(from, [file]))
    .filter(({ host, port, defaultOf }) => !defined.includes(host) || (port !== undefined && !defaultOf))
    .map((call) => (isQualified(call.host) ? call : { ...call, isGuess: true }))
  return [...callsIn(from, variables.filter(isTarget)), ...callsIn(from, commandLine.filter(isTarget)), ...inFiles]
}

export const callsOfContainer = (from: Workload, placed: PlacedContainer, inventories: Inventories): readonly Call[] =>
  containerCalls(from, settingsOf(from, placed, inventories))

/** One call for each host and port. A host without a port is left out if the workload also names it with one. */
export function callsOf(from: Workload, inventories: Inventories): readonly Call[] {
  const calls = containersOf(from).flatMap((placed) => callsOfContainer(from, placed, inventories))
  const withPort = new Set(calls.filter(({ port }) => port !== undefined).map(({ host }) => host))
  const distinct = new Map<string, Call>()
  for (const call of calls) {
    const key = `${call.host}:${call.port}`
    if (!distinct.has(key) && (call.port !== undefined || !withPort.has(call.host))) distinct.set(key, call)
  }
  return [...distinct.values()]
}
