/**
 * Parses and validates a KubeSchedulerConfiguration file, with the errors that make kube-scheduler exit.
 *
 * Upstream: cmd/kube-scheduler/app/options, pkg/scheduler/apis/config/validation
 * Left out: most validation of `pluginConfig` beyond its types.
 */

import { typeErrorIn, withZeroValues } from '../std/go-struct.ts'
import { isMap, type JsonObject, type JsonValue, jsonAtPath, jsonTextAt } from '../std/json-value.ts'
import { getOwn } from '../std/own.ts'
import { parseYaml } from '../std/yaml.ts'
import type { ParseResult } from './apiserver-config.ts'
import { EXTENSION_POINTS, SCHEDULER_CONFIGURATION } from './scheduler-config-types.ts'

const VERSION = 'kubescheduler.config.k8s.io/v1'
const KIND = 'KubeSchedulerConfiguration'
const SCHEME = 'pkg/runtime/scheme.go:111'

const TOP_LEVEL_FIELDS = `apiVersion kind parallelism leaderElection clientConnection enableProfiling enableContentionProfiling percentageOfNodesToScore
  podInitialBackoffSeconds podMaxBackoffSeconds profiles extenders delayCacheUntilActive`
const PROFILE_FIELDS = 'schedulerName percentageOfNodesToScore plugins pluginConfig'
const IN_TREE_PLUGINS = `PrioritySort SchedulingGates NodeUnschedulable NodeName TaintToleration NodeAffinity NodePorts NodeResourcesFit
  VolumeRestrictions NodeVolumeLimits VolumeBinding VolumeZone PodTopologySpread InterPodAffinity DynamicResources DefaultPreemption
  NodeResourcesBalancedAllocation ImageLocality NodeDeclaredFeatures DefaultBinder`
const EXTENDER_FIELDS = `urlPrefix filterVerb preemptVerb prioritizeVerb weight bindVerb enableHTTPS tlsConfig httpTimeout nodeCacheCapable
  managedResources ignorable`

const listAt = (tree: JsonObject, field: string): readonly JsonValue[] => {
  const value = getOwn(tree, field)
  return Array.isArray(value) ? value : []
}

const isAmong = (allowed: string, name: string): boolean => allowed.split(/\s+/).includes(name)

const mapAt = (tree: JsonValue | undefined, field: string): JsonObject => {
  const value = isMap(tree) ? getOwn(tree, field) : undefined
  return isMap(value) ? value : {}
}

/** Strict decoding errors for unknown fields, with their paths. */
const unknownFieldsIn = (tree: JsonValue, allowed: string, path: string): readonly string[] =>
  isMap(tree)
    ? Object.keys(tree)
        .filter((name) => !isAmong(allowed, name))
        .map((name) => `unknown field "${path}${name}"`)
    : []

const unknownFields = (tree: JsonObject): readonly string[] =>
  [
    ...unknownFieldsIn(tree, TOP_LEVEL_FIELDS, ''),
    ...listAt(tree, 'extenders').flatMap((item, index) =>
      unknownFieldsIn(item, EXTENDER_FIELDS, `extenders[${index}].`),
    ),
    ...listAt(tree, 'profiles').flatMap((item, index) => [
      ...unknownFieldsIn(item, PROFILE_FIELDS, `profiles[${index}].`),
      ...unknownFieldsIn(mapAt(item, 'plugins'), EXTENSION_POINTS, `profiles[${index}].plugins.`),
    ]),
  ].sort()

const schedulerNameOf = (profile: JsonValue): string =>
  String((isMap(profile) && profile.schedulerName) || 'default-scheduler')

const duplicateProfileErrors = (profiles: readonly JsonValue[]): readonly string[] =>
  profiles.flatMap((profile, index) =>
    profiles.findIndex((item) => schedulerNameOf(item) === schedulerNameOf(profile)) < index
      ? `profiles[${index}].schedulerName: Duplicate value: {}`
      : [],
  )

/** The plugin type that upstream names in the error for an extension point, such as `FilterPlugin`. */
const pluginTypeOf = (point: string): string =>
  point === 'multiPoint' ? 'PreFilterPlugin' : `${point[0]!.toUpperCase()}${point.slice(1)}Plugin`

