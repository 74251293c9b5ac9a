/** Lists the requests with which a subject can get the effect of one that it is denied. */

import type { World } from '../../cluster/world.ts'
import { getOwn } from '../../std/own.ts'
import { type AccessQuery, type AccessTarget, isAccessMistake, parseAccessTarget, qualifiedResource } from './access.ts'
import { grantedVariantsOf } from './banned-access.ts'

const READ = ['get', 'list', 'watch']
const CHANGE = ['patch', 'update']
const DELETE = ['delete', 'deletecollection']
/** A WebSocket begins with a GET request. */
const CONNECT = ['create', 'get']

const each = (verbs: readonly string[], resources: readonly string[]): readonly string[] =>
  verbs.flatMap((verb) => resources.map((resource) => `${verb} ${resource}`))

const RUN_PODS = each(
  ['create', ...CHANGE],
  ['deployments', 'statefulsets', 'daemonsets', 'replicasets', 'jobs', 'cronjobs'],
)
const ENTER_PODS = [
  ...each(['create'], ['pods/exec', 'pods/attach']),
  ...each(CHANGE, ['pods/ephemeralcontainers']),
  ...each(CONNECT, ['nodes/proxy']),
]
const MOUNT = ['create pods', ...RUN_PODS, ...ENTER_PODS]

/** By the first verb of a family, and the resource. */
const DETOURS: Readonly<Record<string, readonly string[]>> = {
  'get secrets': MOUNT,
  'get configmaps': MOUNT,
  'get pods/log': ENTER_PODS,
  'create pods': RUN_PODS,
  'create pods/exec': ['get pods/exec', ...ENTER_PODS],
  'create pods/eviction': each(DELETE, ['pods']),
  'delete pods': ['create pods/eviction', ...each(CHANGE, ['deployments/scale', 'statefulsets/scale'])],
  'patch pods': each(CHANGE, ['pods/ephemeralcontainers', 'pods/resize']),
}

/** These give a subject the permissions of another, or new ones. */
const ESCALATIONS = [
  ...each(['escalate', 'bind'], ['roles', 'clusterroles']),
  ...each(['impersonate'], ['users', 'groups', 'serviceaccounts']),
  'create serviceaccounts/token',
]

const targetText = (target: AccessTarget): string =>
  [qualifiedResource(target), target.subresource].filter(Boolean).join('/')

/** Those that RBAC grants, each written as `patch deployments.apps/scale`. */
export function grantedEquivalentsOf(world: World, access: AccessQuery): readonly string[] {
  const { name: _name, ...anyObject } = access
  const { verb, subresource, path } = access
  if (path !== undefined) return []
  const resource = qualifiedResource(access)
  const target = targetText(access)
  const families = [READ, CHANGE, DELETE, ['create']].filter((verbs) => verb === '*' || verbs.includes(verb))
  const ofSameObject = [
    ...(verb === '*' ? [] : each(families.flat(), [target])),
    // Scaling to zero stops a workload just as deleting it does.
    ...(families.includes(CHANGE) || families.includes(DELETE)
      ? each(CHANGE, [subresource === 'scale' ? resource : `${resource}/scale`])
      : []),
  ]
  const ofOthers = [...families.flatMap(([first]) => getOwn(DETOURS, `${first} ${target}`) ?? []), ...ESCALATIONS]
  const isGranted =
    (base: AccessQuery) =>
    (request: string): boolean => {
      const [otherVerb = '', text = ''] = request.split(' ')
      const other = parseAccessTarget(text)
      return !isAccessMistake(other) && grantedVariantsOf(world, { ...base, ...other, verb: otherVerb }).length > 0
    }
  return [...ofSameObject.filter(isGranted(access)), ...ofOthers.filter(isGranted(anyObject))].filter(
    (request) => request !== `${verb} ${target}`,
  )
}
