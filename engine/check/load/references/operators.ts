/** Whether something in the input that kubefold does not model may create objects that the input lacks. */

import { containersOf } from '../../../api/pod-template.ts'
import type { RoleObject } from '../../../apiserver/rbac.ts'
import { CONFIGURATION_RESOURCES } from '../../knowledge/configuration-resources.ts'
import { groupOf, kindOf, nameOf, titleOf } from '../../model/objects/identity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import { isCustomResource } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { customWorkloadKindOf } from '../files/custom-workload-kinds.ts'
import { isKnownProducer } from './generated-objects.ts'

/** The operator of a custom resource may create anything, unless the resource is known to be only configuration or a workload. */
export function mayCreate(manifest: Manifest, resource: string): boolean {
  if (!isCustomResource(manifest)) return false
  if (customWorkloadKindOf(manifest.object)) return resource !== 'configmaps' && resource !== 'secrets'
  const kind = String(manifest.object.kind)
  const group = groupOf(manifest)
  const rows = CONFIGURATION_RESOURCES.filter(({ kinds, groups }) => kinds?.includes(kind) || groups?.includes(group))
  // An unknown resource has no rows, so the result is true.
  return rows.every(({ createsSecrets }) => createsSecrets && resource === 'secrets')
}

/** The resources through which a controller creates Pods. */
const POD_OWNERS = ['pods', 'deployments', 'statefulsets', 'daemonsets', 'jobs']

function allowsCreating({ rules }: RoleObject, resource: string): boolean {
  const meant = [...(resource === 'pods' ? POD_OWNERS : [resource]), '*']
  // Leader election by label, as Vault and Patroni do it, makes a Pod match a selector that its template does not.
  const allowing = resource === 'pods' ? ['create', 'patch', 'update', '*'] : ['create', '*']
  return (rules ?? []).some(
    ({ verbs, resources }) =>
      verbs?.some((verb) => allowing.includes(verb)) && resources?.some((one) => meant.includes(one)),
  )
}

/**
 * Names what may create objects of a resource: the operator of a custom resource, or a workload of the input that has a
 * role which allows it. Undefined if there is no such thing.
 */
export function possibleCreator(inventory: ManifestIndex, resource: string): string | undefined {
  const custom = inventory.manifests.find((manifest) => mayCreate(manifest, resource))
  return custom ? `the operator of ${titleOf(custom)}` : permittedWorkload(inventory, resource)
}

/** Names a workload whose role lets it create any object of the resource. */
export function permittedWorkload(inventory: ManifestIndex, resource: string): string | undefined {
  const roles = [...inventory.all<RoleObject>('Role'), ...inventory.all<RoleObject>('ClusterRole')]
  const role = roles.find(({ object }) => allowsCreating(object, resource))
  return role && inventory.workloads.length > 0 ? `a workload with ${titleOf(role.manifest)}` : undefined
}

/**
 * Names a workload whose role may create objects of the resource, and that also lists this one in `resourceNames`. RBAC cannot limit
 * `create` to a name, so a program that creates its own Secret gets such a pair of rules.
 */
export function creatorByName(
  inventory: ManifestIndex,
  resource: string,
  { namespace, name }: { readonly namespace: string; readonly name: string },
): string | undefined {
  if (inventory.workloads.length === 0) return undefined
  const inNamespace = inventory.all<RoleObject>('Role').filter((role) => role.namespace === namespace)
  const namesObject = ({ rules }: RoleObject): boolean =>
    (rules ?? []).some(({ resources, resourceNames }) => resources?.includes(resource) && resourceNames?.includes(name))
  const role = [...inNamespace, ...inventory.all<RoleObject>('ClusterRole')].find(
    ({ object }) => allowsCreating(object, resource) && namesObject(object),
  )
  return role && `a workload with ${titleOf(role.manifest)}`
}

const hasWords = (name: string, words: string): boolean =>
  `-${name}-`.replaceAll('.', '-').includes(`-${words}-`.replaceAll('.', '-'))

const GITOPS_GROUP_OR_KIND = /\.fluxcd\.io$|^argoproj\.io Application/
const KIND_WITHOUT_CHILD_OBJECTS =
  /(?:Policy|Schedule|Backup|Restore|Snapshot|Dashboard|ReplicationSource|ReplicationDestination)$/

/**
 * Whether the operator of this custom resource may create an object named `requested`. It guesses from the name, kind and text: the
 * operator of a custom resource "db" may create a Service "db-primary".
 */
export function mayCreateNamed(manifest: Manifest, resource: string, requested: string): boolean {
  const group = groupOf(manifest)
  const kind = kindOf(manifest)
  const name = nameOf(manifest) ?? ''
  if (
    GITOPS_GROUP_OR_KIND.test(group) ||
    GITOPS_GROUP_OR_KIND.test(`${group} ${kind}`) ||
    KIND_WITHOUT_CHILD_OBJECTS.test(kind)
  )
    return false
  // What a known operator creates is listed by `generatedObjects`, so there is no need to guess.
  if (requested === '' || !mayCreate(manifest, resource) || isKnownProducer(manifest)) return false
  const isRelated =
    (name !== '' && requested.startsWith(name)) ||
    hasWords(requested, name) ||
    hasWords(name, requested) ||
    requested.startsWith(kind.toLowerCase())
  return isRelated || JSON.stringify(manifest.object).includes(`"${requested}"`)
}

/** Objects that are looked for. `names` has the name of one object, or the label values of Pods. */
export interface SoughtObject {
  readonly resource: string
  readonly namespace: string
  readonly names: readonly string[]
}

/** Names the operator of a custom resource that has to do with the object, by its name or its text. */
export function relatedOperator(
  customResources: readonly Manifest[],
  { resource, names }: SoughtObject,
): string | undefined {
  const custom = customResources.find((one) => names.some((name) => mayCreateNamed(one, resource, name)))
  return custom && `the operator of ${titleOf(custom)}`
}

/**
 * Whether the input shows what may create an object that the files used to define. A role that allows it is not enough, because the
 * program did not create the object so far: a container must also be given its name.
 */
export function mayTakeOver(inventory: ManifestIndex, sought: SoughtObject): boolean {
  const isGivenName = (workload: Workload): boolean =>
    containersOf(workload).some(({ container: { command, args, env = [] } }) =>
      sought.names.some((name) => containsName([command, args, env.map(({ value }) => value)], name)),
    )
  if (relatedOperator(inventory.manifests, sought)) return true
  // The label of a Pod is often the name of its Service too, which its clients are given.
  return (
    sought.resource !== 'pods' &&
    permittedWorkload(inventory, sought.resource) !== undefined &&
    inventory.workloads.some(isGivenName)
  )
}

/** Whether a text in the value has the name as a whole word, as an argument or a field of a custom resource may. */
export function containsName(value: unknown, name: string): boolean {
  if (typeof value === 'string') return value.includes(name) && value.split(/[^\w.-]+/).includes(name)
  return typeof value === 'object' && value !== null && Object.values(value).some((child) => containsName(child, name))
}
