/**
 * The TokenRequest and TokenReview APIs, and bearer token authentication.
 *
 * Upstream: pkg/registry/core/serviceaccount/storage/token.go
 */

import type { FieldError } from '../../api/field-error.ts'
import type { Draft, KubeObject } from '../../api/object.ts'
import type { Status } from '../../api/status.ts'
import { itemsOf } from '../../api/validate/check.ts'
import { invalid as invalidField } from '../../api/validate/field-errors.ts'
import { CREDENTIAL_ID_KEY, NODE_NAME_KEY } from '../../api/well-known-names.ts'
import { getObject, type Store } from '../../etcd/store.ts'
import { goQuote } from '../../std/go-text.ts'
import { getOwn } from '../../std/own.ts'
import { EPOCH, instantOf, type Millis, seconds, timestamp } from '../../std/time.ts'
import { userOfBootstrapToken } from '../authenticators.ts'
import { groupsOf } from '../implicit-groups.ts'
import { type User, withAuthenticatedGroup } from '../request.ts'
import type { RequestContext, Stage } from '../request-context.ts'
import type { ServerContext } from '../server.ts'
import { apiAudiencesOf, type Claims, signToken, tokenClaims, verifiedClaims } from '../service-account-claims.ts'
import { admitMutating, admitNodeRequest } from '../stages/admit.ts'
import { authorize } from '../stages/authorize.ts'
import { find } from '../stages/find.ts'
import { rejectMalformed } from '../stages/reject-malformed.ts'
import { badRequest, conflict, invalid, notFound } from '../status-errors.ts'
import { checkNamespaceActive } from './check-namespace.ts'
import type { SubresourceHandler } from './handler.ts'
import { bodyOf, decodeBodyAs, expectedKind, trackBodyFields } from './read-body.ts'
import { userInfo } from './self-subject-review.ts'

const HOUR_SECONDS = 3600
const MIN_SECONDS = 600
const MAX_SECONDS = 2 ** 32

interface BoundObject {
  readonly kind?: string
  readonly apiVersion?: string
  readonly name?: string
  readonly uid?: string
}

interface TokenRequest {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata?: { readonly name?: string; readonly uid?: string }
  readonly spec?: {
    readonly audiences?: readonly string[]
    readonly expirationSeconds?: number
    readonly boundObjectRef?: BoundObject | null
  }
}

const accountOf = (store: Store, { 'kubernetes.io': { namespace, serviceaccount } }: Claims): KubeObject | undefined =>
  getObject(store, 'serviceaccounts', `${namespace}/${serviceaccount.name}`)

/** The TTL of the token authentication cache. */
const TOKEN_CACHE_TTL = seconds(10)

/** Approximates the cache: an old token still works briefly after its ServiceAccount is recreated. */
const isWithinCacheTtl = ({ metadata }: KubeObject, now: Millis): boolean =>
  now - (instantOf(metadata.creationTimestamp) ?? 0) < TOKEN_CACHE_TTL

/** A token is invalid once its ServiceAccount or its bound Pod, Node or Secret is deleted. */
function boundObjectsExist(store: Store, claims: Claims, now: Millis): boolean {
  const { namespace, serviceaccount, pod, node, secret } = claims['kubernetes.io']
  const account = accountOf(store, claims)
  if (!account || (account.metadata.uid !== serviceaccount.uid && !isWithinCacheTtl(account, now))) return false
  if (pod) return getObject(store, 'pods', `${namespace}/${pod.name}`)?.metadata.uid === pod.uid
  if (node) return getObject(store, 'nodes', node.name)?.metadata.uid === node.uid
  const boundSecret = secret && getObject(store, 'secrets', `${namespace}/${secret.name}`)
  return !secret || (boundSecret !== undefined && (secret.uid === undefined || boundSecret.metadata.uid === secret.uid))
}

