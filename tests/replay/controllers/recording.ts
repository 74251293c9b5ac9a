/**
 * Parses a recorded controller scenario. Restores names, UIDs and addresses from their placeholders, converts
 * timestamps to simulated time, and reconstructs the full object for each write.
 */
import { readFileSync } from 'node:fs'
import { mergePatch } from '../../../engine/api/merge-patch.ts'
import { type Key, type KubeObject, keyFor, keyOf, type ResourceName } from '../../../engine/api/object.ts'
import { allServed, resourceNameOf } from '../../../engine/api/schema-table.ts'
import type { PersistentVolume, VolumeAttachment } from '../../../engine/api/types.generated.ts'
import { attachmentName } from '../../../engine/controllers/csi/disks.ts'
import { templateHash } from '../../../engine/controllers/deployment/hash.ts'
import { revisionHash } from '../../../engine/controllers/statefulset/revisions.ts'
import { CERTIFICATE } from '../../../engine/kinds/core/serviceaccount/certificate.ts'
import { base64OfText } from '../../../engine/std/base64.ts'
import { EPOCH, type Millis, unixTimestamp } from '../../../engine/std/time.ts'
import { withLeases } from './leases.ts'
import { presetObjects } from './preset.ts'
import { withTokens } from './tokens.ts'
import { fixWriteAttribution } from './writers.ts'

/** Substitutes a certificate for those that the recorder redacted. */
const withCertificate = (text: string): string =>
  text
    .replaceAll(/"certificate": ?"<cert>"/g, `"certificate":${JSON.stringify(base64OfText(CERTIFICATE))}`)
    .replaceAll('"<cert>"', JSON.stringify(CERTIFICATE))

const RANGE = /"10\.244\.\d+\.0\/24"/g

const DEFINITIONS = /^\w+ (?:customresourcedefinitions|apiservices)\b/

/** Controllers inside the API server share its identity, so they are identified by the resources that they write. */
const withServerControllers = (lines: readonly RawLine[]): readonly RawLine[] =>
  lines.map((line) =>
    line.who === 'apiserver' && DEFINITIONS.test(line.call ?? '') ? { ...line, who: 'definition-controller' } : line,
  )

/** The recorded cluster had already allocated Pod CIDRs, so they are renumbered in order of appearance. */
function renumberPodCidrs(lines: readonly RawLine[], text: string, taken: number): string {
  const found = new Map<string, string>()
  for (const { diff } of lines)
    for (const [range] of JSON.stringify(diff ?? {}).matchAll(RANGE))
      if (!found.has(range)) found.set(range, JSON.stringify(`10.244.${taken + found.size}.0/24`))
  return text.replace(RANGE, (range) => found.get(range) ?? range)
}

/** A template with a normalized timestamp or name hashes differently than it did in the recording. */
const NORMALISED = /"\d{4}-\d\d-\d\dT[^"]*"|"demo/

interface Template {
  readonly metadata: { readonly labels: Readonly<Record<string, string>> }
}

interface Hashed {
  readonly recorded: string | undefined
  readonly data: object
  readonly here: () => string
}

/** The name of a VolumeAttachment is a hash of its volume, driver and node. */
function hashedAttachment({ name, diff }: RawLine, lines: readonly RawLine[]): Hashed {
  const { attacher, nodeName, source } = diff!.spec as VolumeAttachment['spec']
  const created = lines.find((line) => line.ev === 'ADDED' && line.name === source.persistentVolumeName)
  const { csi } = created!.diff!.spec as NonNullable<PersistentVolume['spec']>
  const localValue = () => attachmentName(csi!.volumeHandle, attacher, nodeName)
  return { recorded: name, data: { attacher, nodeName }, here: localValue }
}

/**
 * The input of a hashed name: the template of a ReplicaSet or ControllerRevision, or the target of a VolumeAttachment.
 */
function hashedIn(line: RawLine, lines: readonly RawLine[]): Hashed | undefined {
  const { ev, kind, who, diff } = line
  if (ev !== 'ADDED') return undefined
  if (kind === 'VolumeAttachment') return hashedAttachment(line, lines)
  if (kind === 'ReplicaSet' && who === 'deployment-controller') {
    const { template } = diff!.spec as { readonly template: Template }
    const { 'pod-template-hash': recorded, ...labels } = template.metadata.labels
    const data = { ...template, metadata: { ...template.metadata, labels } }
    return { recorded, data, here: () => templateHash(data, undefined) }
  }
  if (kind !== 'ControllerRevision') return undefined
  const data = diff!.data as { spec: { template: Template & { $patch: string } } }
  const { labels } = diff!.metadata as Template['metadata']
  const { $patch, ...template } = data.spec.template
  return who === 'daemon-set-controller'
    ? { recorded: labels['controller-revision-hash'], data, here: () => templateHash(template, undefined) }
    : { recorded: labels['controller.kubernetes.io/hash'], data, here: () => revisionHash(data, 0) }
}

