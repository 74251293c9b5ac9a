/**
 * Builds scheduling profiles from a KubeSchedulerConfiguration. Each profile has its own plugins, weights and plugin
 * arguments.
 *
 * Upstream: pkg/scheduler/apis/config/v1/default_plugins.go, pkg/scheduler/framework/runtime/framework.go,
 * pkg/scheduler/scheduler.go
 */
import { seconds } from '../../std/time.ts'
import type { Configuration, PluginChoice, PluginSet, ProfileConfiguration } from '../configuration.ts'
import type { AnyPlugin } from '../plugin.ts'
import type { NodeResourcesFitArgs } from '../plugins/node-resources-fit.ts'
import {
  DEFAULT,
  DEFAULT_SCHEDULER,
  EXTENDER,
  POST_FILTERS,
  type Profile,
  type Profiles,
  profileOfPlugins,
  type Weighted,
} from '../profile.ts'
import type { BackoffLimits } from '../queue.ts'

const switchedOff = ({ disabled = [] }: PluginSet, name: string): boolean =>
  disabled.some((choice) => choice.name === '*' || choice.name === name)

/** Applies a plugin set's `enabled` and `disabled` lists to the defaults. */
function chosen(standing: readonly PluginChoice[], set: PluginSet = {}): readonly PluginChoice[] {
  const enabled = set.enabled ?? []
  const kept = standing.filter(({ name }) => !switchedOff(set, name))
  const changed = kept.map((choice) => ({ ...choice, ...enabled.find(({ name }) => name === choice.name) }))
  return [...changed, ...enabled.filter(({ name }) => !kept.some((choice) => choice.name === name))]
}

const weightOf = ({ name, weight }: PluginChoice): number =>
  weight || DEFAULT.find((row) => row.name === name)?.weight || 1

/** Resources marked `ignoredByScheduler`, which NodeResourcesFit does not check. */
const leftToExtenders = ({ extenders = [] }: Configuration): readonly string[] =>
  extenders.flatMap(({ managedResources = [] }) =>
    managedResources.flatMap(({ name, ignoredByScheduler }) => (ignoredByScheduler ? name : [])),
  )

function settingsOf(configuration: Configuration, { pluginConfig = [] }: ProfileConfiguration, name: string): object {
  const args = pluginConfig.find((settings) => settings.name === name)?.args ?? {}
  if (name !== 'NodeResourcesFit') return args
  const { ignoredResources = [] } = args as NodeResourcesFitArgs
  return { ...args, ignoredResources: [...ignoredResources, ...leftToExtenders(configuration)] }
}

/** The scheduler cannot know why an extender rejected a node, so any event requeues the Pod. */
const EXTENDERS: AnyPlugin = { name: EXTENDER, looksAt: 'cluster', wakes: () => true, wakesFor: () => true }

function makeProfile(configuration: Configuration, profile: ProfileConfiguration): Profile {
  const plugins = new Map(
    DEFAULT.flatMap(({ name, make }) => (make ? [[name, make(settingsOf(configuration, profile, name))]] : [])),
  )
  const everywhere = chosen(DEFAULT, profile.plugins?.['multiPoint'])
  const at = (point: string) => chosen(everywhere, profile.plugins?.[point])
  const weighted = (choices: readonly PluginChoice[]): readonly Weighted[] =>
    choices.flatMap((choice) => {
      const plugin = plugins.get(choice.name)
      return plugin ? { plugin, weight: weightOf(choice) } : []
    })
  const others = configuration.extenders?.length ? [{ plugin: EXTENDERS, weight: 0 }] : []
  return profileOfPlugins(
    profile.schedulerName ?? DEFAULT_SCHEDULER,
    profile.percentageOfNodesToScore ?? configuration.percentageOfNodesToScore ?? 0,
    {
      everywhere: [...weighted(everywhere), ...others],
      filtering: weighted(at('filter')),
      scoring: weighted(at('score')),
      postFilters: at('postFilter').flatMap(({ name }) => (POST_FILTERS.includes(name) ? name : [])),
    },
  )
}

const known = new WeakMap<Configuration, Profiles>()

const ALL_DEFAULTS: readonly ProfileConfiguration[] = [{}]

export function profilesOf(configuration: Configuration): Profiles {
  const made = known.get(configuration)
  if (made) return made
  const profiles = (configuration.profiles ?? ALL_DEFAULTS).map((profile) => makeProfile(configuration, profile))
  const fresh = new Map(profiles.map((profile) => [profile.schedulerName, profile]))
  known.set(configuration, fresh)
  return fresh
}

export const backoffOf = (
  { podInitialBackoffSeconds, podMaxBackoffSeconds }: Configuration,
  { first, longest }: BackoffLimits,
): BackoffLimits => ({
  first: podInitialBackoffSeconds ? seconds(podInitialBackoffSeconds) : first,
  longest: podMaxBackoffSeconds ? seconds(podMaxBackoffSeconds) : longest,
})
