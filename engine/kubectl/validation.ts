/**
 * Client-side validation of manifests. kubectl checks that a document has apiVersion and kind, and makes upstream's
 * OpenAPI requests to see whether the server validates fields. Servers since v1.27 do, so nothing more is checked here.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/validation
 * Left out: client-side schema validation for older servers.
 */
import { goQuote } from '../std/go-text.ts'
import { isList, isMap, treeAt } from '../std/tree.ts'
import { discover, splitGroupVersion } from './discovery.ts'
import type { Mapper } from './manifests.ts'
import { describesKind, documentAddress, openapiDocument, openapiIndex, openapiWhole } from './openapi.ts'
import { isRefusal, messageOf, type Refusal, refuse } from './refusal.ts'
import { type Session, send } from './session.ts'

const wrapped = (source: string, problem: string): Refusal =>
  refuse(
    `error validating ${goQuote(source)}: error validating data: ${problem}; if you choose to ignore these errors, turn validation off with --validate=false`,
  )

const textOf = (object: unknown, field: string): string => {
  const value = treeAt(object, field)
  return typeof value === 'string' ? value : ''
}

function shapeProblem(object: unknown): string | undefined {
  if (!isMap(object)) return 'invalid object to validate'
  const missing = ['apiVersion', 'kind'].filter((field) => textOf(object, field) === '')
  return missing.length > 0
    ? missing
        .map((field) => (treeAt(object, field) ? `${field} isn't string type` : `${field} not set`))
        .join(', ')
        .replace(/^(.*), (.*)$/, '[$1, $2]')
    : undefined
}

/** The responses already fetched in this invocation. */
interface Asked {
  index?: unknown
  oldDocument?: true
  /** The kinds that CRDs define, such as `Boat.sea.example`. */
  definitions?: readonly string[]
}

/** Fetches the OpenAPI v2 document, which covers every kind, at most once. */
function askForAll(session: Session, asked: Asked): void {
  if (asked.oldDocument) return
  asked.oldDocument = true
  openapiWhole(session)
}

/** A kind that is in no OpenAPI document can belong to a newly created CRD. */
function isDefined(session: Session, asked: Asked, group: string, kind: string): boolean {
  if (!asked.definitions) {
    const answer = send(session, { method: 'GET', path: '/apis/apiextensions.k8s.io/v1/customresourcedefinitions' })
    const items = isRefusal(answer) ? undefined : treeAt(answer.body, 'items')
    asked.definitions = (isList(items) ? items : []).map(
      (item) => `${treeAt(item, 'spec', 'names', 'kind')}.${treeAt(item, 'spec', 'group')}`,
    )
  }
  return asked.definitions.includes(`${kind}.${group}`)
}

/** Kinds that appear only in the v2 document, so no CRD lookup is needed. */
const ONLY_BEHIND_OTHERS = ['List', 'Scale']

/** Looks the kind up in its group's v3 document, and falls back to CRDs and the v2 document. */
function askServer(session: Session, asked: Asked, apiVersion: string, kind: string): Refusal | undefined {
  const index = asked.index ?? openapiIndex(session)
  if (isRefusal(index)) return index
  asked.index = index
  const { group, version } = splitGroupVersion(apiVersion)
  const address = documentAddress(index, group, version)
  if (address && !kind.endsWith('List') && describesKind(openapiDocument(session, address), kind)) return undefined
  // For a custom resource, upstream checks the support for fieldValidation on Namespaces instead.
  if (!address && isDefined(session, asked, group, kind)) {
    openapiDocument(session, documentAddress(index, '', 'v1') ?? '')
    return undefined
  }
  askForAll(session, asked)
  if (!ONLY_BEHIND_OTHERS.includes(kind)) isDefined(session, asked, group, kind)
  return undefined
}

/** A List is validated by its items, so an empty one passes. */
function listProblem(object: unknown, message: string): string | undefined {
  const items = treeAt(object, 'items')
  if (!isList(items)) return 'invalid object to validate'
  return items.length > 0 ? message : undefined
}

/** Builds the per-document validator for `apply`, `create` and `replace`. */
export function validator(session: Session, fieldValidation: string): Mapper {
  const asked: Asked = {}
  return (object, source) => {
    if (fieldValidation === 'Ignore') return undefined
    const problem = shapeProblem(object)
    if (problem) return wrapped(source, problem)
    const refusal = askServer(session, asked, textOf(object, 'apiVersion'), textOf(object, 'kind'))
    if (!refusal) {
      discover(session, 0)
      return undefined
    }
    const message = messageOf(refusal).replace('/openapi/v3', '/openapi/v2')
    const unread =
      textOf(object, 'kind') === 'List' ? listProblem(object, message) : `failed to download openapi: ${message}`
    return unread === undefined ? undefined : wrapped(source, unread)
  }
}
