/**
 * Replays stateful request sequences: the lifecycle of one object of each kind, and Service type changes. Only the API
 * server's own controllers run between requests.
 */
import { join } from 'node:path'
import type { KubeObject } from '../../../engine/api/object.ts'
import type { ApiServer } from '../../../engine/apiserver/server.ts'
import type { ReplayedItem } from '../replay.ts'
import { canonical, compareItem, difference, errorDifference, normalizeResponse, statusDifference } from './compare.ts'
import { expandLongStrings, type Fields, readLines, serializeRequest } from './recording.ts'
import { bodyOf, http, JSON_TYPE, MERGE_TYPE, runServerControllers, sendRequest, warningsOf } from './server.ts'

interface Step {
  readonly what?: string
  readonly method: string
  readonly path?: string
  readonly content?: string
  readonly body?: Fields | null
  readonly status: number
  readonly answer: Fields
  readonly warnings?: readonly string[]
  /** Whether the resourceVersion differs from that of the previous response. */
  readonly resourceVersionChanged?: boolean
}

interface RequestSequence {
  readonly id: string
  readonly path?: string
  readonly steps: readonly Step[]
}

interface Metadata {
  readonly uid?: string
  readonly resourceVersion?: string
}

const metadataOf = (object: Fields | null | undefined): Metadata => (object?.metadata ?? {}) as Metadata

/** Maps recorded server-assigned values (UID, addresses, ports, names) to the simulated ones. */
type AssignedValues = ReadonlyMap<string, string>

interface Identity {
  readonly given: AssignedValues
  /** The object's first resourceVersion. `last` is its latest. */
  readonly first?: string
  readonly last?: string
}

const ASSIGNED_VALUE = /"(?:clusterIP|nodePort|healthCheckNodePort)":("[\d.]+"|\d+)|"name":("kube-api-access-\w+")/g

const assignedValuesIn = (object: Fields): readonly string[] =>
  [...JSON.stringify(canonical(object)).matchAll(ASSIGNED_VALUE)].map(([, first, second]) => first ?? second!)

/** Pairs the server-assigned values of both responses by position. */
function pairAssignedValues(assigned: AssignedValues, recorded: Fields, own: Fields): AssignedValues {
  const recordedValues = assignedValuesIn(recorded)
  const simulatedValues = assignedValuesIn(own)
  return recordedValues.length === simulatedValues.length
    ? new Map([...assigned, ...recordedValues.map((value, i) => [value, simulatedValues[i]!] as const)])
    : assigned
}

const replacePairs = (text: string, pairs: Iterable<readonly [string, string]>): string =>
  [...pairs].reduce((result, [from, to]) => result.replaceAll(from, to), text)

/** Substitutes simulated values into a request, because the recorder sent back the values it had received. */
const withIdentity = (text: string, { given: assigned, first, last }: Identity): string =>
  replacePairs(text.replace('<current>', last ?? '').replace('<stale>', first ?? ''), assigned)

/** Converts simulated values back to recorded ones. The UID appears in error messages and in Job labels. */
const asRecorded = <T>(value: T, { given: assigned }: Identity): T =>
  JSON.parse(
    replacePairs(
      JSON.stringify(value),
      [...assigned].map(([recordedValues, simulatedValues]) => [simulatedValues, recordedValues] as const),
    ),
  ) as T

const recordedUidOf = ({ steps }: RequestSequence): string | undefined =>
  steps.map(({ what, body }) => (what === 'PUT other uid' ? undefined : metadataOf(body).uid)).find(Boolean)

/** The request path. Service steps omit it and default to the Service named `s`. */
const pathOf = (sequence: RequestSequence, { path, method }: Step): string =>
  path ?? (method === 'POST' ? sequence.path! : `${sequence.path}/s`)

function stepDifference(step: Step, body: Fields, warnings: readonly string[], requested: Fields): string | undefined {
  if (JSON.stringify(warnings) !== JSON.stringify(step.warnings ?? [])) return difference(step.warnings ?? [], warnings)
  if (step.status >= 400) return errorDifference({ id: '', status: step.status, body: step.answer }, body, requested)
  return difference(normalizeResponse(expandLongStrings(step.answer), requested), normalizeResponse(body, requested))
}

/** The bodies that the recorder authored. PUT bodies are excluded, because they mostly echo responses. */
const authoredBodies = ({ steps }: RequestSequence): Fields => ({
  all: steps.filter(({ method }) => method === 'POST' || method === 'PATCH').map(({ body }) => body),
})

function versionDifference({ resourceVersionChanged }: Step, version: string | undefined, { last }: Identity) {
  if (resourceVersionChanged === undefined || resourceVersionChanged === (version !== last)) return undefined
  return `version ${last} ${resourceVersionChanged ? 'stayed' : 'changed'}`
}

function sequenceDifference(server: ApiServer, sequence: RequestSequence): string | undefined {
  const requested = authoredBodies(sequence)
  let current = server
  const recordedUid = recordedUidOf(sequence)
  let identity: Identity = { given: new Map() }
  for (const [index, step] of sequence.steps.entries()) {
    const type = step.content ?? (step.method === 'POST' ? JSON_TYPE : MERGE_TYPE)
    const text = step.body ? withIdentity(serializeRequest(step.body), identity) : ''
    const [next, response] = sendRequest(current, http(step.method, pathOf(sequence, step), text, type))
    const body = bodyOf(response)
    const { uid, resourceVersion } = response.code < 300 && body.kind !== 'Status' ? metadataOf(body) : {}
    const found =
      statusDifference(step.status, response) ??
      stepDifference(step, asRecorded(body, identity), warningsOf(response), requested) ??
      versionDifference(step, resourceVersion, identity)
    if (found) return `step ${index} (${step.method} ${JSON.stringify(step.body)?.slice(0, 80)}): ${found}`
    // Some kinds allow create-on-update. The recorder deleted the objects that this first PUT created.
    if (index === 0 && step.method === 'PUT') continue
    if (resourceVersion) {
      const assigned = pairAssignedValues(identity.given, step.answer, body)
      const withUid = recordedUid && uid ? new Map([...assigned, [recordedUid, uid]]) : assigned
      identity = { given: withUid, first: identity.first ?? resourceVersion, last: resourceVersion }
    }
    current = resourceVersion ? runServerControllers(next, body as unknown as KubeObject) : next
  }
  return undefined
}

export function* replaySequences(directory: string, server: ApiServer, area: string): Iterable<ReplayedItem> {
  for (const sequence of readLines<RequestSequence>(join(directory, `${area}.jsonl`)))
    yield compareItem(sequence.id, area, () => sequenceDifference(server, sequence))
}
