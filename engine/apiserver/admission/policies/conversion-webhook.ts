/**
 * Conversion webhooks for custom resources. The webhook converts between the storage version and the requested version,
 * and must preserve the object's identity.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/conversion
 * Left out: conversion for built-in controllers; v1beta1 ConversionReview.
 */

import type { Convert } from '../../../api/custom/strategy.ts'
import type { JsonMap } from '../../../api/custom/structural.ts'
import type { KubeObject } from '../../../api/object.ts'
import { failure } from '../../../api/status.ts'
import type { CustomResourceDefinition } from '../../../api/types.generated.ts'
import { getObject, type Store } from '../../../etcd/store.ts'
import { randomUid } from '../../../std/draw.ts'
import { stringifyJson } from '../../../std/int64.ts'
import type { Request, Response } from '../../request.ts'
import { CRD_RESOURCE } from '../../resources.ts'
import type { ApiServer, ServerContext } from '../../server.ts'
import { nextEvents, type Watch, type WatchStep } from '../../watch.ts'
import { messageForStatusCode, postToWebhook, tryParseJson } from './webhooks.ts'

const TIMEOUT_SECONDS = 30

const REVIEW = 'apiextensions.k8s.io/v1'

/** Thrown and caught within this file. It fails the request with this message. */
interface ConversionError {
  readonly notConverted: string
}

const notConverted = (object: JsonMap, what: string): ConversionError => {
  const { apiVersion, kind } = object
  return { notConverted: `conversion webhook for ${apiVersion}, Kind=${kind} ${what}` }
}

interface ConversionResponse {
  readonly uid?: string
  readonly convertedObjects?: readonly KubeObject[] | null
  readonly result?: { readonly status?: string; readonly message?: string }
}

function validateResponse(response: ConversionResponse | undefined, uid: string): string | undefined {
  if (!response) return 'failed: no response provided'
  if (response.uid !== uid) return `failed: expected response.uid="${uid}", got ${JSON.stringify(response.uid ?? '')}`
  const { status = '', message } = response.result ?? {}
  if (status !== 'Success') return `failed: ${message || `response.result.status was '${status}', not 'Success'`}`
  const count = response.convertedObjects?.length ?? 0
  return count === 1 ? undefined : `returned ${count} objects, expected 1`
}

const IDENTITY = ['name', 'namespace', 'uid'] as const

const NAMES = { name: 'name', namespace: 'namespace', uid: 'UID' } as const

/** Checks that the result has the requested version and the same identity. */
function validateConvertedObject(before: KubeObject, after: KubeObject, desiredVersion: string): string | undefined {
  const at = 'returned invalid object at index 0: invalid'
  if (after.apiVersion !== desiredVersion)
    return `${at} groupVersion (expected ${desiredVersion}, received ${after.apiVersion})`
  if (after.kind !== before.kind) return `${at} kind (expected ${before.kind}, received ${after.kind})`
  const changed = IDENTITY.find((field) => (before.metadata[field] ?? '') !== (after.metadata?.[field] ?? ''))
  if (!changed) return undefined
  const [was, is] = [before, after].map((object) => object.metadata?.[changed] ?? '')
  return `returned invalid object: must have the same ${NAMES[changed]}: ${was} != ${is}`
}

/** The webhook may change only labels and annotations in metadata. */
function restoreMetadata(before: KubeObject, after: KubeObject): KubeObject {
  const { labels, annotations } = after.metadata
  const { labels: _, annotations: __, ...metadata } = before.metadata
  return { ...after, metadata: { ...metadata, ...(labels && { labels }), ...(annotations && { annotations }) } }
}

function webhookConverter({ spec }: CustomResourceDefinition, store: Store, at: ServerContext): Convert {
  const { clientConfig = {} } = spec.conversion?.webhook ?? {}
  return (object, desiredAPIVersion) => {
    const before = object as KubeObject
    const uid = randomUid(at.draw, 'conversion', before.metadata.uid ?? '', desiredAPIVersion, store.revision, at.now)
    const request = { uid, desiredAPIVersion, objects: [object] }
    const review = { kind: 'ConversionReview', apiVersion: REVIEW, request }
    const webhook = { clientConfig, timeoutSeconds: TIMEOUT_SECONDS }
    const key = `${desiredAPIVersion} ${stringifyJson({ ...before, metadata: { ...before.metadata, resourceVersion: '' } })}`
    const result = postToWebhook(webhook, { phase: 'conversion', key, uid, body: stringifyJson(review) }, store, at)
    if ('problem' in result) throw notConverted(object, `failed: ${result.problem}`)
    if (result.code > 299) throw notConverted(object, `failed: ${messageForStatusCode(result.code)}`)
    const response = tryParseJson(result.body)?.response as ConversionResponse | undefined
    const problem = validateResponse(response, result.uid ?? uid)
    if (problem) throw notConverted(object, problem)
    const after = response!.convertedObjects![0]!
    const invalid = validateConvertedObject(before, after, desiredAPIVersion)
    if (invalid) throw notConverted(object, invalid)
    return restoreMetadata(before, after)
  }
}

/** Caches conversions for the duration of one request. */
function cacheConversions(convert: Convert): Convert {
  const cache = new Map<string, JsonMap>()
  return (object, apiVersion) => {
    const key = `${apiVersion} ${JSON.stringify(object)}`
    const found = cache.get(key) ?? convert(object, apiVersion)
    cache.set(key, found)
    return found
  }
}

type Handled = readonly [ApiServer, Response]

/** Lists are served from the watch cache, which cannot initialise while an object fails to convert. */
function conversionFailure({ verb }: Request, message: string): Response {
  if (verb !== 'list') return { code: 500, body: failure(500, '', message) }
  const retry = { retryAfterSeconds: 1 }
  return { code: 429, body: failure(429, 'TooManyRequests', 'storage is (re)initializing', retry) }
}

/** Handles a request with the resource's conversion webhook in its context. */
export function withConversionWebhook(
  server: ApiServer,
  request: Request,
  at: ServerContext,
  handle: (at: ServerContext) => Handled,
): Handled {
  const definition = getObject(server.store, CRD_RESOURCE, request.resource) as CustomResourceDefinition | undefined
  if (!definition) return handle(at)
  try {
    const convert = cacheConversions(webhookConverter(definition, server.store, at))
    return handle({ ...at, conversion: { definition, convert } })
  } catch (thrown) {
    const { notConverted: message } = thrown as Partial<ConversionError>
    if (message === undefined) throw thrown
    return [server, conversionFailure(request, message)]
  }
}

const isConvertedByWebhook = ({ definition }: Watch): boolean =>
  (definition as CustomResourceDefinition | undefined)?.spec.conversion?.strategy === 'Webhook'

/** Like `nextEvents`, but objects pass through the conversion webhook before they are selected. A failure ends the watch. */
export function nextConvertedEvents(watch: Watch, store: Store, at: ServerContext): WatchStep {
  if (!isConvertedByWebhook(watch)) return nextEvents(watch, store, at.now)
  const definition = watch.definition as CustomResourceDefinition
  try {
    const convert = cacheConversions(webhookConverter(definition, store, at))
    return nextEvents(watch, store, at.now, { definition, convert })
  } catch (thrown) {
    const { notConverted: message } = thrown as Partial<ConversionError>
    if (message === undefined) throw thrown
    return [{ ...watch, ended: true }, [{ type: 'ERROR', object: failure(500, '', message) }]]
  }
}