/** Only in-tree plugins exist; an out-of-tree plugin requires a custom scheduler binary. */
function missingPlugin(profiles: readonly JsonValue[]): string | undefined {
  for (const profile of profiles)
    for (const [point, set] of Object.entries(mapAt(profile, 'plugins')))
      for (const item of isMap(set) ? listAt(set, 'enabled') : []) {
        const name = String(isMap(item) ? item.name : '')
        const where = `initializing profiles: creating profile for scheduler name ${schedulerNameOf(profile)}`
        if (!isAmong(IN_TREE_PLUGINS, name))
          return `${where}: ${pluginTypeOf(point)} ${JSON.stringify(name)} does not exist`
      }
  return undefined
}

/** The arguments that a plugin cannot work without. */
const missingPluginArgs = (profile: JsonValue, index: number): readonly string[] =>
  listAt(profile as JsonObject, 'pluginConfig').flatMap((plugin, at) => {
    const args = mapAt(plugin, 'args')
    const strategy = mapAt(args, 'scoringStrategy')
    const affinity = mapAt(args, 'addedAffinity')
    const required = affinity.requiredDuringSchedulingIgnoredDuringExecution
    const preferred = listAt(affinity, 'preferredDuringSchedulingIgnoredDuringExecution')
    const missing = [
      strategy.type === 'RequestedToCapacityRatio' &&
        !jsonAtPath(strategy, 'requestedToCapacityRatio', 'shape', 0) &&
        'scoringStrategy.requestedToCapacityRatio.shape',
      required &&
        !jsonAtPath(required, 'nodeSelectorTerms') &&
        'addedAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms',
      preferred.some((term) => !jsonAtPath(term, 'preference')) &&
        'addedAffinity.preferredDuringSchedulingIgnoredDuringExecution[].preference',
    ]
    return missing.flatMap((field) =>
      field ? `profiles[${index}].pluginConfig[${at}].args.${field}: Required value` : [],
    )
  })

function validateExtenders(extenders: readonly JsonValue[]): readonly string[] {
  const maps = extenders.filter(isMap)
  const weightErrors = maps.flatMap(({ prioritizeVerb, weight = 0 }, index) =>
    prioritizeVerb && Number(weight) <= 0
      ? `extenders[${index}].weight: Invalid value: ${weight}: must have a positive weight applied to it`
      : [],
  )
  const urlErrors = maps.flatMap(({ urlPrefix }, index) =>
    urlPrefix === undefined ? `extenders[${index}].urlPrefix: Required value` : [],
  )
  if (urlErrors.length > 0) return urlErrors
  const binders = maps.filter(({ bindVerb }) => bindVerb).length
  const detail = `"found ${binders} extenders implementing bind": only one extender can implement bind`
  return binders > 1 ? [...weightErrors, `extenders: Invalid value: ${detail}`] : weightErrors
}

const aggregate = (errors: readonly string[]): string => (errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]!)

const hasKubeconfig = ({ clientConnection }: JsonObject): boolean =>
  isMap(clientConnection!) && !!clientConnection.kubeconfig

const NO_KUBECONFIG =
  'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'

/** Returns the configuration or kube-scheduler's error message. */
export function parseSchedulerConfig(text: string): ParseResult<JsonObject> {
  const parsed = parseYaml(text)
  if (!parsed.ok) return { problem: `yaml: ${parsed.problem.fullMessage}` }
  const written = isMap(parsed.value) ? parsed.value : ({} as JsonObject)
  const { apiVersion, kind } = written
  if (!kind) return { problem: `Object 'Kind' is missing in '${text}'` }
  if (apiVersion !== VERSION || kind !== KIND)
    return { problem: `no kind "${kind}" is registered for version "${apiVersion}" in scheme "${SCHEME}"` }
  const typeError = typeErrorIn(written, SCHEDULER_CONFIGURATION)
  if (typeError) return { problem: typeError }
  const tree = withZeroValues(written, SCHEDULER_CONFIGURATION) as JsonObject
  const unknown = unknownFields(written)
  if (unknown.length > 0) return { problem: `strict decoding error: ${unknown.join(', ')}` }
  const profiles = listAt(tree, 'profiles')
  const errors = [
    ...duplicateProfileErrors(profiles),
    ...profiles.flatMap(missingPluginArgs),
    ...validateExtenders(listAt(tree, 'extenders')),
  ]
  if (errors.length > 0) return { problem: aggregate(errors) }
  const problem = hasKubeconfig(tree) ? missingPlugin(profiles) : NO_KUBECONFIG
  return problem === undefined ? { found: tree } : { problem }
}

export function kubeconfigPathIn(text: string): string {
  const parsed = parseYaml(text)
  return parsed.ok ? jsonTextAt(parsed.value, 'clientConnection', 'kubeconfig') : ''
}
