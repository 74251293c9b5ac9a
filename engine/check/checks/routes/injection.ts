/**
 * Finds the labels and annotations with which a Pod or its Namespace asks for a proxy that intercepts its traffic. The simulation injects
 * none. Most keys of a Pod only describe it, so a key is doubted if it belongs to a service mesh, or if its words ask for an injection and
 * its injector is not known to leave traffic alone.
 */
import type { KubeObject } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import { memoize } from '../../../std/cache.ts'
import type { UnmodelledSetting } from '../../findings/checks/unmodelled-setting.ts'
import { isDescriptiveKey } from './annotations.ts'

/** The keys of each mesh. Istio's ambient mode is a mesh of its own, because a Pod that refuses the sidecar stays in it. */
const MESHES: readonly RegExp[] = [
  /^istio\.io\/(?:dataplane-mode|use-waypoint)$/,
  /^istio-injection$|^istio\.io\/rev$|(?:^|\.)(?:sidecar|proxy|inject)\.istio\.io\//,
  /(?:^|\.)linkerd\.io\//,
  /^consul\.hashicorp\.com\//,
  /(?:^|\.)kuma\.io\//,
  /(?:^|\.)dapr\.io\//,
  /^appmesh\.k8s\.aws\//,
  /^openservicemesh\.io\//,
]

/** These configure a proxy that another key has asked for, and applications ship them for users who have Istio. */
const PROXY_SETTING = /^proxy\.istio\.io\/config$|^sidecar\.istio\.io\/(?:proxy(?:CPU|Memory)|rewriteAppHTTPProbers)/

/** These add secrets, certificates, credentials, volumes or telemetry. */
const HARMLESS_INJECTOR =
  /(?:^|\.)(?:vault\.hashicorp\.com|banzaicloud\.io|1password\.io|infisical\.com|opentelemetry\.io|jaegertracing\.io|dynatrace\.com|amazonaws?\.com|azure\.workload\.identity|gke-gcsfuse)\//

const ASKS_FOR_INJECTION = /inject|intercept/i
const NAMES_PROXY = /sidecar|mesh|proxy/i

/** The keys with which a Pod turns a mesh on or off. Its others are settings of the proxy, and `istio-injection` is read only on a Namespace. */
const SWITCH = /(?:inject|sidecar-injection|injectorWebhook|dataplane-mode|\/enabled)$/i

const ON = /^(?:true|enabled?|on|yes)$/i
const OFF = /^(?:false|disabled?|off|no|none)$/i

interface InjectorKey {
  readonly type: 'label' | 'annotation'
  readonly name: string
  /** Equal for the keys that one injector reads. */
  readonly injector: RegExp | string
  readonly isOff: boolean
}

function injectorOf(key: string, value: string): InjectorKey['injector'] | undefined {
  if (PROXY_SETTING.test(key)) return undefined
  const mesh = MESHES.find((keys) => keys.test(key))
  if (mesh) return mesh
  if (isDescriptiveKey(key) || HARMLESS_INJECTOR.test(key)) return undefined
  const isSwitch = ON.test(value) || OFF.test(value)
  // A key without a prefix is usually the user's own.
  const isRequest = key.includes('/')
    ? ASKS_FOR_INJECTION.test(key) || (isSwitch && NAMES_PROXY.test(key))
    : isSwitch && ASKS_FOR_INJECTION.test(key)
  return isRequest ? key : undefined
}

const injectorKeysOf = memoize((metadata: KubeObject['metadata']): readonly InjectorKey[] =>
  (['label', 'annotation'] as const).flatMap((type) =>
    Object.entries(metadata[`${type}s`] ?? {}).flatMap(([name, value]) => {
      const injector = injectorOf(name, value)
      return injector ? [{ type, name, injector, isOff: OFF.test(value) }] : []
    }),
  ),
)

/** Whether the object has a key that `injectionsInto` may report. */
export const asksForInjection = ({ metadata }: KubeObject): boolean =>
  injectorKeysOf(metadata).some(({ isOff }) => !isOff)

/** A Pod that turns an injector off overrides its Namespace. */
export function injectionsInto(world: World, pod: Pod): readonly UnmodelledSetting[] {
  const own = injectorKeysOf(pod.metadata)
  const refused = own
    .filter(({ name, injector, isOff }) => isOff && (name === injector || SWITCH.test(name)))
    .map(({ injector }) => injector)
  const settingsOf = (keys: readonly InjectorKey[], object: () => string): readonly UnmodelledSetting[] =>
    keys
      .filter(({ injector, isOff }) => !isOff && !refused.includes(injector))
      .map(({ type, name }) => ({ type: 'injection', key: type, name, object: object() }))
  const namespace = getObject(storeOf(world), 'namespaces', pod.metadata.namespace!)
  return [
    ...settingsOf(own, () => `the Pods of ${workloadOf(pod)}`),
    ...(namespace ? settingsOf(injectorKeysOf(namespace.metadata), () => `Namespace ${namespace.metadata.name}`) : []),
  ]
}
