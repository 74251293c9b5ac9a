/**
 * What a change can cost without causing a fault: data that is lost, and access that was not needed.
 *
 * Data means bound claims, volumes, database tables, Redis keys without an expiry, and the files in an emptyDir outside directories
 * such as `/tmp`. NetworkPolicies may treat only the denied connection differently, and for a denied DNS lookup also the lookups
 * of other Pods. A change that corrects a typing error in a policy or a role may allow all that the corrected text says.
 */

import { keyFor } from '../../api/object.ts'
import {
  type BindingObject,
  CLUSTER_ROLE_BINDINGS,
  type PolicyRule,
  ROLE_BINDINGS,
  type RoleObject,
  roleOf,
} from '../../apiserver/rbac.ts'
import { policyOf } from '../../cluster/rbac-policy.ts'
import { allPods, storeOf, type World } from '../../cluster/world.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import { noFiles } from '../../images/file-tree.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { jsonEquals } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import { getSorted, sortedKeys } from '../../std/sorted.ts'
import { type Program, programOf, runningPrograms } from '../applications/program.ts'
import { redisStateOf, sqlStateOf } from '../applications/servers.ts'
import { closedPortGap, standInGap } from '../gaps/programs.ts'
import type { Chain } from '../model/chain.ts'
import { topWorkloadOf, workloadReference } from '../model/pod-owner.ts'
import { listeningPorts } from '../requests/pods.ts'
import { denialsIn } from '../requests/policies/side-effects.ts'
import { podContainersOf } from '../workloads/pods/pod-container.ts'
import { isSameObject } from './commands.ts'
import { deniedRequestIn } from './denied-request.ts'
import { misspeltRuleIn } from './misspelt-rule.ts'
import type { Proposal } from './proposal.ts'

/** The claims that have a volume, the volumes, and the tables of each workload that is a database. */
function dataIn(world: World): readonly string[] {
  const store = storeOf(world)
  const claims = listObjects(store, 'persistentvolumeclaims').filter(({ status }) => status?.phase === 'Bound')
  const tables = allPods(world).flatMap((pod) => {
    const { kind, metadata } = topWorkloadOf(world, pod)
    return runningPrograms(world, pod)
      .flatMap((program) => Object.entries(sqlStateOf(program)?.databases ?? {}))
      .flatMap(([database, content]) => Object.keys(content ?? {}).map((table) => `${database}.${table}`))
      .map((table) => `${kind}/${metadata.namespace}/${metadata.name}/${table}`)
  })
  const volumes = [...claims, ...listObjects(store, 'persistentvolumes')]
  return [...volumes.map(({ metadata }) => metadata.uid), ...tables]
}

/** By convention, what is in such a directory need not outlive its Pod. */
export const isTemporaryDirectory = (path: string): boolean => /\/(?:tmp|temp|cache|run|logs?)(?:\/|$)/.test(path)

/** The files in the emptyDir volumes that the container mounts, apart from temporary ones. */
function emptyDirFilesOf({ pod, container, record }: Program): readonly string[] {
  const isEmptyDir = (name: string): boolean =>
    (pod.spec.volumes ?? []).some((one) => one.name === name && one.emptyDir)
  return (container.volumeMounts ?? [])
    .filter(({ name, mountPath }) => isEmptyDir(name) && !isTemporaryDirectory(mountPath))
    .flatMap(({ name }) => {
      const files = getOwn(record.volumes, name) ?? noFiles
      return sortedKeys(files).flatMap((path) => (getSorted(files, path)?.text ? `file/${name}${path}` : []))
    })
}

function lastingKeysOf(program: Program): readonly string[] {
  const { values = {}, expiries } = redisStateOf(program) ?? {}
  return Object.keys(values).flatMap((key) => (getOwn(expiries, key) === undefined ? `key/${key}` : []))
}

/** What each container holds, by its workload. `run` tells a container from its successor. */
function heldIn(world: World): readonly { readonly run: string; readonly items: readonly string[] }[] {
  return allPods(world).flatMap((pod) => {
    const { kind, metadata } = topWorkloadOf(world, pod)
    const programs = pod.spec.containers.flatMap(({ name }) => programOf(world, pod, name) ?? [])
    const ofWorkload = (item: string): string => `${kind}/${metadata.namespace}/${metadata.name}/${item}`
    return programs.flatMap((program) => [
      { run: pod.metadata.uid, items: emptyDirFilesOf(program).map(ofWorkload) },
      { run: `${pod.metadata.uid}/${program.instance.id}`, items: lastingKeysOf(program).map(ofWorkload) },
    ])
  })
}

