/**
 * User impersonation through the Impersonate-* headers, including constrained impersonation.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation
 * Left out: the associated-node mode; constrained impersonation on non-resource paths.
 */
import { isStatus, type Status } from '../../api/status.ts'
import { goQuote } from '../../std/go-text.ts'
import { groupsOf, SERVICE_ACCOUNT } from '../groups-of-name.ts'
import { isAllowed } from '../permission.ts'
import { type Attributes, grantsFor } from '../rbac.ts'
import { badRequest } from '../refusals.ts'
import type { User } from '../request.ts'
import type { ApiServer } from '../server.ts'
import { refusal } from '../stages/judge.ts'
import type { HttpRequest } from './message.ts'
import { unescaped } from './url.ts'

const AUTHENTICATION = 'authentication.k8s.io'
const EXTRA_PREFIX = 'impersonate-extra-'

interface Wanted {
  readonly name: string
  readonly uid: string
  readonly groups: readonly string[]
  readonly extra: Readonly<Record<string, readonly string[]>>
}

const listOf = (value: string | readonly string[] | undefined): readonly string[] =>
  value === undefined ? [] : typeof value === 'string' ? [value] : value

function wantedBy({ headers }: HttpRequest): Wanted | undefined {
  const extras = Object.entries(headers).filter(([name]) => name.startsWith(EXTRA_PREFIX))
  const wanted = {
    name: listOf(headers['impersonate-user'])[0] ?? '',
    uid: listOf(headers['impersonate-uid'])[0] ?? '',
    groups: listOf(headers['impersonate-group']),
    extra: Object.fromEntries(
      extras.map(([name, values]) => [unescaped(name.slice(EXTRA_PREFIX.length)) ?? name, listOf(values)]),
    ),
  }
  const isAsked = wanted.name !== '' || wanted.uid !== '' || wanted.groups.length > 0 || extras.length > 0
  return isAsked ? wanted : undefined
}

const goList = (values: readonly string[]): string =>
  values.length === 0 ? '[]string(nil)' : `[]string{${values.map(goQuote).join(', ')}}`

function goExtra(extra: Wanted['extra']): string {
  const entries = Object.entries(extra).map(([key, values]) => `${goQuote(key)}:${goList(values)}`)
  return entries.length === 0 ? 'map[string][]string(nil)' : `map[string][]string{${entries.join(', ')}}`
}

const nameless = ({ uid, groups, extra }: Wanted): Status =>
  badRequest(
    `requested &user.DefaultInfo{Name:"", UID:${goQuote(uid)}, Groups:${goList(groups)}, Extra:${goExtra(extra)}} ` +
      'without impersonating a user name',
  )

type Question = Pick<Attributes, 'group' | 'resource' | 'subresource' | 'namespace' | 'name'>

const about = (resource: string, name: string, more: Partial<Question> = {}): Question => ({
  group: '',
  resource,
  subresource: '',
  namespace: '',
  name,
  ...more,
})

/** Each impersonated attribute is authorized separately. */
function questions({ name, uid, groups, extra }: Wanted): readonly Question[] {
  const [, namespace, account] = SERVICE_ACCOUNT.exec(name) ?? []
  return [
    account && namespace ? about('serviceaccounts', account, { namespace }) : about('users', name),
    ...groups.map((group) => about('groups', group)),
    ...Object.entries(extra).flatMap(([key, values]) =>
      values.map((value) => about('userextras', value, { group: AUTHENTICATION, subresource: key })),
    ),
    ...(uid ? [about('uids', uid, { group: AUTHENTICATION })] : []),
  ]
}

const becoming = (wanted: Wanted): User => ({
  name: wanted.name,
  ...(wanted.uid && { uid: wanted.uid }),
  groups: groupsOf(wanted),
  ...(Object.keys(wanted.extra).length > 0 && { extra: wanted.extra }),
})

/** The constrained impersonation mode. Nodes and ServiceAccounts cannot be combined with a uid, groups or extras. */
function modeFor({ name, uid, groups, extra }: Wanted): string | undefined {
  const isBare = uid === '' && groups.length === 0 && Object.keys(extra).length === 0
  if (name.startsWith('system:node:')) return isBare ? 'arbitrary-node' : undefined
  if (SERVICE_ACCOUNT.test(name)) return isBare ? 'serviceaccount' : undefined
  return 'user-info'
}

function objection(server: ApiServer, asked: readonly Attributes[]): Status | undefined {
  const wrong = asked.find((one) => !isAllowed(server.store, one))
  return wrong && refusal(wrong)
}

/** Constrained impersonation needs permission for both the request and the identity. */
function narrowObjection(server: ApiServer, user: User, wanted: Wanted, request: Attributes): Status | undefined {
  const mode = modeFor(wanted)!
  const whom = questions(wanted).map((question) => ({ ...question, group: AUTHENTICATION }))
  const node = mode === 'arbitrary-node' ? [about('nodes', wanted.name.slice(12), { group: AUTHENTICATION })] : whom
  return objection(server, [
    { ...request, verb: `impersonate-on:${mode}:${request.verb}` },
    ...node.map((question) => ({ user, verb: `impersonate:${mode}`, ...question })),
  ])
}

/** Upstream tries the last successful mode first, so users with the legacy `impersonate` verb get the legacy error. */
const hasActed = (server: ApiServer, user: User): boolean =>
  grantsFor(server.store, user, '').some(({ rules }) => rules.some(({ verbs }) => verbs?.includes('impersonate')))

/** Returns the effective user, or an error if impersonation is denied. */
export function impersonated(
  server: ApiServer,
  http: HttpRequest,
  user: User | Status,
  requestBy: (user: User) => Attributes | undefined,
): User | Status {
  const wanted = wantedBy(http)
  if (!wanted || isStatus(user)) return user
  if (!wanted.name) return nameless(wanted)
  const refused = objection(
    server,
    questions(wanted).map((question) => ({ user, verb: 'impersonate', ...question })),
  )
  const request = requestBy(user)
  if (!refused) return becoming(wanted)
  if (!request || !modeFor(wanted)) return refused
  const narrow = narrowObjection(server, user, wanted, request)
  if (!narrow) return becoming(wanted)
  return hasActed(server, user) ? refused : narrow
}
