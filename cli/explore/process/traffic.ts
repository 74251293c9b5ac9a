/** Records the requests of the process and the changes in the cluster during a run. */
import type { KubeObject } from '../../../engine/api/object.ts'
import type { Pod } from '../../../engine/api/types.generated.ts'
import { ownerDenial } from '../../../engine/apiserver/admission/owner-references.ts'
import { isAllowed } from '../../../engine/apiserver/authorizer.ts'
import { groupsOf } from '../../../engine/apiserver/implicit-groups.ts'
import type { Attributes } from '../../../engine/apiserver/rbac.ts'
import { storedName } from '../../../engine/apiserver/resources.ts'
import { getObject, listObjects, objectChangesSince, type Store } from '../../../engine/etcd/store.ts'
import { changedFields } from '../../../engine/library/explore/end-state.ts'
import { isGenerated } from '../../../engine/library/explore/normalize.ts'
import { isRemoval, PERIODIC } from '../../../engine/library/explore/writes.ts'
import type { ClientRequest, RequestOutcome } from '../../serve/client-faults/types.ts'
import { isLock, LEASES } from './leader-election.ts'
import { missesEvents, noteConditions } from './missed-conditions.ts'
import { noteContainerStarts } from './old-configuration.ts'
import { noteWatch } from './relist.ts'
import { type ActiveRun, addProblem, currentStep, lastFiredPoint, note, type ProcessWrite } from './run-state.ts'

const storeOf = ({ session }: ActiveRun): Store => session.server.live.now().server.store

const keyOf = ({ namespace, name = '' }: Pick<ClientRequest, 'namespace' | 'name'>): string =>
  namespace ? `${namespace}/${name}` : name

const objectOf = (run: ActiveRun, request: ClientRequest): KubeObject | undefined =>
  getObject(storeOf(run), storedName(request.resource), keyOf(request))

const resourceOf = ({ resource, subresource }: ClientRequest): string =>
  subresource ? `${resource}/${subresource}` : resource

/** Call it before the write, which may delete the object. */
export function nameOfWrite(run: ActiveRun, request: ClientRequest): ProcessWrite['name'] {
  const { metadata } = objectOf(run, request) ?? {}
  const prefix = metadata && isGenerated(metadata) ? metadata.generateName : !request.name && request.generateName
  // The API server keeps at most 58 characters of `generateName`. `*` stands for the random suffix.
  const name = prefix ? `${prefix.slice(0, 58)}*` : (request.name ?? '*')
  return { verb: request.verb, resource: resourceOf(request), object: keyOf({ ...request, name }) }
}

/** Events and leader election, which go on for as long as the process runs. */
export function isRoutine(run: ActiveRun, request: ClientRequest): boolean {
  const object = objectOf(run, request)
  return PERIODIC.includes(request.resource) || (object !== undefined && isLock(object))
}

/**
 * Explains a 403 from OwnerReferencesPermissionEnforcement, whose own message names neither the owner nor the missing
 * rule.
 */
function checkOwnerPermission(run: ActiveRun, request: ClientRequest, write: Attributes): void {
  const { world, serviceAccount } = run.prepared
  const owners = request.owners ?? (request.verb === 'update' && !request.subresource ? [] : undefined)
  if (!owners || !world.server.admissionPlugins?.OwnerReferencesPermissionEnforcement) return
  const old = request.verb === 'create' ? undefined : objectOf(run, request)
  const missing = ownerDenial(storeOf(run), write, owners, old?.metadata)?.missing
  if (!missing) return
  const resource = [missing.resource, missing.subresource].filter(Boolean).join('/')
  const field = missing.verb === 'delete' ? 'ownerReferences' : 'blockOwnerDeletion'
  const text =
    `ServiceAccount ${keyOf(serviceAccount)} may not set ${field} on ${request.resource} ${nameOfWrite(run, request).object} ` +
    '(403 Forbidden, from OwnerReferencesPermissionEnforcement). Add this rule to its Role or ClusterRole: ' +
    `{apiGroups: ["${missing.group}"], resources: [${resource}], verbs: [${missing.verb}]}`
  addProblem(run, text, `Forbidden ${missing.verb} ${resource}`)
}

