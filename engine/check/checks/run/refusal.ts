/**
 * Judges a step with `refused` by the answers of the API server. Everything that its script attempts must be refused for
 * the expected reason, so one refused object cannot hide another that was admitted.
 *
 * The text of `refused` is compared as plain text, without regard to case. Neither the output nor the exit code of the
 * script counts. The script goes on after a refusal, but cannot join two commands that are refused with `&&`.
 *
 * A NetworkPolicy does not involve the API server, so it is tested with `reaches` instead.
 *
 * Parses text from: the API server.
 */
import type { AnsweredRequest } from '../../../cluster/terminal/client-log.ts'
import { unique } from '../../../std/lists.ts'
import type { UnrefusedRequest } from '../explain/explanation.ts'
import { type ClientCall, isAcceptedRequest, type ScriptLog } from './script-log.ts'

export type RefusalOutcome =
  | { readonly type: 'refused' }
  /** A command failed, but not because the API server refused it. */
  | { readonly type: 'failed' }
  | {
      readonly type: 'violated'
      readonly message: string
      readonly request?: UnrefusedRequest
      readonly details: readonly string[]
      /** The resources of the changes that were accepted, such as `pods`. */
      readonly changed: readonly string[]
    }

export const isRefusal = ({ code, error }: AnsweredRequest): boolean => code >= 400 && code !== 404 && error !== ''

/** Reviews and tokens are requested with POST, but are not stored. */
const isChange = ({ method, path }: AnsweredRequest): boolean =>
  method !== 'GET' &&
  !/^\/apis\/(?:authorization|authentication)\.k8s\.io\/|\/serviceaccounts\/[^/]+\/token$/.test(path)

/** Captures the namespace, the resource, the name and the subresource. */
const RESOURCE_PATH = /^\/(?:api|apis\/[^/]+)\/[^/]+(?:\/namespaces\/([^/]+))?\/([^/]+)(?:\/([^/]+))?(\/.+)?$/

const REQUEST_VERBS = { GET: 'read', POST: 'create', PUT: 'update', PATCH: 'patch', DELETE: 'delete' } as const

const requestedName = ({ path, name }: AnsweredRequest): string => RESOURCE_PATH.exec(path)?.[3] ?? name

function requestTitle(request: AnsweredRequest): string {
  const [, namespace, resource = request.path, , subresource = ''] = RESOURCE_PATH.exec(request.path) ?? []
  const name = requestedName(request)
  const words = [
    REQUEST_VERBS[request.method],
    resource + subresource,
    name && `"${name}"`,
    namespace && `in ${namespace}`,
  ]
  return `the request to ${words.filter(Boolean).join(' ')}`
}

export function parsedRequest(request: AnsweredRequest): UnrefusedRequest {
  const { method, path, impersonated, error } = request
  const [, namespace = '', resource = path, nameInPath, subresource = ''] = RESOURCE_PATH.exec(path) ?? []
  const readVerb = nameInPath ? 'get' : 'list'
  const verb = method === 'GET' ? readVerb : REQUEST_VERBS[method]
  const group = /^\/apis\/([^/]+)/.exec(path)?.[1] ?? ''
  return { verb, resource: resource + subresource, group, namespace, name: requestedName(request), impersonated, error }
}

const comparableText = (text: string): string => text.toLowerCase().replace(/\s+/g, ' ').trim()

/** `refused: privileged` must not match `pods "privileged" is forbidden: exceeded quota`. */
function givesReason(request: AnsweredRequest, reason: string): boolean {
  const expected = comparableText(reason)
  const name = requestedName(request)
  const error = name.includes(expected) ? request.error.replaceAll(`"${name}"`, '') : request.error
  return comparableText(error).includes(expected)
}

/** A drain or a Helm operation is one attempt, which makes other changes on its way to the refusal. */
const isSingleAttempt = ({ argv }: ClientCall): boolean => argv[0] === 'helm' || argv.includes('drain')

/** A read by the administrator only finds what to attempt, as in `kubectl delete $(kubectl get …) --as intern`. */
function acceptedAttempts(call: ClientCall): readonly AnsweredRequest[] {
  const accepted = call.requests.filter(isAcceptedRequest)
  const changes = accepted.filter(isChange)
  const isStopped = call.exitCode !== 0
  if (isStopped && isSingleAttempt(call)) return []
  // Other commands read an object before they ask for what is then refused.
  if (changes.length > 0 || (isStopped && !call.argv.includes('get'))) return changes
  return accepted.filter(({ isAdministrator }) => !isAdministrator)
}

/** A file may bring the Namespace of its refused objects along. */
const createsNamespaceOf = ({ path, name }: AnsweredRequest, refusals: readonly AnsweredRequest[]): boolean =>
  /^\/api\/v1\/namespaces(?:\/[^/]+)?$/.test(path) && refusals.some((one) => one.path.includes(`/namespaces/${name}/`))

const ALL_MUST_BE_REFUSED =
  'Everything that the step attempts must be refused. Move what may succeed to an earlier step.'

export function judgeRefusal(reason: string, { calls, failureCodes }: ScriptLog): RefusalOutcome {
  const stopped = calls.filter(({ exitCode }) => exitCode !== 0)
  if (stopped.some(({ requests }) => !requests.some(isRefusal))) return { type: 'failed' }
  const refusals = stopped.flatMap(({ requests }) => requests.filter(isRefusal))
  const accepted = calls.flatMap(acceptedAttempts).filter((request) => !createsNamespaceOf(request, refusals))
  const [message, ...others] = unique([
    ...accepted.map((request) => `the API server accepted ${requestTitle(request)}`),
    ...refusals
      .filter((request) => !givesReason(request, reason))
      .map((request) => `the API server refused ${requestTitle(request)} for another reason: ${request.error}`),
  ])
  if (message !== undefined) {
    const hint = accepted.length > 0 && refusals.length > 0 ? [ALL_MUST_BE_REFUSED] : []
    const changed = accepted.filter(isChange).flatMap(({ path }) => RESOURCE_PATH.exec(path)?.[2] ?? [])
    const request = parsedRequest(accepted[0] ?? refusals.find((one) => !givesReason(one, reason))!)
    return {
      type: 'violated',
      message,
      request,
      changed,
      details: [...others.map((other) => `Also, ${other}`), ...hint],
    }
  }
  if (refusals.length > 0) return { type: 'refused' }
  return failureCodes.length > 0
    ? { type: 'failed' }
    : { type: 'violated', message: 'the step succeeded', details: [], changed: [] }
}