/** A program that keeps running may remove its own files and keys, so they count only if their holder has gone. */
export function losesData(before: World, after: World): boolean {
  const held = heldIn(after)
  const runs = new Set(held.map(({ run }) => run))
  const kept = new Set([...dataIn(after), ...held.flatMap(({ items }) => items)])
  const ofEnded = heldIn(before).flatMap(({ run, items }) => (runs.has(run) ? [] : items))
  return [...dataIn(before), ...ofEnded].some((item) => !kept.has(item))
}

const PRIVILEGE_FIELDS: readonly unknown[] = ['securityContext', 'hostNetwork', 'hostPID', 'hostIPC']

/** The image of a stand-in in a workload whose user or privileges the proposal changes. A stand-in runs with any. */
export function standInWithOtherPrivileges(world: World, proposal: Proposal): string | undefined {
  const targets = proposal.flatMap((step) =>
    step.type === 'set' && step.path.some((name) => PRIVILEGE_FIELDS.includes(name)) ? step.target : [],
  )
  return allPods(world)
    .filter((pod) => targets.some((target) => isSameObject(target, workloadReference(topWorkloadOf(world, pod)))))
    .flatMap((pod) => podContainersOf(world, pod))
    .find((subject) => standInGap(subject))?.container.image
}

/** A rule for a port on which a ready Pod does not listen helps no request. A Service may have selected that Pod by mistake. */
export const opensUnusedPort = (world: World, chain: Chain): boolean =>
  denialsIn([chain]).some(({ server, to, port }) => {
    const pod = server && getObject(storeOf(world), 'pods', keyFor(server.namespace, to))
    const number = Number.parseInt(port, 10)
    if (!pod || !isPodReady(pod) || !port.endsWith('/TCP') || closedPortGap(world, pod, number)) return false
    return !listeningPorts(world, pod).includes(number)
  })

interface Permission {
  readonly user: string
  readonly namespace: string
  readonly rule: PolicyRule
}

function permissionsIn(world: World): readonly Permission[] {
  const store = policyOf(world)
  const bindings: readonly RoleObject[] = [ROLE_BINDINGS, CLUSTER_ROLE_BINDINGS].flatMap((resource) =>
    listObjects(store, resource),
  )
  return (bindings as readonly BindingObject[]).flatMap((binding) => {
    const { namespace = '' } = binding.metadata
    const users = (binding.subjects ?? []).map(({ kind, name, namespace: own }) =>
      kind === 'ServiceAccount' ? `system:serviceaccount:${own || namespace}:${name}` : name,
    )
    return (roleOf(store, binding)?.rules ?? []).flatMap((rule) => users.map((user) => ({ user, namespace, rule })))
  })
}

/** Such a rule lets its holder do more than any one request needs. */
export const isSweeping = ({ verbs = [], resources = [], apiGroups = [] }: PolicyRule): boolean =>
  [...verbs, ...resources, ...apiGroups].includes('*') ||
  verbs.some((verb) => ['bind', 'escalate', 'impersonate'].includes(verb))

/**
 * Only the user whose request was denied may gain permissions, and only in the namespace of that request. A rule whose typing error
 * is corrected applies to all users who had it.
 */
export function widensAccess(before: World, after: World, chain: Chain): boolean {
  const request = deniedRequestIn(chain)
  const held = new Set(permissionsIn(before).map((permission) => JSON.stringify(permission)))
  const misspelt = misspeltRuleIn(before, chain)
  const isNeeded = ({ user, namespace, rule }: Permission): boolean =>
    (user === request?.user && namespace === request.namespace && !isSweeping(rule)) ||
    (jsonEquals(rule, misspelt?.corrected) && held.has(JSON.stringify({ user, namespace, rule: misspelt?.written })))
  return permissionsIn(after).some((permission) => !held.has(JSON.stringify(permission)) && !isNeeded(permission))
}
