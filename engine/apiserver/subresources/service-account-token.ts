/**
 * The TokenRequest and TokenReview APIs, and bearer token authentication.
 *
 * Upstream: pkg/registry/core/serviceaccount/storage/token.go
 */
import type { Draft, KubeObject } from '../../api/object.ts'
import type { Problem } from '../../api/problem.ts'
import type { Status } from '../../api/status.ts'
import { itemsOf } from '../../api/validate/check.ts'
import { invalid as invalidField } from '../../api/validate/problems.ts'
import { getObject, type Store } from '../../etcd/store.ts'
import { goQuote } from '../../std/go-text.ts'
import { EPOCH, instantOf, type Millis, seconds, timestamp } from '../../std/time.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { groupsOf } from '../groups-of-name.ts'
import { userOfBootstrapToken } from '../machine-credentials.ts'
import { badRequest, conflict, invalid, notFound } from '../refusals.ts'
import { type User, withGroup } from '../request.ts'
import type { AtServer } from '../server.ts'
import { AUDIENCE, type Claims, claimsOf, signed, tokenClaims } from '../service-account-claims.ts'
import { admit } from '../stages/admit.ts'
import { authorize } from '../stages/authorize.ts'
import { find } from '../stages/find.ts'
import { understand } from '../stages/understand.ts'
import type { Door } from './door.ts'
import { guardDoor } from './guard-door.ts'
import { bodyOf, expecting, ownBody, readAs } from './read-body.ts'
import { userInfo } from './self-subject-review.ts'

const HOUR_SECONDS = 3600
const LEAST_SECONDS = 600
const MOST_SECONDS = 2 ** 32

interface BoundObject {
  readonly kind?: string
  readonly apiVersion?: string
  readonly name?: string
  readonly uid?: string
}

interface TokenRequest {
  readonly metadata?: { readonly name?: string }
  readonly spec?: {
    readonly audiences?: readonly string[]
    readonly expirationSeconds?: number
    readonly boundObjectRef?: BoundObject | null
  }
}

const accountOf = (store: Store, { 'kubernetes.io': { namespace, serviceaccount } }: Claims): KubeObject | undefined =>
  getObject(store, 'serviceaccounts', `${namespace}/${serviceaccount.name}`)

/** The TTL of the token authentication cache. */
const REMEMBERS = seconds(10)

/** Approximates the cache: an old token still works briefly after its ServiceAccount is recreated. */
const isRemembered = ({ metadata }: KubeObject, now: Millis): boolean =>
  now - (instantOf(metadata.creationTimestamp) ?? 0) < REMEMBERS

/** A token is invalid once its ServiceAccount or its bound Pod, Node or Secret is deleted. */
function isAlive(store: Store, claims: Claims, now: Millis): boolean {
  const { namespace, serviceaccount, pod, node, secret } = claims['kubernetes.io']
  const account = accountOf(store, claims)
  if (!account || (account.metadata.uid !== serviceaccount.uid && !isRemembered(account, now))) return false
  if (pod) return getObject(store, 'pods', `${namespace}/${pod.name}`)?.metadata.uid === pod.uid
  if (node) return getObject(store, 'nodes', node.name)?.metadata.uid === node.uid
  const kept = secret && getObject(store, 'secrets', `${namespace}/${secret.name}`)
  return !secret || (kept !== undefined && (secret.uid === undefined || kept.metadata.uid === secret.uid))
}

const extraOf = ({ jti, 'kubernetes.io': { pod, node } }: Claims): NonNullable<User['extra']> => ({
  ...(jti && { 'authentication.kubernetes.io/credential-id': [`JTI=${jti}`] }),
  ...(pod && {
    'authentication.kubernetes.io/pod-name': [pod.name],
    'authentication.kubernetes.io/pod-uid': [pod.uid],
  }),
  ...(node && {
    'authentication.kubernetes.io/node-name': [node.name],
    'authentication.kubernetes.io/node-uid': [node.uid],
  }),
})

const userOf = (claims: Claims): User => {
  const name = claims.sub
  return {
    name,
    uid: claims['kubernetes.io'].serviceaccount.uid,
    groups: groupsOf({ name, groups: [] }),
    extra: extraOf(claims),
  }
}

