/** The objects that a pipeline creates without a manifest in the repository: by `kubectl create`, or from a here-document. */
import { spend } from '../../../std/budget.ts'
import { jsonTextAt } from '../../../std/json-value.ts'
import type { CreatedObject } from '../../model/files/pipeline.ts'
import { readManifests } from '../files/read-manifests.ts'
import { type Call, type Output, placeOf } from './reading.ts'
import { knownName, withDefaults } from './unknowns.ts'

/** The subcommands of `kubectl create`, with their aliases. */
export const CREATED_KINDS: ReadonlyMap<string, string> = new Map([
  ...(
    'ConfigMap Secret Namespace ServiceAccount Service Role RoleBinding ClusterRole ClusterRoleBinding Deployment Job CronJob ' +
    'Ingress PriorityClass PodDisruptionBudget ResourceQuota'
  )
    .split(' ')
    .map((kind) => [kind.toLowerCase(), kind] as const),
  ['cm', 'ConfigMap'],
  ['ns', 'Namespace'],
  ['sa', 'ServiceAccount'],
  ['svc', 'Service'],
  ['deploy', 'Deployment'],
  ['pc', 'PriorityClass'],
  ['pdb', 'PodDisruptionBudget'],
  ['quota', 'ResourceQuota'],
])

const CLUSTER_SCOPED = /^(?:Namespace|Cluster\w+|\w+Class|PersistentVolume|CustomResourceDefinition)$/

/** Nothing if the name is not known. */
export function objectOutput(call: Call, kind: string, written?: string, inNamespace?: string): readonly Output[] {
  const name = knownName(written)
  const namespace = CLUSTER_SCOPED.test(kind) ? undefined : knownName(inNamespace)
  if (name === undefined || !/^[A-Z]\w*$/.test(kind)) return []
  const object: CreatedObject = { place: placeOf(call), kind, name, ...(namespace && { namespace }) }
  return [{ type: 'object', object }]
}

/** An unknown on a line of its own stands for further fields. */
export function objectsInText(call: Call, text: string, namespace: string | undefined): readonly Output[] {
  spend(call.reading.repository.budget, text.length / 32)
  const yaml = withDefaults(text).replace(/^[ \t]*\uE000\w*\uE001\uE002[ \t]*$/gm, '')
  return readManifests(yaml, 'here-document').manifests.flatMap(({ object }) => {
    const ownNamespace = jsonTextAt(object, 'metadata', 'namespace') || namespace
    return objectOutput(call, jsonTextAt(object, 'kind'), jsonTextAt(object, 'metadata', 'name'), ownNamespace)
  })
}

/** Records the objects among the outputs. `namespace` is for those that name none. */
export function recordObjects(call: Call, outputs: readonly Output[], inNamespace?: string): void {
  const namespace = knownName(inNamespace)
  for (const object of outputs.flatMap((output) => (output.type === 'object' ? output.object : []))) {
    const takesNamespace = namespace !== undefined && !CLUSTER_SCOPED.test(object.kind)
    call.reading.createdObjects.push(takesNamespace ? { namespace, ...object } : object)
  }
}
