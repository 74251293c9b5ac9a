/**
 * Generates the files of ConfigMap, Secret, downward API and projected volumes, including ServiceAccount tokens.
 *
 * Upstream: pkg/volume/{configmap,secret,projected,downwardapi}, pkg/kubelet/token
 * Left out: podCertificate and clusterTrustBundle projections.
 */

import type { KeyToPath, Pod, Volume, VolumeProjection } from '../../api/types.generated.ts'
import { signed, tokenClaims } from '../../apiserver/service-account-claims.ts'
import { instantOf, seconds } from '../../std/time.ts'
import { allocatableEphemeral, allocatableMemory } from '../node-status.ts'
import type { Turn } from '../turn.ts'
import { containerNamed } from './container-kind.ts'
import type { DataHolder } from './environment.ts'
import { type FieldContext, fieldValue, resourceValue } from './field-reference.ts'
import { filesIn } from './held-data.ts'
import { isMissing, type MissingReference } from './missing-reference.ts'

export const contextFor = (turn: Turn, pod: Pod, podIp: string): FieldContext => ({
  pod,
  podIp,
  hostIp: turn.machine.identity.address,
  allocatable: {
    ...turn.machine.capacity,
    memoryBytes: allocatableMemory(turn.machine),
    ephemeralBytes: allocatableEphemeral(turn.machine),
  },
})

/** Path within the volume → text and mode. */
export type Content = ReadonlyMap<string, { readonly text: string; readonly mode: number }>

type Found = Content | MissingReference

const NOTHING: Content = new Map()

const USUAL_MODE = 0o644

type Projected = NonNullable<Volume['projected']>
type TokenProjection = NonNullable<VolumeProjection['serviceAccountToken']>

function itemsOf(
  data: Readonly<Record<string, string>>,
  items: readonly KeyToPath[] | undefined,
  mode: number,
): Content | string {
  if (!items) return new Map(Object.entries(data).map(([key, text]) => [key, { text, mode }]))
  const content = new Map<string, { text: string; mode: number }>()
  for (const item of items) {
    const text = data[item.key]
    if (text === undefined) return item.key
    content.set(item.path, { text, mode: item.mode ?? mode })
  }
  return content
}

interface HeldSource {
  readonly kind: 'configmap' | 'secret'
  readonly name: string
  readonly optional: boolean
  readonly items: readonly KeyToPath[] | undefined
}

/** The ConfigMap or Secret behind a volume or projection. Secret volumes use `secretName`; the others use `name`. */
function heldSource({ configMap, secret }: Volume | VolumeProjection): HeldSource | undefined {
  const source = configMap ?? secret
  if (!source) return undefined
  const name = ('secretName' in source ? source.secretName : 'name' in source ? source.name : undefined) ?? ''
  return { kind: configMap ? 'configmap' : 'secret', name, optional: source.optional ?? false, items: source.items }
}

const filesOf = (object: DataHolder): Readonly<Record<string, string>> =>
  object.kind === 'Secret' || object.binaryData ? filesIn(object) : (object.data ?? {})

const MISSING_KEY = {
  configmap: 'configmap references non-existent config key',
  secret: 'references non-existent secret key',
} as const

function held(turn: Turn, pod: Pod, { kind, name, optional, items }: HeldSource, mode: number): Found {
  const object = turn.at.view.get<DataHolder>(`${kind}s`, `${pod.metadata.namespace}/${name}`)
  if (!object) return optional ? NOTHING : { problem: `${kind} "${name}" not found` }
  const content = itemsOf(filesOf(object), items, mode)
  if (typeof content !== 'string') return content
  return optional ? NOTHING : { problem: `${MISSING_KEY[kind]}: ${content}` }
}

type DownwardItems = NonNullable<NonNullable<Volume['downwardAPI']>['items']>

function downward(items: DownwardItems | undefined, context: FieldContext, mode: number): Content {
  const content = new Map<string, { text: string; mode: number }>()
  for (const { path, fieldRef, resourceFieldRef, mode: own } of items ?? []) {
    const container = resourceFieldRef && containerNamed(context.pod, resourceFieldRef.containerName ?? '')
    const text = fieldRef
      ? fieldValue(fieldRef.fieldPath, context)
      : container
        ? resourceValue(resourceFieldRef!, container, context)
        : ''
    content.set(path, { text, mode: own ?? mode })
  }
  return content
}

/** The kubelet renews a token at 80% of its lifetime. */
const RENEWED_AFTER = 0.8

function tokenOf(turn: Turn, { pod }: FieldContext, { audience, expirationSeconds = 3600 }: TokenProjection): string {
  const { namespace = '', name, uid, creationTimestamp } = pod.metadata
  const account = pod.spec.serviceAccountName ?? 'default'
  const accountUid = turn.at.view.get('serviceaccounts', `${namespace}/${account}`)?.metadata.uid ?? ''
  const nodeUid = turn.at.view.get('nodes', turn.machine.name)?.metadata.uid ?? ''
  const began = instantOf(creationTimestamp) ?? 0
  const period = seconds(expirationSeconds * RENEWED_AFTER)
  const issued = began + Math.floor(Math.max(0, turn.at.now - began) / period) * period
  const wish = {
    audiences: audience ? [audience] : [],
    expirationSeconds,
    bound: { node: { name: turn.machine.name, uid: nodeUid }, pod: { name, uid } },
  }
  const at = { draw: turn.at.draw, now: issued }
  return signed(tokenClaims({ namespace, name: account, uid: accountUid }, wish, at), turn.at.draw)
}

const CERTIFICATE = '-----BEGIN CERTIFICATE-----\nkubefold\n-----END CERTIFICATE-----\n'

/** A Pod may start before the root CA publisher has created kube-root-ca.crt in its namespace. */
const isComing = (turn: Turn, pod: Pod, { kind, name }: HeldSource): boolean =>
  kind === 'configmap' &&
  name === 'kube-root-ca.crt' &&
  !turn.at.view.get('configmaps', `${pod.metadata.namespace}/${name}`)

function projection(turn: Turn, context: FieldContext, source: VolumeProjection, mode: number): Found {
  const { downwardAPI, serviceAccountToken } = source
  const from = heldSource(source)
  if (from && isComing(turn, context.pod, from)) return new Map([['ca.crt', { text: CERTIFICATE, mode }]])
  if (from) return held(turn, context.pod, from, mode)
  if (serviceAccountToken)
    return new Map([[serviceAccountToken.path, { text: tokenOf(turn, context, serviceAccountToken), mode }]])
  return downward(downwardAPI?.items, context, mode)
}

function projected(turn: Turn, context: FieldContext, { sources, defaultMode = USUAL_MODE }: Projected): Found {
  const content = new Map<string, { text: string; mode: number }>()
  for (const source of sources ?? []) {
    const part = projection(turn, context, source, defaultMode)
    if (isMissing(part)) return part
    for (const [path, file] of part) content.set(path, file)
  }
  return content
}

/** The contents of a generated volume, or the missing reference. */
export function contentOf(turn: Turn, context: FieldContext, volume: Volume): Found {
  const { configMap, secret, downwardAPI, projected: parts } = volume
  const mode = (configMap ?? secret ?? downwardAPI)?.defaultMode ?? USUAL_MODE
  const source = heldSource(volume)
  if (source) return held(turn, context.pod, source, mode)
  return downwardAPI ? downward(downwardAPI.items, context, mode) : projected(turn, context, parts ?? {})
}
