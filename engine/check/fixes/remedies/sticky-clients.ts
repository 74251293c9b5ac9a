/** The signs that each client of a workload is tied to one process, as with sessions or WebSocket rooms in memory. */
import type { ConfigMap } from '../../../api/types.generated.ts'
import { serviceBackendsOf } from '../../../links/backends.ts'
import { isList, type JsonValue, jsonAtPath, jsonMapAt, jsonTextAt } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { servicesOf } from './related-objects.ts'
import type { Target } from './remedy.ts'
import { settingsOf, textsOf } from './settings.ts'

const STICKY_ANNOTATION = /affinity|sticky|stickiness|session-cookie|cookie-persistence|websocket/i
const SWITCHED_OFF = /^(?:false|none|off|)$/i
const WEBSOCKET_URL = /\bwss?:\/\/([a-z\d.-]+)/gi
const SHARED_STORE = /redis|valkey|memcache|hazelcast|infinispan/i

/** An Ingress or HTTPRoute, with the hosts that it sends to the workload. */
interface Route {
  readonly manifest: Manifest
  readonly hosts: readonly string[]
}

const itemsOf = (value: JsonValue | undefined): readonly JsonValue[] => (isList(value) ? value : [])

function routesTo(target: Target): readonly Route[] {
  const { workload, index } = target
  const ownBackendsOf = ({ object }: Manifest) =>
    serviceBackendsOf(object).filter((backend) => servicesOf(target).some(({ name }) => name === backend.name))
  const ingresses = index.allInNamespace('Ingress', workload.namespace).flatMap(({ manifest }) => {
    const backends = ownBackendsOf(manifest)
    return backends.length > 0 ? [{ manifest, hosts: unique(backends.flatMap(({ edge }) => edge.host ?? [])) }] : []
  })
  const httpRoutes = index.manifests
    .filter((one) => kindOf(one) === 'HTTPRoute' && ownBackendsOf(one).length > 0)
    .map((manifest) => ({ manifest, hosts: itemsOf(jsonAtPath(manifest.object, 'spec', 'hostnames')).map(String) }))
  return [...ingresses, ...httpRoutes]
}

function stickySettingOf(manifest: Manifest): string | undefined {
  if (jsonTextAt(manifest.object, 'spec', 'sessionAffinity') === 'ClientIP')
    return `${titleOf(manifest)} sets sessionAffinity`
  const annotations = Object.entries(jsonMapAt(manifest.object, 'metadata', 'annotations'))
  const sticky = annotations.find(([key, value]) => STICKY_ANNOTATION.test(key) && !SWITCHED_OFF.test(String(value)))
  return sticky && `${titleOf(manifest)} has the annotation ${sticky[0]}`
}

/** The URL is often in the settings of another workload, such as the front end. */
function webSocketUrlTo(target: Target, routes: readonly Route[]): string | undefined {
  const { workload, index } = target
  const texts = [
    ...index.workloads.flatMap(({ spec }) =>
      (spec.containers ?? []).map(({ env, command, args }) => JSON.stringify([env, command, args])),
    ),
    ...index.all<ConfigMap>('ConfigMap').flatMap(({ object }) => Object.values(object.data ?? {})),
  ]
  const isOwnHost = (host: string): boolean =>
    routes.some(({ hosts }) => hosts.includes(host)) ||
    servicesOf(target).some(({ name }) => `${name}.${workload.namespace}.svc.cluster.local.`.startsWith(`${host}.`))
  const hosts = texts.flatMap((text) => [...String(text).matchAll(WEBSOCKET_URL)].flatMap(([, host]) => host ?? []))
  const host = hosts.find(isOwnHost)
  return host && `a WebSocket URL names its host ${host}`
}

/** A variable such as `REDIS_ENABLED=false` or an empty `REDIS_URL=` names no store. */
const namesSharedStore = (text: string): boolean =>
  SHARED_STORE.test(text) && !SWITCHED_OFF.test(text.replace(/^\w+=/, ''))

const hasSharedStore = (target: Target): boolean =>
  settingsOf(target).some((settings) => !settings.isInit && textsOf(settings).some(namesSharedStore))

export function stickyClientsOf(target: Target): string | undefined {
  if (hasSharedStore(target)) return undefined
  const routes = routesTo(target)
  const setting = [...servicesOf(target), ...routes].map(({ manifest }) => stickySettingOf(manifest)).find(Boolean)
  const sign = setting ?? webSocketUrlTo(target, routes)
  return sign && `${sign} and it shows no shared store such as Redis, so its clients seem to be tied to one process`
}