/** The authenticated user and the matching audiences. */
interface Proof {
  readonly user: User
  readonly audiences: readonly string[]
}

const THIS_SERVER = [AUDIENCE]
const NOBODY = 'invalid bearer token'

/** Returns the result or an error message. */
function proofOf(store: Store, token: string, at: AtServer, audiences = THIS_SERVER): Proof | string {
  const known = at.tokens?.(token) ?? userOfBootstrapToken(store, token, at.now)
  if (known) return audiences.includes(AUDIENCE) ? { user: withGroup(known), audiences: THIS_SERVER } : NOBODY
  const claims = claimsOf(token, at.draw)
  if (!claims || claims.exp * 1000 < EPOCH + at.now || !isAlive(store, claims, at.now)) return NOBODY
  const believing = claims.aud.filter((audience) => audiences.includes(audience))
  if (believing.length > 0) return { user: userOf(claims), audiences: believing }
  const list = (names: readonly string[]) => `[${names.map(goQuote).join(' ')}]`
  return `[${NOBODY}, token audiences ${list(claims.aud)} is invalid for the target audiences ${list(audiences)}]`
}

export function userOfToken(store: Store, token: string, at: AtServer): User | undefined {
  const proof = proofOf(store, token, at)
  return typeof proof === 'string' ? undefined : proof.user
}

function problemsOf({ spec }: TokenRequest): readonly Problem[] {
  const wanted = spec?.expirationSeconds ?? HOUR_SECONDS
  const field = 'spec.expirationSeconds'
  if (wanted < LEAST_SECONDS) return [invalidField(field, wanted, 'may not specify a duration less than 10 minutes')]
  return wanted > MOST_SECONDS
    ? [invalidField(field, wanted, 'may not specify a duration larger than 2^32 seconds')]
    : []
}

const BOUND: Readonly<Record<string, string>> = { Pod: 'pods', Node: 'nodes', Secret: 'secrets' }

function boundObject({ store, old }: Exchange, { kind = '', name = '' }: BoundObject): KubeObject | undefined {
  const plural = BOUND[kind] ?? ''
  return getObject(store, plural, kind === 'Node' ? name : `${old!.metadata.namespace}/${name}`)
}

function claimsFor(exchange: Exchange, { spec = {} }: TokenRequest, at: AtServer): Claims {
  const { name, namespace = '', uid } = exchange.old!.metadata
  const { boundObjectRef: bound, expirationSeconds = HOUR_SECONDS } = spec
  const audiences = itemsOf(spec.audiences)
  const object = bound && boundObject(exchange, bound)
  const { nodeName } = ((object as Draft | undefined)?.spec ?? {}) as { readonly nodeName?: string }
  const node = nodeName && getObject(exchange.store, 'nodes', nodeName)
  const part = object && {
    [bound.kind!.toLowerCase()]: { name: object.metadata.name, uid: object.metadata.uid },
    ...(node && { node: { name: nodeName, uid: node.metadata.uid } }),
  }
  return tokenClaims({ namespace, name, uid }, { audiences, expirationSeconds, ...(part && { bound: part }) }, at)
}

const ABOUT = { group: 'authentication.k8s.io', kind: 'TokenRequest' }

const IS_ANOTHER = 'does not match the UID in record. The object might have been deleted and then recreated'

/** Whether the bound Pod runs as a different ServiceAccount. */
const isOfAnother = ({ old }: Exchange, object: KubeObject): boolean => {
  const { spec } = object as KubeObject & { readonly spec?: { readonly serviceAccountName?: string } }
  return spec?.serviceAccountName !== undefined && spec.serviceAccountName !== old!.metadata.name
}