/** Replaces each such hash with the hash of the normalized input. */
function withHashes(text: string, lines: readonly RawLine[]): string {
  let result = text
  for (const line of lines) {
    const hashed = hashedIn(line, lines)
    if (hashed?.recorded && NORMALISED.test(JSON.stringify(hashed.data)))
      result = result.replaceAll(hashed.recorded, hashed.here())
  }
  return result
}

export interface RawLine {
  readonly t: number
  readonly do?: Readonly<Record<string, unknown>>
  readonly answer?: unknown
  readonly who?: string
  readonly call?: string
  readonly rv?: number
  readonly ev?: 'ADDED' | 'MODIFIED' | 'DELETED'
  readonly kind?: string
  readonly name?: string
  readonly ns?: string
  readonly is?: Readonly<Record<string, unknown>>
  readonly diff?: Readonly<Record<string, unknown>>
  readonly body?: Readonly<Record<string, unknown>>
  readonly code?: number
  readonly reason?: string
  readonly message?: string
  readonly noop?: true
  readonly part?: string
}

interface RawRun {
  /** The second within the minute at which the run began. */
  readonly started?: { readonly second: number }
  readonly symbols: Readonly<Record<string, Readonly<Record<string, string>>>>
  readonly log?: readonly RawLine[]
}

export interface Preset {
  readonly nodes: readonly NodeSpec[]
  readonly namespaces: readonly string[]
}

export interface NodeSpec {
  readonly name: string
  readonly labels?: Readonly<Record<string, string>>
  readonly taints?: readonly unknown[]
  readonly capacity?: Readonly<Record<string, string | null>>
  readonly annotations?: Readonly<Record<string, string>>
}

interface RawScenario {
  readonly id: string
  readonly preset: Preset
  readonly script: readonly Readonly<Record<string, unknown>>[]
  readonly runs: readonly RawRun[]
}

/** A committed write. */
export interface WriteLine {
  readonly is: 'write'
  readonly at: Millis
  readonly who: string
  readonly call: string
  readonly resource: ResourceName
  readonly key: Key
  readonly after: KubeObject | undefined
  /** The object after the write or, for a deletion, its final state. */
  readonly last: KubeObject
}

export interface EventLine {
  readonly is: 'event'
  readonly namespace: string
  /** The name of the Event. Later lines with the same name increment its count. */
  readonly name: string
  readonly at: Millis
  readonly who: string
  readonly on: string
  readonly type: string
  readonly reason: string
  readonly message: string
  readonly source: string
  readonly count: number
}

export interface FailureLine {
  readonly is: 'refusal'
  readonly at: Millis
  readonly who: string
  readonly call: string
  readonly code: number
  readonly reason: string
  readonly message: string
}

/** A step of the scenario script. `quiet` is true if the cluster was idle before it. */
export interface StepLine {
  readonly is: 'step'
  readonly at: Millis
  readonly quiet: boolean
  readonly does: Readonly<Record<string, unknown>>
}

export type Line = WriteLine | EventLine | FailureLine | StepLine

export interface Recording {
  readonly id: string
  readonly preset: Preset
  readonly lines: readonly Line[]
  /** Whether the script ends by waiting until the cluster is idle. */
  readonly endsQuiet: boolean
}

const escapeRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

/**
 * Replaces placeholders with their values. A match must not be followed by a digit, so `~1` does not match in `~10`.
 * Two passes are needed because placeholders can be nested.
 */
function resolvePlaceholders(text: string, symbols: RawRun['symbols']): string {
  const real = new Map(Object.values(symbols ?? {}).flatMap((table) => Object.entries(table)))
  if (real.size === 0) return text
  const names = [...real.keys()].sort((a, b) => b.length - a.length).map(escapeRegExp)
  const pattern = new RegExp(`(?:${names.join('|')})(?!\\d)`, 'g')
  const once = text.replace(pattern, (symbol) => real.get(symbol)!)
  return once.replace(pattern, (symbol) => real.get(symbol)!)
}

