/**
 * The supported subset of KubeSchedulerConfiguration. An empty configuration selects all defaults.
 *
 * Upstream: staging/src/k8s.io/kube-scheduler/config/v1/types.go
 * Left out: parallelism (nodes are evaluated sequentially), arguments of some plugins, and enabling or disabling
 * plugins at extension points other than multiPoint, filter, score and postFilter. `unsupported` reports the ignored
 * settings.
 */
export interface PluginEntry {
  readonly name: string
  readonly weight?: number
}

export interface PluginSet {
  readonly enabled?: readonly PluginEntry[]
  readonly disabled?: readonly PluginEntry[]
}

export interface ProfileConfiguration {
  readonly schedulerName?: string
  readonly percentageOfNodesToScore?: number
  readonly plugins?: Readonly<Record<string, PluginSet>>
  readonly pluginConfig?: readonly { readonly name: string; readonly args?: Readonly<Record<string, unknown>> }[]
}

/** A scheduler extender: an HTTP webhook. It is called only for the verbs that are set. */
export interface Extender {
  readonly urlPrefix: string
  readonly filterVerb?: string
  readonly prioritizeVerb?: string
  readonly preemptVerb?: string
  readonly bindVerb?: string
  readonly weight?: number
  readonly httpTimeout?: string
  /** The extender caches nodes itself, so it receives only their names. */
  readonly nodeCacheCapable?: boolean
  /** If set, the extender is called only for Pods that request one of these resources. */
  readonly managedResources?: readonly { readonly name: string; readonly ignoredByScheduler?: boolean }[]
  /** Scheduling continues if the extender fails. */
  readonly ignorable?: boolean
}

export interface Configuration {
  readonly profiles?: readonly ProfileConfiguration[]
  readonly percentageOfNodesToScore?: number
  readonly parallelism?: number
  readonly podInitialBackoffSeconds?: number
  readonly podMaxBackoffSeconds?: number
  readonly extenders?: readonly Extender[]
}

const SUPPORTED_EXTENSION_POINTS: ReadonlySet<string> = new Set(['multiPoint', 'filter', 'score', 'postFilter'])

const CONFIGURABLE_PLUGINS: ReadonlySet<string> = new Set([
  'InterPodAffinity',
  'NodeAffinity',
  'NodeResourcesBalancedAllocation',
  'NodeResourcesFit',
  'PodTopologySpread',
])

/** Returns a message for each setting that is not modelled. */
export const unsupported = ({ profiles = [] }: Configuration): readonly string[] =>
  profiles.flatMap(({ plugins = {}, pluginConfig = [] }) => [
    ...Object.keys(plugins)
      .filter((point) => !SUPPORTED_EXTENSION_POINTS.has(point))
      .map((point) => `plugins of the extension point ${point} are not modelled`),
    ...pluginConfig
      .filter(({ name }) => !CONFIGURABLE_PLUGINS.has(name))
      .map(({ name }) => `settings of the plugin ${name} are not modelled`),
  ])
