/**
 * Finds out whether a step with `refused` was refused for the wrong reason, and so has tested nothing. That happens in
 * two ways.
 *
 * The step may have a misspelt name. RBAC refuses `kubectl get secrets --as=alcie` just as it should refuse `alice`,
 * whatever `alice` may do.
 *
 * Or kubectl may give up early. `kubectl scale` first reads its object, so if only that read is forbidden, the refusal
 * does not show that the user cannot scale.
 *
 * Parses text from: the API server.
 */
import type { ValidatingAdmissionPolicy } from '../../../api/types.generated.ts'
import { SERVICE_ACCOUNT } from '../../../apiserver/implicit-groups.ts'
import { policyOf } from '../../../cluster/rbac-policy.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import {
  type AccessQuery,
  accessOf,
  bindingsIn,
  isAccessMistake,
  isAuthorized,
  qualifiedResource,
} from '../../../conditions/functions/access.ts'
import { grantedVariantsOf } from '../../../conditions/functions/banned-access.ts'
import { misspeltAs } from '../../../conditions/name-reference.ts'
import { listObjects } from '../../../etcd/store.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import type { UnrelatedRefusal } from '../../findings/checks/step-cause.ts'
import { isRefusal, parsedRequest } from './refusal.ts'
import type { ClientCall, ScriptLog } from './script-log.ts'

const namesOf = (world: World, resource: string, namespace?: string): readonly string[] =>
  listObjects(storeOf(world), resource, namespace).map(({ metadata }) => metadata.name)

/** The requests of a command with `--as` that RBAC does not allow. */
export function deniedAccessOf({ requests }: ClientCall, world: World): readonly AccessQuery[] {
  return requests
    .filter(isRefusal)
    .map(parsedRequest)
    .flatMap(({ verb, resource, group, namespace, name, impersonated }) => {
      // Put the API group after the resource: `deployments/scale` becomes `deployments.apps/scale`.
      const target = group ? resource.replace(/^[^/]+/, `$&.${group}`) : resource
      const access = accessOf([`user:${impersonated}`, verb, target, new Map(Object.entries({ namespace, name }))])
      return isAccessMistake(access) || isAuthorized(world, access) ? [] : access
    })
}

/**
 * Names a ValidatingAdmissionPolicy that has refused a request, but matches only CREATE, so that an update could get
 * around it.
 */
export function createOnlyPolicyIn({ calls }: ScriptLog, world: World): string | undefined {
  const errors = calls.flatMap(({ requests }) => requests.filter(isRefusal)).map(({ error }) => error)
  const policies = listObjects(
    storeOf(world),
    'validatingadmissionpolicies.admissionregistration.k8s.io',
  ) as readonly ValidatingAdmissionPolicy[]
  return policies
    .filter(({ spec }) =>
      spec?.matchConstraints?.resourceRules?.every(({ operations }) => operations?.join() === 'CREATE'),
    )
    .map(({ metadata }) => metadata.name)
    .find((name) => errors.some((error) => error.includes(`ValidatingAdmissionPolicy '${name}'`)))
}

const flagValues = (argv: readonly string[], flag: string): readonly string[] =>
  argv.flatMap((word, index) => {
    if (word.startsWith(`${flag}=`)) return word.slice(flag.length + 1)
    return argv[index - 1] === flag ? word : []
  })

/**
 * Finds a mistake in `--as` or `--as-group`. A ServiceAccount must exist. A user or a group that no binding names may
 * stand for any stranger, so it is a mistake only if it resembles a subject that a binding does name.
 */