const MINUTE = /-<m([+-]\d+)>$/

/** A CronJob names its Jobs after their scheduled minute, so the suffixes are converted to simulated time. */
function withMinutes(text: string, symbols: RawRun['symbols']): string {
  let result = text
  for (const [symbol, name] of Object.entries(symbols?.names ?? {})) {
    const [, minute] = MINUTE.exec(symbol) ?? []
    if (minute === undefined) continue
    const localValue = Math.floor(EPOCH / 60_000) + Number(minute)
    result = result.replaceAll(name.slice(name.lastIndexOf('-')), `-${localValue}`)
  }
  return result
}

/** The simulated second at which a run starts: 0, unless the scenario has a CronJob. */
const firstSecond = ({ started, log }: RawRun): number =>
  log?.some(({ kind }) => kind === 'CronJob') ? (started?.second ?? 0) : 0

const TIME = /"T([+-]\d+)(?:\.(\d+))?"/g

/** Converts relative timestamps. `T+3` is three seconds after the second in which the run began. */
const withTimes = (text: string, first: number): string =>
  text.replace(TIME, (_, second: string, fraction?: string) => {
    const whole = unixTimestamp(EPOCH + (first + Number(second)) * 1000)
    return JSON.stringify(fraction === undefined ? whole : whole.replace('Z', `.${fraction}Z`))
  })

const SECONDS = /"T\+(\d+)"/g

/**
 * Estimates the sub-second offset at which the run began. A write cannot contain a future timestamp, and a prompt write
 * cannot contain a stale one. Returns the midpoint of those bounds.
 */
function startOf(lines: readonly RawLine[]): Millis {
  let earliest = 0
  let latest = 999
  for (const { t, ev, who, diff } of lines) {
    const text = JSON.stringify(diff ?? {})
    const parsed = [...text.matchAll(SECONDS)].map(([, second]) => Number(second) * 1000)
    const ahead = parsed.map((second) => second - Math.round(t * 1000)).filter((millis) => millis < 1000)
    if (ahead.length === 0) continue
    earliest = Math.max(earliest, ...ahead)
    const isTimely = ev === 'ADDED' || (who?.startsWith('kubelet/') && text.includes('"running":{"startedAt"'))
    if (isTimely) latest = Math.min(latest, Math.max(...ahead) + 1000)
  }
  return latest > earliest ? Math.round((earliest + latest) / 2) : earliest
}

interface ResourceInfo {
  readonly resource: ResourceName
  readonly plural: string
  readonly namespaced: boolean
}

const RESOURCES: ReadonlyMap<string, ResourceInfo> = new Map(
  allServed().map((served) => [
    served.kind,
    { resource: resourceNameOf(served), plural: resourceNameOf(served).split('.')[0]!, namespaced: served.namespaced },
  ]),
)

/** For a kind that exists in two API groups, recordings use the older one. */
const PREFERRED_RESOURCES: Readonly<Record<string, ResourceName>> = { Event: 'events' }

function resourceAndKeyOf(line: RawLine): readonly [ResourceName, Key] {
  const info = RESOURCES.get(line.kind!)
  const resource =
    PREFERRED_RESOURCES[line.kind!] ?? info?.resource ?? (line.call?.split(' ')[1] ?? line.kind!).split('/')[0]!
  const namespaced = info?.namespaced ?? line.ns !== undefined
  return [resource, keyFor(namespaced ? (line.ns ?? 'demo') : undefined, line.name!)]
}

type Versions = Map<string, KubeObject>

function writeOf(line: RawLine, at: Millis, versions: Versions): WriteLine {
  const [resource, key] = resourceAndKeyOf(line)
  const id = `${resource} ${key}`
  const before = versions.get(id)
  const last = (line.ev === 'ADDED' ? line.diff : before && mergePatch(before, line.diff ?? {})) as KubeObject
  if (line.ev === 'DELETED') versions.delete(id)
  else versions.set(id, last)
  const after = line.ev === 'DELETED' ? undefined : last
  return { is: 'write', at, who: line.who ?? '', call: line.call ?? '', resource, key, after, last }
}

