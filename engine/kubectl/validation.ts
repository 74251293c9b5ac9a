/**
 * Client-side validation of manifests. kubectl checks that a document has apiVersion and kind, and makes upstream's
 * OpenAPI requests to see whether the server validates fields. Servers since v1.27 do, so nothing more is checked here.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/validation
 * Left out: client-side schema validation for older servers.
 */
import { goQuote } from '../std/go-text.ts'
import { isList, isMap, jsonAtPath } from '../std/json-value.ts'
import { discover, splitGroupVersion } from './discovery.ts'
import { isKubectlError, type KubectlError, kubectlError, messageOf } from './errors.ts'
import type { DocumentValidator } from './manifests.ts'
import { describesKind, documentUrlOf, fetchOpenApiDocument, fetchOpenApiIndex, fetchOpenApiV2 } from './openapi.ts'
import { type Session, send } from './session.ts'

const validationError = (source: string, problem: string): KubectlError =>
  kubectlError(
    `error validating ${goQuote(source)}: error validating data: ${problem}; if you choose to ignore these errors, turn validation off with --validate=false`,
  )

const textOf = (object: unknown, field: string): string => {
  const value = jsonAtPath(object, field)
  return typeof value === 'string' ? value : ''
}

function validateObjectKind(object: unknown): string | undefined {
  if (!isMap(object)) return 'invalid object to validate'
  const missing = ['apiVersion', 'kind'].filter((field) => textOf(object, field) === '')
  return missing.length > 0
    ? missing
        .map((field) => (jsonAtPath(object, field) ? `${field} isn't string type` : `${field} not set`))
        .join(', ')
        .replace(/^(.*), (.*)$/, '[$1, $2]')
    : undefined
}

/** The responses already fetched in this invocation. */
interface VerifierCache {
  index?: unknown
  oldDocument?: true
  /** The kinds that CRDs define, such as `Boat.sea.example`. */
  definitions?: readonly string[]
}

/** Fetches the OpenAPI v2 document, which covers every kind, at most once. */
function fetchV2Once(session: Session, cache: VerifierCache): void {
  if (cache.oldDocument) return
  cache.oldDocument = true
  fetchOpenApiV2(session)
}

/** A kind that is in no OpenAPI document can belong to a newly created CRD. */
function hasCrd(session: Session, cache: VerifierCache, group: string, kind: string): boolean {
  if (!cache.definitions) {
    const response = send(session, { method: 'GET', path: '/apis/apiextensions.k8s.io/v1/customresourcedefinitions' })
    const items = isKubectlError(response) ? undefined : jsonAtPath(response.body, 'items')
    cache.definitions = (isList(items) ? items : []).map(
      (item) => `${jsonAtPath(item, 'spec', 'names', 'kind')}.${jsonAtPath(item, 'spec', 'group')}`,
    )
  }
  return cache.definitions.includes(`${kind}.${group}`)
}

/** Kinds that appear only in the v2 document, so no CRD lookup is needed. */
const V2_ONLY_KINDS = ['List', 'Scale']

/** Looks the kind up in its group's v3 document, and falls back to CRDs and the v2 document. */
function verifyFieldValidation(
  session: Session,
  cache: VerifierCache,
  apiVersion: string,
  kind: string,
): KubectlError | undefined {
  const index = cache.index ?? fetchOpenApiIndex(session)
  if (isKubectlError(index)) return index
  cache.index = index
  const { group, version } = splitGroupVersion(apiVersion)
  const address = documentUrlOf(index, group, version)
  if (address && !kind.endsWith('List') && describesKind(fetchOpenApiDocument(session, address), kind)) return undefined
  // For a custom resource, upstream checks the support for fieldValidation on Namespaces instead.
  if (!address && hasCrd(session, cache, group, kind)) {
    fetchOpenApiDocument(session, documentUrlOf(index, '', 'v1') ?? '')
    return undefined
  }
  fetchV2Once(session, cache)
  if (!V2_ONLY_KINDS.includes(kind)) hasCrd(session, cache, group, kind)
  return undefined
}

/** A List is validated by its items, so an empty one passes. */
function validateList(object: unknown, message: string): string | undefined {
  const items = jsonAtPath(object, 'items')
  if (!isList(items)) return 'invalid object to validate'
  return items.length > 0 ? message : undefined
}

/** Builds the per-document validator for `apply`, `create` and `replace`. */
export function createValidator(session: Session, fieldValidation: string): DocumentValidator {
  const cache: VerifierCache = {}
  return (object, source) => {
    if (fieldValidation === 'Ignore') return undefined
    const problem = validateObjectKind(object)
    if (problem) return validationError(source, problem)
    const error = verifyFieldValidation(session, cache, textOf(object, 'apiVersion'), textOf(object, 'kind'))
    if (!error) {
      discover(session, 0)
      return undefined
    }
    const message = messageOf(error).replace('/openapi/v3', '/openapi/v2')
    const downloadError =
      textOf(object, 'kind') === 'List' ? validateList(object, message) : `failed to download openapi: ${message}`
    return downloadError === undefined ? undefined : validationError(source, downloadError)
  }
}