function unknownSubjectOf({ argv, requests }: ClientCall, world: World): UnrelatedRefusal | undefined {
  const user = requests.find(({ impersonated }) => impersonated)?.impersonated
  if (user === undefined) return undefined
  const [, namespace, account] = SERVICE_ACCOUNT.exec(user) ?? []
  if (account && namesOf(world, 'serviceaccounts', namespace).includes(account)) return undefined
  if (/^(system:)?serviceaccounts?:/.test(user))
    return { type: 'unknown-account', account: account ? `${namespace}/${account}` : user }
  const subjects = bindingsIn(policyOf(world)).flatMap(({ subjects = [] }) => subjects)
  const boundNames = (kind: string): readonly string[] =>
    subjects.flatMap((subject) => (subject.kind === kind ? subject.name : []))
  const groups = flagValues(argv, '--as-group')
  for (const name of groups) {
    const suggestion = misspeltAs(name, boundNames('Group'))
    if (suggestion) return { type: 'unknown-name', kind: 'group', name, suggestion }
  }
  if (boundNames('User').includes(user) || groups.length > 0) return undefined
  // The user may have written `--as=deployer` for the ServiceAccount of that name, which needs its full name.
  const namesake = subjects.find(({ kind, name }) => kind === 'ServiceAccount' && name === user)
  const suggestion = namesake
    ? `system:serviceaccount:${namesake.namespace}:${user}`
    : misspeltAs(user, boundNames('User'))
  return suggestion ? { type: 'unknown-name', kind: 'user', name: user, suggestion } : undefined
}

/**
 * Finds a misspelt namespace or object name. It counts only if the request could have been allowed with the right one.
 */
function unknownTargetOf(access: AccessQuery, { argv }: ClientCall, world: World): UnrelatedRefusal | undefined {
  const { namespace = '', name = '' } = access
  const namespaces = namesOf(world, 'namespaces')
  if (namespace && !namespaces.includes(namespace)) {
    const mayBeAllowed =
      flagValues(argv, '--as-group').length > 0 || grantedVariantsOf(world, { ...access, namespace: '*' }).length > 0
    const suggestion =
      closestName(namespace, namespaces) ?? namespaces.find((other) => other.split('-').includes(namespace))
    return mayBeAllowed && suggestion
      ? { type: 'unknown-name', kind: 'namespace', name: namespace, suggestion }
      : undefined
  }
  const suggestion = misspeltAs(name, namesOf(world, qualifiedResource(access), namespace || undefined))
  return suggestion && isAuthorized(world, { ...access, name: suggestion })
    ? { type: 'unknown-name', kind: 'object', name, suggestion }
    : undefined
}

/** Some kubectl commands first read their object. Each row lists such commands, and the request that they send next. */
const REQUESTS_AFTER_READ: readonly (readonly [commands: string, request: Partial<AccessQuery>])[] = [
  ['apply annotate label patch set restart undo pause cordon drain taint', { verb: 'patch' }],
  ['replace', { verb: 'update' }],
  ['delete', { verb: 'delete' }],
  ['scale', { verb: 'patch', subresource: 'scale' }],
  ['exec cp', { verb: 'create', group: '', resource: 'pods', subresource: 'exec' }],
  ['port-forward', { verb: 'create', group: '', resource: 'pods', subresource: 'portforward' }],
  ['logs', { verb: 'get', group: '', resource: 'pods', subresource: 'log' }],
]

/**
 * Finds a command that stopped at a refused read, although RBAC would have allowed the request that it was about to
 * send.
 */
function unsentRequestOf(read: AccessQuery, { argv }: ClientCall, world: World): UnrelatedRefusal | undefined {
  if (!['get', 'list'].includes(read.verb) || argv.includes('get')) return undefined
  const creates =
    argv.includes('apply') && !namesOf(world, qualifiedResource(read), read.namespace || undefined).includes(read.name!)
  const allowed = REQUESTS_AFTER_READ.filter(([commands]) =>
    commands.split(' ').some((command) => argv.includes(command)),
  )
    .map(([, request]) => ({ ...read, ...request, ...(creates && { verb: 'create' }) }))
    .find((request) => isAuthorized(world, request))
  return (
    allowed && {
      type: 'only-read-refused',
      verb: allowed.verb,
      resource: [allowed.resource, allowed.subresource].filter(Boolean).join('/'),
    }
  )
}

/**
 * Returns the first sign that a command of the step was refused for the wrong reason: a misspelt user, group, namespace
 * or object, or a refused read before an allowed request. Undefined if there is none.
 */
export const unrelatedRefusalIn = ({ calls }: ScriptLog, world: World): UnrelatedRefusal | undefined =>
  calls.flatMap(
    (call) =>
      unknownSubjectOf(call, world) ??
      deniedAccessOf(call, world).flatMap(
        (access) => unknownTargetOf(access, call, world) ?? unsentRequestOf(access, call, world) ?? [],
      ),
  )[0]