function eventOf({ is, who, name, ns }: RawLine, at: Millis): EventLine {
  const parsed = is as { on: string; type: string; reason: string; message: string; source: string; count?: number }
  const { on, type, reason, message, source } = parsed
  return {
    is: 'event',
    name: name ?? '',
    namespace: ns ?? 'demo',
    at,
    who: who ?? '',
    on,
    type,
    reason,
    message,
    source,
    count: parsed.count ?? 1,
  }
}

interface Created {
  readonly kind: string
  readonly metadata: { readonly name: string; readonly namespace?: string }
}

/** The recorder did not watch every kind, so objects of the other kinds are taken from the script. */
function withUnwatched(lines: readonly RawLine[]): readonly RawLine[] {
  const created = lines.flatMap(({ do: step }) => [(step?.create ?? []) as Created | readonly Created[]].flat())
  return lines.map((line): RawLine => {
    const [verb, plural, name] = line.call?.split(' ') ?? []
    if (line.who !== 'user' || verb !== 'create' || line.ev || line.code !== undefined) return line
    const found = created.find(({ kind, metadata }) => metadata.name === name && RESOURCES.get(kind)?.plural === plural)
    return found ? { ...line, ev: 'ADDED', kind: found.kind, name: name!, diff: withIdentity(found) } : line
  })
}

const withIdentity = (object: Created): Readonly<Record<string, unknown>> => ({
  ...object,
  metadata: { ...object.metadata, uid: object.metadata.name, creationTimestamp: unixTimestamp(EPOCH) },
})

function lineOf(line: RawLine, at: Millis, versions: Versions): Line | undefined {
  if (line.kind === 'Event') return line.ev === 'DELETED' ? undefined : eventOf(line, at)
  if (line.ev) return writeOf(line, at, versions)
  const { who = '', call = '', code, reason = '', message = '' } = line
  return code === undefined ? undefined : { is: 'refusal', at, who, call, code, reason, message }
}

/** The gap after which the cluster counts as idle. */
const IDLE_GAP: Millis = 1000

/** A final pause of this many seconds is enough for all work that is not waiting on a timer. */
const LONG_PAUSE = 2

/** Whether the script ends with a wait that leaves the cluster idle. */
function endsQuiet(script: RawScenario['script']): boolean {
  const last = script.at(-1) ?? {}
  return 'settle' in last || 'down' in last || Number(last.wait ?? 0) >= LONG_PAUSE
}

const isQuotaUpdate = ({ who, call = '' }: RawLine): boolean =>
  who === 'apiserver' && call.startsWith('update resourcequotas/status')

/**
 * A real API server updates ResourceQuota usage just before it creates the object. The simulator writes the object
 * first, so the lines are reordered.
 */
function reorderQuotaUpdates(lines: readonly RawLine[]): readonly RawLine[] {
  const quotaUpdates: RawLine[] = []
  const ordered = lines.flatMap((line) => {
    if (isQuotaUpdate(line)) quotaUpdates.push(line)
    else return line.ev === 'ADDED' && line.kind !== 'Event' ? [line, ...quotaUpdates.splice(0, 1)] : [line]
    return []
  })
  return [...ordered, ...quotaUpdates]
}

export function readRecording(path: string): Recording {
  const text = readFileSync(path, 'utf8')
  const raw = JSON.parse(text) as RawScenario
  const run = raw.runs[0]!
  const first = firstSecond(run)
  const start = startOf(run.log!) + first * 1000
  const ranged = renumberPodCidrs(run.log!, JSON.stringify(run.log), raw.preset.nodes.length)
  const named = withMinutes(resolvePlaceholders(ranged, run.symbols), run.symbols)
  const real = withTimes(withCertificate(named), first)
  const parsed = reorderQuotaUpdates(
    withServerControllers(fixWriteAttribution(JSON.parse(withHashes(real, JSON.parse(real))))),
  )
  const log = withTokens(withUnwatched(parsed), start)
  const versions: Versions = new Map(
    presetObjects(raw.preset).map(([resource, object]) => [`${resource} ${keyOf(object)}`, object]),
  )
  const lines = log.flatMap((line, i): readonly Line[] => {
    const at = Math.round(line.t * 1000) + start
    const quiet = (line.t - (log[i - 1]?.t ?? line.t)) * 1000 >= IDLE_GAP
    if (line.do) return [{ is: 'step', at, quiet, does: line.do }]
    const read = lineOf(line, at, versions)
    return read ? [read] : []
  })
  return { id: raw.id, preset: raw.preset, lines: withLeases(lines, raw.preset), endsQuiet: endsQuiet(raw.script) }
}