/** Admission also answers with 403, so the authorizer is asked. A process may impersonate a user in order to be limited to its rights. */
function checkPermission(run: ActiveRun, request: ClientRequest): void {
  if (request.impersonates) {
    run.notes.add(
      `The process was forbidden to ${request.verb} ${resourceOf(request)} as the user ${request.impersonates}.`,
    )
    return
  }
  const { namespace, name } = run.prepared.serviceAccount
  const groups = groupsOf({ name: request.user, groups: [] })
  const [resource = '', ...group] = request.resource.split('.')
  const attributes = {
    subresource: '',
    namespace: '',
    name: '',
    ...request,
    user: { name: request.user, groups },
    resource,
    group: group.join('.'),
  }
  if (isAllowed(storeOf(run), attributes)) {
    checkOwnerPermission(run, request, attributes)
    return
  }
  const scope = request.namespace ? `in namespace ${request.namespace}` : 'at the cluster scope'
  const text = `ServiceAccount ${namespace}/${name} may not ${request.verb} ${resourceOf(request)} ${scope} (403 Forbidden). Add the rule to its Role or ClusterRole.`
  addProblem(run, text, `Forbidden ${request.verb} ${resourceOf(request)}`)
}

/** What is noted before a write, which may change or delete the object. */
interface Begun {
  readonly name: ProcessWrite['name']
  readonly before: KubeObject | undefined
}

function recordWrite(run: ActiveRun, request: ClientRequest, outcome: RequestOutcome, { name, before }: Begun): void {
  const { verb, subresource, canConflict } = request
  const resource = storedName(request.resource)
  const key = outcome.key ?? keyOf(request)
  const after = objectOf(run, request)
  if (isRoutine(run, request)) {
    const wroteLock = outcome.hasEffect && (resource === LEASES || !PERIODIC.includes(resource))
    if (wroteLock) run.locks.set(`${resource} ${key}`, [resource, key])
    return
  }
  const error = outcome.code >= 400 ? `: ${outcome.code}` : ''
  const text = `${verb} ${name.resource} ${outcome.key ?? name.object}${error}`
  if (outcome.hasEffect || error) note(run, 'controller', text)
  if (!outcome.hasEffect) return
  const fields = before && after && changedFields(before, after)
  const actor = run.prepared.serviceAccount.name
  const write = { at: performance.now(), actor, verb, resource, key, subresource, hasEffect: true, fields }
  const step = currentStep(run)
  step.writes.push({ ...write, name, canConflict })
  if (after) noteConditions(step, resource, after)
  if (isRemoval(write) && !before?.metadata.deletionTimestamp) step.deletions = [...step.deletions, [resource, key]]
}

export function observeRequests(run: ActiveRun): void {
  const begun = new WeakMap<ClientRequest, Begun>()
  run.session.server.clients.onRequest((event) => {
    const { request } = event
    if (request.user !== run.session.user) return
    run.process.firstRequestAt ??= performance.now()
    if (!isRoutine(run, request)) run.lastActivity = performance.now()
    if (event.phase === 'begin') {
      if (request.isWrite) begun.set(request, { name: nameOfWrite(run, request), before: objectOf(run, request) })
      return
    }
    if (event.code === 403) checkPermission(run, request)
    if (request.verb === 'watch' && event.code === 200) noteWatch(run, request.resource)
    if (request.isWrite) recordWrite(run, request, event, begun.get(request)!)
  })
}

export function observeChanges(run: ActiveRun): void {
  const { live } = run.session.server
  let { revision } = storeOf(run)
  for (const pod of listObjects(storeOf(run), 'pods')) noteContainerStarts(currentStep(run), pod, storeOf(run))
  live.listen(() => {
    const world = live.now()
    const step = currentStep(run)
    for (const { resource, before, after } of objectChangesSince(world.server.store, revision) ?? []) {
      if (isLock((after ?? before)!)) continue
      if (resource === 'pods' && after) noteContainerStarts(step, after as Pod, world.server.store)
      step.changed.add(resource)
      step.hasMissedEvents ||= lastFiredPoint(run) !== undefined && missesEvents(run)
      step.afterFirstWrite ??= world
      run.lastActivity = performance.now()
    }
    revision = world.server.store.revision
  })
}
