/** kustomize's legacy sort order, which puts dependencies such as Namespaces first and webhook configurations last. */
import { groupVersionOf, identityOf, kindOf, type Resource } from './resource.ts'

const FIRST = [
  'Namespace',
  'ResourceQuota',
  'StorageClass',
  'CustomResourceDefinition',
  'ServiceAccount',
  'PodSecurityPolicy',
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
  'ConfigMap',
  'Secret',
  'Endpoints',
  'Service',
  'LimitRange',
  'PriorityClass',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Deployment',
  'StatefulSet',
  'CronJob',
  'PodDisruptionBudget',
]

const LAST = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration']

export interface KindOrder {
  readonly first: readonly string[]
  readonly last: readonly string[]
}

export const LEGACY_ORDER: KindOrder = { first: FIRST, last: LAST }

const rank = (kind: string, { first, last }: KindOrder): number =>
  first.includes(kind) ? first.indexOf(kind) - first.length : last.includes(kind) ? last.indexOf(kind) + 1 : 0

function keyOf(resource: Resource): string {
  const { group, version } = groupVersionOf(resource)
  const { name, namespace } = identityOf(resource)
  return `${group || '~G'}_${version || '~V'}_${kindOf(resource)} ${namespace || '~X'}|${name}`
}

export const sortResources = (resources: readonly Resource[], order: KindOrder): readonly Resource[] =>
  resources.toSorted((a, b) => {
    const ranks = rank(kindOf(a), order) - rank(kindOf(b), order)
    return ranks !== 0 ? ranks : keyOf(a) < keyOf(b) ? -1 : 1
  })
