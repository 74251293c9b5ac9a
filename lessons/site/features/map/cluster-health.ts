/** What is wrong with the cluster itself: its control plane, its nodes and its DNS. */
import type { NodeView } from '../../ui/cluster/scene.ts'
import type { MapObjects } from './model.ts'
import type { MapStrings } from './strings.ts'

export const COMPONENTS = {
  apiserver: 'kube-apiserver',
  etcd: 'etcd',
  scheduler: 'kube-scheduler',
  controllers: 'kube-controller-manager',
} as const

export type Component = keyof typeof COMPONENTS

export const KEYS = Object.keys(COMPONENTS) as readonly Component[]

/** Any other name is that of a single controller. */
const componentOf = (name: string): Component => KEYS.find((key) => COMPONENTS[key] === name) ?? 'controllers'

export function failingComponentsOf({ scene, failingComponents, isUninitialized }: MapObjects): ReadonlySet<Component> {
  if (isUninitialized) return new Set()
  const stopped = scene.components.filter(({ state }) => state !== 'up').map(({ name }) => name)
  return new Set([...stopped, ...failingComponents].map(componentOf))
}

export function nodeProblems(node: NodeView, { nodes }: MapObjects, strings: MapStrings): readonly string[] {
  if (!node.powered) return [strings.powerOff]
  return [...(node.ready ? [] : [strings.notReady]), ...(nodes.find(({ name }) => name === node.name)?.problems ?? [])]
}

export const CLUSTER_DNS = { kind: 'Service', resource: 'services', key: 'kube-system/kube-dns', name: 'kube-dns' }

export const hasDnsFailed = ({ scene }: MapObjects): boolean =>
  scene.services.some(({ key, isUnhealthy }) => key === CLUSTER_DNS.key && isUnhealthy)