/** The bound object must exist and be a Pod, Node or Secret. */
function unbindable(exchange: Exchange, bound: BoundObject): Status | undefined {
  const { kind = '', apiVersion = '', name = '', uid } = bound
  const plural = BOUND[kind]
  const version = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`
  if (!plural) return badRequest(`cannot bind token to object of type ${version}, Kind=${kind}`)
  const found = boundObject(exchange, bound)
  if (!found) return notFound({ group: '', plural }, name)
  if (isOfAnother(exchange, found)) {
    const account = goQuote(exchange.old!.metadata.name)
    return badRequest(
      `cannot bind token for serviceaccount ${account} to pod running with different serviceaccount name.`,
    )
  }
  return uid && uid !== found.metadata.uid
    ? conflict({ group: '', plural: kind }, name, `the UID in the bound object reference (${uid}) ${IS_ANOTHER}`)
    : undefined
}

function wrongRequest(exchange: Exchange, request: TokenRequest): Status | undefined {
  const account = exchange.old!.metadata.name
  const named = request.metadata?.name
  if (named && named !== account)
    return invalid(ABOUT, account, [
      invalidField('metadata.name', named, 'must match the service account name if specified'),
    ])
  const problems = problemsOf(request)
  if (problems.length > 0) return invalid(ABOUT, '', problems)
  const bound = request.spec?.boundObjectRef
  return bound ? unbindable(exchange, bound) : undefined
}

/** Builds the TokenRequest without the token, for admission. */
const completed: Stage = (exchange, _server, at) => {
  const request = bodyOf<TokenRequest>(exchange)
  const wrong = wrongRequest(exchange, request)
  if (wrong) return wrong
  const { name, namespace = '', uid } = exchange.old!.metadata
  const { boundObjectRef = null, expirationSeconds = HOUR_SECONDS } = request.spec ?? {}
  const body = {
    kind: 'TokenRequest',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: { ...request.metadata, name, namespace, uid, creationTimestamp: timestamp(at.now) },
    spec: { audiences: claimsFor(exchange, request, at).aud, expirationSeconds, boundObjectRef },
    status: { token: '', expirationTimestamp: null },
  }
  return { ...exchange, body: body as Draft }
}

const issue: Stage = (exchange, _server, at) => {
  const request = bodyOf<TokenRequest>(exchange)
  const token = signed(claimsFor(exchange, request, at), at.draw)
  const expirationTimestamp = timestamp(at.now + seconds(request.spec!.expirationSeconds!))
  return { ...exchange, response: { code: 201, body: { ...request, status: { token, expirationTimestamp } } as never } }
}

const AS_REQUEST = expecting('authentication.k8s.io', 'v1', 'TokenRequest')
const AS_REVIEW = expecting('authentication.k8s.io', 'v1', 'TokenReview')

/** Go serialises these unset fields as null. */
const UNSAID = { spec: { audiences: null, expirationSeconds: null, boundObjectRef: null } }

/** expirationSeconds defaults to one hour. */
const withLifetime: Stage = (exchange) => {
  const body = bodyOf<TokenRequest & Draft>(exchange)
  const { boundObjectRef, ...spec } = body.spec ?? {}
  const bound = boundObjectRef ? { boundObjectRef } : {}
  const expirationSeconds = spec.expirationSeconds ?? HOUR_SECONDS
  return { ...exchange, body: { ...body, spec: { ...spec, ...bound, expirationSeconds } } }
}

export const serviceAccountToken: Door = {
  resources: ['serviceaccounts'],
  subresource: 'token',
  plans: {
    create: [
      authorize,
      understand,
      readAs(AS_REQUEST),
      guardDoor,
      find,
      withLifetime,
      ownBody(AS_REQUEST, UNSAID),
      completed,
      admit,
      issue,
    ],
  },
}

const reviewToken: Stage = (exchange, _server, at) => {
  const { spec = {}, metadata = {} } = bodyOf<{
    metadata?: Draft
    spec?: { token?: string; audiences?: readonly string[] }
  }>(exchange)
  if (!spec.token) return badRequest('token is required for TokenReview in authentication')
  const proof = proofOf(exchange.store, spec.token, at, spec.audiences?.slice())
  const status =
    typeof proof === 'string'
      ? { user: {}, error: proof }
      : { authenticated: true, user: userInfo(proof.user), audiences: proof.audiences }
  const body = { kind: 'TokenReview', apiVersion: 'authentication.k8s.io/v1', metadata, spec, status }
  return { ...exchange, response: { code: 201, body: body as never } }
}

export const tokenReview: Door = {
  resources: ['tokenreviews.authentication.k8s.io'],
  plans: {
    create: [authorize, understand, readAs(AS_REVIEW), ownBody(AS_REVIEW), reviewToken],
  },
}