const extraOf = ({ jti, 'kubernetes.io': { pod, node } }: Claims): NonNullable<User['extra']> => ({
  ...(jti && { [CREDENTIAL_ID_KEY]: [`JTI=${jti}`] }),
  ...(pod && {
    'authentication.kubernetes.io/pod-name': [pod.name],
    'authentication.kubernetes.io/pod-uid': [pod.uid],
  }),
  ...(node && {
    [NODE_NAME_KEY]: [node.name],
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
interface TokenAuthentication {
  readonly user: User
  readonly audiences: readonly string[]
}

const INVALID_TOKEN = 'invalid bearer token'

/** The allowance for a signer whose clock is ahead. */
const CLOCK_SKEW = seconds(60)

const isCurrent = ({ exp = Number.POSITIVE_INFINITY, nbf = 0 }: Claims, now: Millis): boolean =>
  exp * 1000 >= EPOCH + now && nbf * 1000 <= EPOCH + now + CLOCK_SKEW

/** Returns the result or an error message. */
function authenticateToken(
  store: Store,
  token: string,
  env: ServerContext,
  audiences = apiAudiencesOf(env),
): TokenAuthentication | string {
  const staticUser =
    env.tokens?.(token) ?? env.hostKeys?.staticTokens?.get(token) ?? userOfBootstrapToken(store, token, env)
  const ofApi = apiAudiencesOf(env).filter((audience) => audiences.includes(audience))
  if (staticUser)
    return ofApi.length > 0 ? { user: withAuthenticatedGroup(staticUser), audiences: ofApi } : INVALID_TOKEN
  const claims = verifiedClaims(token, env)
  if (!claims || !isCurrent(claims, env.now) || !boundObjectsExist(store, claims, env.now)) return INVALID_TOKEN
  const claimed = claims.aud.length > 0 ? claims.aud : apiAudiencesOf(env)
  const matching = claimed.filter((audience) => audiences.includes(audience))
  if (matching.length > 0) return { user: userOf(claims), audiences: matching }
  const list = (names: readonly string[]) => `[${names.map(goQuote).join(' ')}]`
  return `[${INVALID_TOKEN}, token audiences ${list(claimed)} is invalid for the target audiences ${list(audiences)}]`
}

export function userOfToken(store: Store, token: string, env: ServerContext): User | undefined {
  const result = authenticateToken(store, token, env)
  return typeof result === 'string' ? undefined : result.user
}

function validateExpiration({ spec }: TokenRequest): readonly FieldError[] {
  const requested = spec?.expirationSeconds ?? HOUR_SECONDS
  const field = 'spec.expirationSeconds'
  if (requested < MIN_SECONDS)
    return [invalidField(field, requested, 'may not specify a duration less than 10 minutes')]
  return requested > MAX_SECONDS
    ? [invalidField(field, requested, 'may not specify a duration larger than 2^32 seconds')]
    : []
}

const BOUND: Readonly<Record<string, string>> = { Pod: 'pods', Node: 'nodes', Secret: 'secrets' }

function boundObject({ store, old }: RequestContext, { kind = '', name = '' }: BoundObject): KubeObject | undefined {
  const plural = getOwn(BOUND, kind) ?? ''
  return getObject(store, plural, kind === 'Node' ? name : `${old!.metadata.namespace}/${name}`)
}

function claimsFor(ctx: RequestContext, { spec = {} }: TokenRequest, env: ServerContext): Claims {
  const { name, namespace = '', uid } = ctx.old!.metadata
  const { boundObjectRef: bound, expirationSeconds = HOUR_SECONDS } = spec
  const audiences = itemsOf(spec.audiences)
  const object = bound && boundObject(ctx, bound)
  const { nodeName } = ((object as Draft | undefined)?.spec ?? {}) as { readonly nodeName?: string }
  const node = nodeName && getObject(ctx.store, 'nodes', nodeName)
  const part = object && {
    [bound.kind!.toLowerCase()]: { name: object.metadata.name, uid: object.metadata.uid },
    ...(node && { node: { name: nodeName, uid: node.metadata.uid } }),
  }
  return tokenClaims({ namespace, name, uid }, { audiences, expirationSeconds, ...(part && { bound: part }) }, env)
}

const TOKEN_REQUEST_KIND = { group: 'authentication.k8s.io', kind: 'TokenRequest' }

const UID_MISMATCH = 'does not match the UID in record. The object might have been deleted and then recreated'

/** Whether the bound Pod runs as a different ServiceAccount. */
const usesOtherAccount = ({ old }: RequestContext, object: KubeObject): boolean => {
  const { spec } = object as KubeObject & { readonly spec?: { readonly serviceAccountName?: string } }
  return spec?.serviceAccountName !== undefined && spec.serviceAccountName !== old!.metadata.name
}

/** The bound object must exist and be a Pod, Node or Secret. */
function validateBoundObject(ctx: RequestContext, bound: BoundObject): Status | undefined {
  const { kind = '', apiVersion = '', name = '', uid } = bound
  const plural = getOwn(BOUND, kind)
  const version = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`
  if (!plural || !version.startsWith('/'))
    return badRequest(`cannot bind token to object of type ${version}, Kind=${kind}`)
  if (!name) return badRequest('Name parameter required.')
  const found = boundObject(ctx, bound)
  if (!found) return notFound({ group: '', plural }, name)
  if (usesOtherAccount(ctx, found)) {
    const account = goQuote(ctx.old!.metadata.name)
    return badRequest(
      `cannot bind token for serviceaccount ${account} to pod running with different serviceaccount name.`,
    )
  }
  return uid && uid !== found.metadata.uid
    ? conflict({ group: '', plural: kind }, name, `the UID in the bound object reference (${uid}) ${UID_MISMATCH}`)
    : undefined
}

function validateTokenRequest(ctx: RequestContext, request: TokenRequest): Status | undefined {
  const account = ctx.old!.metadata.name
  const named = request.metadata?.name
  if (named && named !== account)
    return invalid(TOKEN_REQUEST_KIND, account, [
      invalidField('metadata.name', named, 'must match the service account name if specified'),
    ])
  const { uid } = ctx.old!.metadata
  const requestedUid = request.metadata?.uid
  if (requestedUid && requestedUid !== uid) {
    const detail = `the UID in the token request (${requestedUid}) does not match the UID of the service account (${uid})`
    return conflict({ group: TOKEN_REQUEST_KIND.group, plural: TOKEN_REQUEST_KIND.kind }, account, detail)
  }
  const errors = validateExpiration(request)
  if (errors.length > 0) return invalid(TOKEN_REQUEST_KIND, '', errors)
  const bound = request.spec?.boundObjectRef
  return bound ? validateBoundObject(ctx, bound) : undefined
}

/** Builds the TokenRequest without the token, for admission. */
const completeRequest: Stage = (ctx, _server, env) => {
  const request = bodyOf<TokenRequest>(ctx)
  const rejection = validateTokenRequest(ctx, request)
  if (rejection) return rejection
  const { name, namespace = '', uid } = ctx.old!.metadata
  const { boundObjectRef = null, expirationSeconds = HOUR_SECONDS } = request.spec ?? {}
  const body = {
    kind: 'TokenRequest',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: { ...request.metadata, name, namespace, uid, creationTimestamp: timestamp(env.now) },
    spec: { audiences: claimsFor(ctx, request, env).aud, expirationSeconds, boundObjectRef },
    status: { token: '', expirationTimestamp: null },
  }
  return { ...ctx, body: body as Draft }
}

const issue: Stage = (ctx, _server, env) => {
  const request = bodyOf<TokenRequest>(ctx)
  const token = signToken(claimsFor(ctx, request, env), env)
  const expirationTimestamp = timestamp(env.now + seconds(request.spec!.expirationSeconds!))
  const body = { ...request, status: { token, expirationTimestamp } }
  return { ...ctx, response: { code: 201, body } }
}

const AS_REQUEST = expectedKind('authentication.k8s.io', 'v1', 'TokenRequest')
const AS_REVIEW = expectedKind('authentication.k8s.io', 'v1', 'TokenReview')

/** Go serialises these unset fields as null. */
const ZERO_SPEC = { spec: { audiences: null, expirationSeconds: null, boundObjectRef: null } }

/** expirationSeconds defaults to one hour. */
const defaultExpiration: Stage = (ctx) => {
  const body = bodyOf<TokenRequest & Draft>(ctx)
  const { boundObjectRef, ...spec } = body.spec ?? {}
  const bound = boundObjectRef ? { boundObjectRef } : {}
  const expirationSeconds = spec.expirationSeconds ?? HOUR_SECONDS
  return { ...ctx, body: { ...body, spec: { ...spec, ...bound, expirationSeconds } } }
}

export const serviceAccountToken: SubresourceHandler = {
  resources: ['serviceaccounts'],
  subresource: 'token',
  pipelines: {
    create: [
      authorize,
      rejectMalformed,
      decodeBodyAs(AS_REQUEST),
      checkNamespaceActive,
      find,
      defaultExpiration,
      trackBodyFields(AS_REQUEST, ZERO_SPEC),
      admitNodeRequest,
      completeRequest,
      admitMutating,
      issue,
    ],
  },
}

const reviewToken: Stage = (ctx, _server, env) => {
  const { spec = {}, metadata = {} } = bodyOf<{
    metadata?: Draft
    spec?: { token?: string; audiences?: readonly string[] }
  }>(ctx)
  if (!spec.token) return badRequest('token is required for TokenReview in authentication')
  const result = authenticateToken(ctx.store, spec.token, env, spec.audiences?.slice())
  const status =
    typeof result === 'string'
      ? { user: {}, error: result }
      : { authenticated: true, user: userInfo(result.user), audiences: result.audiences }
  const body = { kind: 'TokenReview', apiVersion: 'authentication.k8s.io/v1', metadata, spec, status }
  return { ...ctx, response: { code: 201, body } }
}

export const tokenReview: SubresourceHandler = {
  resources: ['tokenreviews.authentication.k8s.io'],
  pipelines: {
    create: [authorize, rejectMalformed, decodeBodyAs(AS_REVIEW), trackBodyFields(AS_REVIEW), reviewToken],
  },
}
