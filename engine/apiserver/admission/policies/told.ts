/**
 * Admission attributes and the AdmissionRequest that policies and webhooks receive.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/{attributes.go,plugin/webhook/request/admissionreview.go}
 */
import type { Draft, KubeObject } from '../../../api/object.ts'
import { scaleOf } from '../../../api/scale.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { splitGroupVersion } from '../../../api/schema-table.ts'
import type { Exchange } from '../../exchange.ts'
import { spelledOut } from '../../in-few-words.ts'
import { type Options, withGroup } from '../../request.ts'
import { apiVersionOf } from '../../resources.ts'
import { userInfo } from '../../subresources/self-subject-review.ts'
import { withOwnersSpelledOut } from '../../versions.ts'

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'

export interface Told {
  readonly exchange: Exchange
  readonly operation: Operation
  readonly subresource: string
  readonly object: Draft | undefined
  readonly old: Draft | undefined
}

const STREAMS: Readonly<Record<string, string>> = {
  attach: 'PodAttachOptions',
  exec: 'PodExecOptions',
  portforward: 'PodPortForwardOptions',
  proxy: 'PodProxyOptions',
}

const FLAGS: readonly string[] = ['stdin', 'stdout', 'stderr', 'tty']

/** Stream options arrive as query strings, so boolean flags are converted. */
const streamOptions = (asked: Draft): Draft =>
  Object.fromEntries(
    Object.entries(asked).flatMap(([name, value]) => {
      if (!FLAGS.includes(name)) return [[name, value]]
      return value === 'false' || value === '0' ? [] : [[name, true]]
    }),
  )

export function operationOf({ request, object, old }: Exchange): Operation {
  if (request.verb === 'delete' || request.verb === 'deletecollection') return 'DELETE'
  if (request.subresource !== undefined && request.subresource in STREAMS) return 'CONNECT'
  return old && object ? 'UPDATE' : 'CREATE'
}

/** Drops metadata fields that have no value yet. */
function withoutBlanks(object: KubeObject): Draft {
  const metadata = Object.entries(object.metadata).filter(([, value]) => value !== '' && value !== undefined)
  return { ...object, metadata: Object.fromEntries(metadata) }
}

/** Expands compact fields. Names derived from the uid are skipped while there is no uid. */
const shown = ({ served }: Exchange, object: KubeObject): KubeObject =>
  withOwnersSpelledOut(served, object.metadata.uid ? spelledOut(object) : object)

function objectIn(exchange: Exchange, object: KubeObject | undefined): Draft | undefined {
  if (!object) return undefined
  const whole = shown(exchange, object)
  return exchange.request.subresource === 'scale' ? scaleOf(whole, exchange.served) : withoutBlanks(whole)
}

/** An unconditional update takes the stored resourceVersion. */
function versioned(object: KubeObject | undefined, old: KubeObject | undefined): KubeObject | undefined {
  if (!object || !old || object.metadata.resourceVersion) return object
  return { ...object, metadata: { ...object.metadata, resourceVersion: old.metadata.resourceVersion } }
}

/** For subresources with their own body kind, the body is the admitted object. */
function bodyIn({ request, body }: Exchange): Draft {
  const kind = STREAMS[request.subresource ?? '']
  if (kind) return { kind, apiVersion: 'v1', ...streamOptions((request.body ?? {}) as Draft) }
  const { namespace, name } = request
  const metadata = { name, ...(namespace && { namespace }), ...(body?.metadata as object) }
  return { ...body, metadata } as Draft
}

export function toldOf(exchange: Exchange): Told {
  const operation = operationOf(exchange)
  const subresource = exchange.request.subresource ?? ''
  if (operation === 'DELETE')
    return { exchange, operation, subresource, object: undefined, old: objectIn(exchange, exchange.old) }
  if (!exchange.object) return { exchange, operation, subresource, object: bodyIn(exchange), old: undefined }
  const object = objectIn(exchange, versioned(exchange.object, exchange.old))
  return { exchange, operation, subresource, object, old: objectIn(exchange, exchange.old) }
}

const optionsOf = ({ dryRun, fieldManager, fieldValidation, ...rest }: Options): Draft => ({
  ...(dryRun && { dryRun: ['All'] }),
  ...(fieldManager && { fieldManager }),
  ...(fieldValidation && { fieldValidation }),
  ...(rest.gracePeriodSeconds !== undefined && { gracePeriodSeconds: rest.gracePeriodSeconds }),
  ...(rest.preconditions && { preconditions: rest.preconditions }),
  ...(rest.propagationPolicy && { propagationPolicy: rest.propagationPolicy }),
})

const OPTIONS = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' } as const

interface Kinded {
  readonly kind?: string
  readonly apiVersion?: string
}

function kindOf(object: Kinded | undefined) {
  const [version, group] = splitGroupVersion(object?.apiVersion ?? 'v1')
  return { group, version, kind: object?.kind ?? '' }
}

const resourceOf = ({ group, version, plural }: ServedKind) => ({ group, version, resource: plural })

/** Empty for deletecollection. */
export const nameIn = ({ exchange, object }: Told): string => {
  const { name } = (object?.metadata ?? {}) as { readonly name?: string }
  return name ?? exchange.request.name ?? ''
}

/** The object's name in error messages. */
export function calledName({ exchange, object }: Told): string {
  const { name, generateName } = (object?.metadata ?? {}) as { readonly name?: string; readonly generateName?: string }
  return exchange.request.name || name || generateName || 'Unknown'
}

/** Builds the AdmissionRequest in the matched version. */
export function requestFor(told: Told, matched: ServedKind): Draft {
  const { exchange, operation, subresource, object, old } = told
  const { request, served } = exchange
  const seen = inVersion(told, matched)
  return {
    kind: kindOf(seen.object ?? seen.old),
    resource: resourceOf(matched),
    ...(subresource && { subResource: subresource }),
    requestKind: kindOf(object ?? old),
    requestResource: resourceOf(served),
    ...(subresource && { requestSubResource: subresource }),
    ...(nameIn(told) && { name: nameIn(told) }),
    ...(request.namespace && { namespace: request.namespace }),
    operation,
    userInfo: userInfo(withGroup(request.user)),
    object: seen.object ?? null,
    oldObject: seen.old ?? null,
    dryRun: request.options?.dryRun === true,
    options:
      operation === 'CONNECT'
        ? null
        : { kind: OPTIONS[operation], apiVersion: 'meta.k8s.io/v1', ...optionsOf(request.options ?? {}) },
  }
}

type Seen = Pick<Told, 'object' | 'old'>

/** Converts objects of the resource's own kind to the matched version. */
export function inVersion(told: Told, matched: ServedKind): Seen {
  const { exchange, object, old } = told
  const { strategy } = exchange.resource
  const apiVersion = apiVersionOf(matched)
  const converted = (given: Draft | undefined): Draft | undefined => {
    if (!given || given.kind !== matched.kind || given.apiVersion === apiVersion) return given
    const stored = strategy.toStored ? strategy.toStored(given as never) : given
    return (strategy.fromStored?.(stored as never, apiVersion) ?? { ...stored, apiVersion }) as Draft
  }
  return { object: converted(object), old: converted(old) }
}
