/**
 * Builds scheduling profiles from a KubeSchedulerConfiguration. Each profile has its own plugins, weights and plugin
 * arguments.
 *
 * Upstream: pkg/scheduler/apis/config/v1/default_plugins.go, pkg/scheduler/framework/runtime/framework.go,
 * pkg/scheduler/scheduler.go
 */
import { memoize } from '../../std/cache.ts'
import { seconds } from '../../std/time.ts'
import type { Configuration, PluginEntry, PluginSet, ProfileConfiguration } from '../configuration.ts'
import type { AnyPlugin } from '../plugin.ts'
import type { NodeResourcesFitArgs } from '../plugins/node-resources-fit.ts'
import {
  buildProfile,
  DEFAULT_PLUGINS,
  DEFAULT_SCHEDULER,
  EXTENDER,
  POST_FILTERS,
  type Profile,
  type Profiles,
  type WeightedPlugin,
} from '../profile.ts'
import type { BackoffLimits } from '../scheduling-queue.ts'

const isDisabled = ({ disabled = [] }: PluginSet, name: string): boolean =>
  disabled.some((choice) => choice.name === '*' || choice.name === name)

/** Applies a plugin set's `enabled` and `disabled` lists to the defaults. */
function mergePluginSet(defaults: readonly PluginEntry[], set: PluginSet = {}): readonly PluginEntry[] {
  const enabled = set.enabled ?? []
  const retained = defaults.filter(({ name }) => !isDisabled(set, name))
  const changed = retained.map((choice) => ({ ...choice, ...enabled.find(({ name }) => name === choice.name) }))
  return [...changed, ...enabled.filter(({ name }) => !retained.some((choice) => choice.name === name))]
}

const weightOf = ({ name, weight }: PluginEntry): number =>
  weight || DEFAULT_PLUGINS.find((row) => row.name === name)?.weight || 1

/** Resources marked `ignoredByScheduler`, which NodeResourcesFit does not check. */
const ignoredExtenderResources = ({ extenders = [] }: Configuration): readonly string[] =>
  extenders.flatMap(({ managedResources = [] }) =>
    managedResources.flatMap(({ name, ignoredByScheduler }) => (ignoredByScheduler ? name : [])),
  )

function pluginArgsOf(configuration: Configuration, { pluginConfig = [] }: ProfileConfiguration, name: string): object {
  const args = pluginConfig.find((settings) => settings.name === name)?.args ?? {}
  if (name !== 'NodeResourcesFit') return args
  const { ignoredResources = [] } = args as NodeResourcesFitArgs
  return { ...args, ignoredResources: [...ignoredResources, ...ignoredExtenderResources(configuration)] }
}

/** The scheduler cannot know why an extender rejected a node, so any event requeues the Pod. */
const EXTENDERS: AnyPlugin = {
  name: EXTENDER,
  dependsOn: 'cluster',
  queueingHint: () => true,
  storageOrDeviceHint: () => true,
}

function makeProfile(configuration: Configuration, profile: ProfileConfiguration): Profile {
  const plugins = new Map(
    DEFAULT_PLUGINS.flatMap(({ name, make }) =>
      make ? [[name, make(pluginArgsOf(configuration, profile, name))]] : [],
    ),
  )
  const multiPoint = mergePluginSet(DEFAULT_PLUGINS, profile.plugins?.['multiPoint'])
  const at = (point: string) => mergePluginSet(multiPoint, profile.plugins?.[point])
  const weighted = (choices: readonly PluginEntry[]): readonly WeightedPlugin[] =>
    choices.flatMap((choice) => {
      const plugin = plugins.get(choice.name)
      return plugin ? { plugin, weight: weightOf(choice) } : []
    })
  const others = configuration.extenders?.length ? [{ plugin: EXTENDERS, weight: 0 }] : []
  return buildProfile(
    profile.schedulerName ?? DEFAULT_SCHEDULER,
    profile.percentageOfNodesToScore ?? configuration.percentageOfNodesToScore ?? 0,
    {
      multiPoint: [...weighted(multiPoint), ...others],
      filtering: weighted(at('filter')),
      scoring: weighted(at('score')),
      postFilters: at('postFilter').flatMap(({ name }) => (POST_FILTERS.includes(name) ? name : [])),
    },
  )
}

const ALL_DEFAULTS: readonly ProfileConfiguration[] = [{}]

export const profilesOf = memoize((configuration: Configuration): Profiles => {
  const profiles = (configuration.profiles ?? ALL_DEFAULTS).map((profile) => makeProfile(configuration, profile))
  return new Map(profiles.map((profile) => [profile.schedulerName, profile]))
})

export const backoffOf = (
  { podInitialBackoffSeconds, podMaxBackoffSeconds }: Configuration,
  { initial, max }: BackoffLimits,
): BackoffLimits => ({
  initial: podInitialBackoffSeconds ? seconds(podInitialBackoffSeconds) : initial,
  max: podMaxBackoffSeconds ? seconds(podMaxBackoffSeconds) : max,
})
