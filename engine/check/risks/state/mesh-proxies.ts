/**
 * Says whether a service mesh may add a proxy that keeps running after the program of a Job has ended.
 *
 * Newer versions of Istio and Linkerd (see `nativeSince`) inject a native sidecar by default, which ends with the
 * program. The manifests do not show the version, so the risk has a condition.
 */
import type { KubeObject } from '../../../api/object.ts'
import type { Container } from '../../../api/types.generated.ts'
import { getObject } from '../../../etcd/store.ts'
import { jsonMapAt } from '../../../std/json-value.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { Subject } from '../experiment/experiment.ts'

type Keys = Pick<KubeObject['metadata'], 'labels' | 'annotations'>

export interface MeshProxy {
  readonly mesh: string
  /** The first version that injects a native sidecar by default. */
  readonly nativeSince: string
  /** The annotation with which a Pod asks an earlier version for one. */
  readonly annotation: string
}

const ISTIO: MeshProxy = { mesh: 'Istio', nativeSince: '1.27', annotation: 'sidecar.istio.io/nativeSidecar' }
const LINKERD: MeshProxy = {
  mesh: 'Linkerd',
  nativeSince: '2.20',
  annotation: 'config.alpha.linkerd.io/proxy-enable-native-sidecar',
}

function getsIstioProxy({ labels = {}, annotations = {} }: Keys, namespace: Keys): boolean {
  const inject = 'sidecar.istio.io/inject'
  const inherited = namespace.labels?.['istio-injection']
  if ((labels[inject] ?? annotations[inject]) === 'false' || annotations[ISTIO.annotation] === 'true') return false
  if (inherited !== undefined) return inherited === 'enabled'
  return labels[inject] === 'true' || 'istio.io/rev' in { ...namespace.labels, ...labels }
}

function getsLinkerdProxy(pod: Keys, namespace: Keys): boolean {
  const annotations = { ...namespace.annotations, ...pod.annotations }
  const isNative = Object.entries(annotations).some(
    ([key, value]) => key.endsWith('.linkerd.io/proxy-enable-native-sidecar') && value === 'true',
  )
  return annotations['linkerd.io/inject'] === 'enabled' && !isNative
}

const stopsProxy = ({ command = [], args = [] }: Container): boolean =>
  [...command, ...args].some((word) => /quitquitquit|scuttle|linkerd-await|:4191\/shutdown/.test(word))

export function lastingProxyFor(pod: Keys, namespace: Keys, spec: Workload['spec']): MeshProxy | undefined {
  if (spec.hostNetwork || spec.containers.some(stopsProxy)) return undefined
  if (getsIstioProxy(pod, namespace)) return ISTIO
  return getsLinkerdProxy(pod, namespace) ? LINKERD : undefined
}

export const lastingProxyOf = (
  { world }: Subject,
  { object, specPath, namespace, spec }: Workload,
): MeshProxy | undefined =>
  lastingProxyFor(
    jsonMapAt(object, ...specPath.slice(0, -1), 'metadata') as Keys,
    getObject(world.server.store, 'namespaces', namespace)?.metadata ?? {},
    spec,
  )
