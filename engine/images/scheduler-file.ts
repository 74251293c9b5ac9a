/**
 * Parses and validates a KubeSchedulerConfiguration file, with the errors that make kube-scheduler exit.
 *
 * Upstream: cmd/kube-scheduler/app/options, pkg/scheduler/apis/config/validation
 * Left out: validation of `pluginConfig`; checking that the kubeconfig points to this cluster.
 */
import { isMap, type Tree, type TreeMap } from '../std/tree.ts'
import { parseYaml } from '../std/yaml.ts'
import type { Read } from './server-files.ts'

const VERSION = 'kubescheduler.config.k8s.io/v1'
const KIND = 'KubeSchedulerConfiguration'
const SCHEME = 'pkg/runtime/scheme.go:111'

const TOP = `apiVersion kind parallelism leaderElection clientConnection enableProfiling enableContentionProfiling percentageOfNodesToScore
  podInitialBackoffSeconds podMaxBackoffSeconds profiles extenders delayCacheUntilActive`
const PROFILE = 'schedulerName percentageOfNodesToScore plugins pluginConfig'
const POINTS =
  'preEnqueue queueSort preFilter filter postFilter preScore score reserve permit preBind bind postBind multiPoint'
const PLUGINS = `PrioritySort SchedulingGates NodeUnschedulable NodeName TaintToleration NodeAffinity NodePorts NodeResourcesFit
  VolumeRestrictions NodeVolumeLimits VolumeBinding VolumeZone PodTopologySpread InterPodAffinity DynamicResources DefaultPreemption
  NodeResourcesBalancedAllocation ImageLocality NodeDeclaredFeatures DefaultBinder`
const EXTENDER = `urlPrefix filterVerb preemptVerb prioritizeVerb weight bindVerb enableHTTPS tlsConfig httpTimeout nodeCacheCapable
  managedResources ignorable`

const listAt = (tree: TreeMap, field: string): readonly Tree[] => {
  const value = tree[field]
  return Array.isArray(value) ? value : []
}

const isAmong = (known: string, name: string): boolean => known.split(/\s+/).includes(name)

const mapAt = (tree: Tree | undefined, field: string): TreeMap => {
  const value = isMap(tree) ? tree[field] : undefined
  return isMap(value) ? value : {}
}

/** Strict decoding errors for unknown fields, with their paths. */
const strangeIn = (tree: Tree, known: string, place: string): readonly string[] =>
  isMap(tree)
    ? Object.keys(tree)
        .filter((name) => !isAmong(known, name))
        .map((name) => `unknown field "${place}${name}"`)
    : []

const strangeFields = (tree: TreeMap): readonly string[] =>
  [
    ...strangeIn(tree, TOP, ''),
    ...listAt(tree, 'extenders').flatMap((one, at) => strangeIn(one, EXTENDER, `extenders[${at}].`)),
    ...listAt(tree, 'profiles').flatMap((one, at) => [
      ...strangeIn(one, PROFILE, `profiles[${at}].`),
      ...strangeIn(mapAt(one, 'plugins'), POINTS, `profiles[${at}].plugins.`),
    ]),
  ].sort()

const nameIn = (profile: Tree): string => String((isMap(profile) && profile.schedulerName) || 'default-scheduler')

const sameNames = (profiles: readonly Tree[]): readonly string[] =>
  profiles.flatMap((profile, at) =>
    profiles.findIndex((one) => nameIn(one) === nameIn(profile)) < at
      ? `profiles[${at}].schedulerName: Duplicate value: {}`
      : [],
  )

/** The plugin type that upstream names in the error for an extension point, such as `FilterPlugin`. */
const sortOf = (point: string): string =>
  point === 'multiPoint' ? 'PreFilterPlugin' : `${point[0]!.toUpperCase()}${point.slice(1)}Plugin`

/** Only in-tree plugins exist; an out-of-tree plugin requires a custom scheduler binary. */
function missingPlugin(profiles: readonly Tree[]): string | undefined {
  for (const profile of profiles)
    for (const [point, set] of Object.entries(mapAt(profile, 'plugins')))
      for (const one of isMap(set) ? listAt(set, 'enabled') : []) {
        const name = String(isMap(one) ? one.name : '')
        const where = `initializing profiles: creating profile for scheduler name ${nameIn(profile)}`
        if (!isAmong(PLUGINS, name)) return `${where}: ${sortOf(point)} ${JSON.stringify(name)} does not exist`
      }
  return undefined
}

function extenderProblems(extenders: readonly Tree[]): readonly string[] {
  const maps = extenders.filter(isMap)
  const weightless = maps.flatMap(({ prioritizeVerb, weight = 0 }, at) =>
    prioritizeVerb && Number(weight) <= 0
      ? `extenders[${at}].weight: Invalid value: ${weight}: must have a positive weight applied to it`
      : [],
  )
  const binders = maps.filter(({ bindVerb }) => bindVerb).length
  const says = `"found ${binders} extenders implementing bind": only one extender can implement bind`
  return binders > 1 ? [...weightless, `extenders: Invalid value: ${says}`] : weightless
}

const all = (problems: readonly string[]): string => (problems.length > 1 ? `[${problems.join(', ')}]` : problems[0]!)

const hasKubeconfig = ({ clientConnection }: TreeMap): boolean =>
  isMap(clientConnection!) && !!clientConnection.kubeconfig

const NO_CLUSTER =
  'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'

/** Returns the configuration or kube-scheduler's error message. */
export function readSchedulerFile(text: string): Read<TreeMap> {
  const parsed = parseYaml(text)
  if (!parsed.ok) return { problem: `yaml: ${parsed.problem.says}` }
  const tree = isMap(parsed.value) ? parsed.value : ({} as TreeMap)
  const { apiVersion, kind } = tree
  if (!kind) return { problem: `Object 'Kind' is missing in '${text}'` }
  if (apiVersion !== VERSION || kind !== KIND)
    return { problem: `no kind "${kind}" is registered for version "${apiVersion}" in scheme "${SCHEME}"` }
  const strange = strangeFields(tree)
  if (strange.length > 0) return { problem: `strict decoding error: ${strange.join(', ')}` }
  const profiles = listAt(tree, 'profiles')
  const wrong = [...sameNames(profiles), ...extenderProblems(listAt(tree, 'extenders'))]
  if (wrong.length > 0) return { problem: all(wrong) }
  const problem = hasKubeconfig(tree) ? missingPlugin(profiles) : NO_CLUSTER
  return problem === undefined ? { found: tree } : { problem }
}
