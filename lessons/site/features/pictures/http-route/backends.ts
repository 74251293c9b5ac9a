/** Describes a Service that a rule leads to, with its Pods. */

import type { EndpointSlice, Pod, Service } from '#engine/api/types.generated.ts'
import type { View } from '#engine/client/controller.ts'
import { isPodReady } from '#engine/kinds/core/pod/pod-state.ts'

export interface BackendPod {
  readonly name: string
  readonly address: string
  readonly isReady: boolean
  /** False for a Pod that the Service's selector misses. */
  readonly isEndpoint: boolean
  /** Its values of the labels that the selector names, and its first container port. */
  readonly wiring: string
}

export interface Backend {
  /** `NAMESPACE/NAME` */
  readonly key: string
  readonly exists: boolean
  /** The selector and the first target port. */
  readonly wiring: string
  readonly pods: readonly BackendPod[]
}

type Labels = Readonly<Record<string, string>>

const SLICES = 'endpointslices.discovery.k8s.io'
const MAX_MISSED_PODS = 3

function wiringOf(keys: readonly string[], labels: Labels = {}, port?: number | string): string {
  const pairs = keys.filter((key) => Object.hasOwn(labels, key)).map((key) => `${key}=${labels[key]}`)
  return port === undefined ? pairs.join() : `${pairs.join()} :${port}`
}

/** The running Pods that a wrong selector was probably meant for: they have one of its keys, and are in no Service. */
function missedPods(view: View, namespace: string, keys: readonly string[]): readonly Pod[] {
  const endpoints = view.list<EndpointSlice>(SLICES, namespace).flatMap((slice) => slice.endpoints ?? [])
  const selected = new Set(endpoints.map(({ targetRef }) => targetRef?.name))
  return view
    .list<Pod>('pods', namespace)
    .filter(({ metadata, status }) => status?.phase === 'Running' && !selected.has(metadata.name))
    .filter(({ metadata: { labels = {} } }) => keys.some((key) => Object.hasOwn(labels, key)))
    .slice(0, MAX_MISSED_PODS)
}

export function backendOf(view: View, key: string): Backend {
  const namespace = key.split('/')[0]!
  const service = view.get<Service>('services', key)
  const keys = Object.keys(service?.spec.selector ?? {})
  const wiringOfPod = (pod: Pod | undefined): string =>
    wiringOf(keys, pod?.metadata.labels, pod?.spec.containers[0]?.ports?.[0]?.containerPort)
  const endpoints = view
    .byIndex<EndpointSlice>(SLICES, 'service', key)
    .flatMap((slice) => slice.endpoints ?? [])
    .map(({ addresses: [address = ''], targetRef, conditions }) => ({
      name: targetRef?.name ?? address,
      address,
      isReady: conditions?.ready !== false,
      isEndpoint: true,
      wiring: wiringOfPod(view.get<Pod>('pods', `${namespace}/${targetRef?.name}`)),
    }))
  const missed = (endpoints.length > 0 ? [] : missedPods(view, namespace, keys)).map((pod) => ({
    name: pod.metadata.name,
    address: pod.status?.podIP ?? '',
    isReady: isPodReady(pod),
    isEndpoint: false,
    wiring: wiringOfPod(pod),
  }))
  return {
    key,
    exists: service !== undefined,
    wiring: wiringOf(keys, service?.spec.selector, service?.spec.ports?.[0]?.targetPort),
    pods: [...endpoints, ...missed],
  }
}
