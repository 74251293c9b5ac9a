/** A lifecycle is a Pod and what happens to it, as plain data. */
import type { KubeObject } from '../../../engine/api/object.ts'
import type { Container, PodSpec } from '../../../engine/api/types.generated.ts'
import type { Millis } from '../../../engine/std/time.ts'
import type { ApiRequest } from '../clusters/api.ts'

/** Stands for the name of the Pod, which its ConfigMap and its Secret have too. Many runs can therefore share a namespace. */
export const NAME = '$NAME'

export type Source = 'configmaps' | 'secrets'

export type SourceData = Readonly<Record<string, string>>

export type Action =
  /** Asks the test server in a container to exit, or to fail or pass its health checks. */
  | { readonly type: 'request'; readonly port: number; readonly path: string }
  /** Sends SIGKILL to the container's processes, from the node. */
  | { readonly type: 'kill'; readonly container: string }
  /** Sends them SIGSTOP, and SIGCONT after `seconds`. */
  | { readonly type: 'hang'; readonly container: string; readonly seconds: number }
  | { readonly type: 'patch'; readonly patch: object }
  | { readonly type: 'create-source' | 'edit-source'; readonly source: Source; readonly data: SourceData }
  | { readonly type: 'delete-source'; readonly source: Source }
  | { readonly type: 'delete' | 'evict'; readonly gracePeriodSeconds?: number }

export type ProcessAction = Extract<Action, { readonly container: string }>

/** `at` is in seconds after the creation of the Pod. */
export type TimedAction = Action & { readonly at: number }

export interface Lifecycle {
  readonly spec: PodSpec
  /** The ConfigMap and the Secret that exist before the Pod. */
  readonly sources: Partial<Readonly<Record<Source, SourceData>>>
  /** In the order of their times. The last one removes the Pod. */
  readonly actions: readonly TimedAction[]
}

/** A run ends this long after the Pod and its containers have gone, so that the last Events arrive. */
export const AFTERMATH: Millis = 1500

/** A run ends at the latest this long after its last action. */
export const MAX_TERMINATION: Millis = 50_000

export interface Timed<Value> {
  /** From the creation of the Pod. */
  readonly at: Millis
  readonly value: Value
}

export interface PodRun {
  readonly namespace: string
  readonly name: string
  /** The HTTP status of the creation, and of each action on an object. */
  readonly codes: readonly number[]
  /** Each version of the Pod without its spec, and null when it has gone. */
  readonly versions: readonly Timed<KubeObject | null>[]
  /** Each version of each Event. */
  readonly events: readonly Timed<KubeObject>[]
  /** What each container printed, over all its restarts. */
  readonly logs: Readonly<Record<string, readonly Timed<string>[]>>
}

export const containersOf = ({ initContainers = [], containers }: PodSpec): readonly Container[] => [
  ...initContainers,
  ...containers,
]

export const withName = (lifecycle: Lifecycle, name: string): Lifecycle =>
  JSON.parse(JSON.stringify(lifecycle).replaceAll(NAME, name))

export function recordedVersion({ metadata, status }: KubeObject & { readonly status?: unknown }): KubeObject {
  const { managedFields: _, ...kept } = metadata
  return { metadata: kept, status } as unknown as KubeObject
}

const sourceContent = (source: Source, data: SourceData): object =>
  source === 'secrets' ? { stringData: data } : { data }

export type Place = Pick<PodRun, 'namespace' | 'name'>

export const podPath = ({ namespace, name }: Place): string => `/api/v1/namespaces/${namespace}/pods/${name}`

export function requestFor(action: Exclude<Action, ProcessAction>, place: Place): ApiRequest {
  const { name } = place
  const root = `/api/v1/namespaces/${place.namespace}`
  switch (action.type) {
    case 'request':
      return { method: 'GET', path: `${podPath(place)}:${action.port}/proxy${action.path}` }
    case 'patch':
      return { method: 'PATCH', path: podPath(place), body: action.patch }
    case 'create-source': {
      const body = { metadata: { name }, ...sourceContent(action.source, action.data) }
      return { method: 'POST', path: `${root}/${action.source}`, body }
    }
    case 'edit-source':
      return {
        method: 'PATCH',
        path: `${root}/${action.source}/${name}`,
        body: sourceContent(action.source, action.data),
      }
    case 'delete-source':
      return { method: 'DELETE', path: `${root}/${action.source}/${name}` }
    case 'delete':
      return { method: 'DELETE', path: podPath(place), body: { gracePeriodSeconds: action.gracePeriodSeconds } }
    case 'evict': {
      const deleteOptions = { gracePeriodSeconds: action.gracePeriodSeconds }
      const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name }, deleteOptions }
      return { method: 'POST', path: `${podPath(place)}/eviction`, body }
    }
  }
}

export const sourceCreations = ({ sources }: Lifecycle, place: Place): readonly ApiRequest[] =>
  Object.entries(sources).map(([source, data]) =>
    requestFor({ type: 'create-source', source: source as Source, data }, place),
  )

export const podCreation = ({ spec }: Lifecycle, { namespace, name }: Place): ApiRequest => ({
  method: 'POST',
  path: `/api/v1/namespaces/${namespace}/pods`,
  body: { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { app: 'web' } }, spec },
})
