/** Which declarations the library's reference shows, and in which order. */
import { type Declaration, declarationsIn } from './declarations.ts'

/**
 * - `methods`: each member has a heading and an example.
 * - `options`: the user writes the members, so each has an example.
 * - `result`: the user reads the members, so only functions have an example.
 * - `opaque`: only the description is shown, because the definition would not help.
 */
type Style = 'methods' | 'options' | 'result' | 'opaque'

export type Entry = Declaration & { readonly style: Style }

/** A file in `engine/`, and names in it. A name has the style `options` unless another follows a colon. */
type Listing = readonly [file: string, names: string]

const CONTENTS: Readonly<Record<string, readonly Listing[]>> = {
  'Start a cluster': [
    ['library/cluster.ts', 'cluster'],
    ['library/types.ts', 'ClusterOptions'],
    ['library/config-types.ts', 'NodePoolOptions'],
  ],
  'Read, write and wait': [
    ['library/types.ts', 'Cluster:methods Answer:result ApplyOptions DeleteOptions ListOptions LogOptions WaitOptions'],
    ['std/notice.ts', 'Notice:result'],
    ['library/why-types.ts', 'WhyOptions Explanation:result'],
    ['library/question-types.ts', 'Questions:methods AccessOptions'],
  ],
  'Inject faults': [
    ['library/types.ts', 'Faults:methods DrainOptions'],
    ['library/properties/fault-types.ts', 'Fault'],
    ['search/faults/kinds.ts', 'FaultKind:opaque'],
  ],
  'Send traffic': [
    ['library/traffic/types.ts', 'Traffic:methods TrafficOptions'],
    ['library/config-types.ts', 'ClientOptions'],
    ['library/traffic/types.ts', 'Rate RampOptions ServerChange TrafficReport:result'],
    ['traffic/graph.ts', 'TrafficCause:result'],
  ],
  'Describe images': [
    ['library/config-types.ts', 'ImageOptions RequestCostOptions PathOptions CallOptions'],
    ['library/image/define-image.ts', 'defineImage'],
    ['library/image/types.ts', 'ImageModel ImageEffects ImageRequest:result ImageResponse CommandResult Signal'],
    ['library/image/types.ts', 'RunningContainer:result FetchOptions FetchResult:result DefinedImage:result'],
  ],
  'Check properties': [
    ['library/properties/verify.ts', 'verify VerifyOptions Verification:result'],
    ['library/properties/fault-types.ts', 'VerifyStep PlanStep Command'],
    ['library/expectations/types.ts', 'WaitStep Expectation Condition'],
    ['library/traffic/types.ts', 'TrafficStep'],
    [
      'library/properties/builders.ts',
      'always:opaque never:opaque eventually:opaque sometimes:opaque eachWrite:opaque',
    ],
    ['library/properties/builders.ts', 'builtInProperties'],
    ['library/properties/types.ts', 'OfOption HoldsOption HappensOption JudgingOptions WithinOption BecauseOption'],
    ['library/properties/types.ts', 'Property:opaque ClusterView Write'],
    ['library/properties/arbitraries.ts', 'faultPlans faults'],
    ['library/properties/fault-types.ts', 'FaultOptions PlanOptions'],
    ['library/properties/api-objects.ts', 'apiObjects ApiObjectOptions'],
  ],
  'Write a controller': [
    ['library/controller/define.ts', 'defineController'],
    ['library/controller/types.ts', 'ControllerDefinition WatchSource MappedWatch WatchEvent:result'],
    ['library/controller/types.ts', 'ReconcileRequest:result ReconcileContext:result ReconcileResult'],
    ['library/controller/types.ts', 'Client:result Reader:result StatusWriter:result ClientDeleteOptions PatchType'],
    ['library/controller/types.ts', 'WritableObject:result ApiError:result'],
    ['library/controller/api-error.ts', 'isApiError'],
    ['library/controller/metadata.ts', 'setControllerReference addFinalizer removeFinalizer'],
    ['library/descheduler/descheduler.ts', 'descheduler'],
  ],
  'Test a controller': [
    ['library/explore/explore.ts', 'explore'],
    ['library/explore/types.ts', 'ExploreOptions Step HealthChecks ControllerFault ClusterFault ExploreReport:result'],
    ['library/explore/types.ts', 'ExploreFailure:result ExplorePlan:result FaultCount:result'],
  ],
  'Test a real process': [
    ['library/explore-process.ts', 'exploreProcess:opaque'],
    ['library/process-types.ts', 'ExploreProcessOptions ProcessReport:result ProcessFailure:result PointResult:result'],
    ['library/process-types.ts', 'FaultPoint NamedWrite:result Harm'],
  ],
  'Serve real clients': [
    ['library/types.ts', 'ListenOptions ClusterServer:result'],
    ['library/client-fault-types.ts', 'ClientFaults:result ClientFault InjectedFault:result'],
  ],
  'Check manifests and find risks': [
    ['library/check.ts', 'check'],
    ['library/check-types.ts', 'CheckInput CheckFiles CheckOptions CheckReport:opaque'],
    ['library/risks.ts', 'findRisks'],
    ['library/risk-types.ts', 'FindRisksOptions RisksReport:opaque'],
    ['library/config-types.ts', 'ConfigInput LintOptions ScenarioOptions'],
  ],
  'Save and restore': [
    ['cluster/save.ts', 'saveWorld loadWorld'],
    ['library/cluster.ts', 'clusterFrom'],
    ['cluster/hash.ts', 'hashWorld'],
    ['cluster/world.ts', 'World:opaque'],
  ],
  'Time and common types': [
    ['std/time.ts', 'seconds minutes hours'],
    ['library/types.ts', 'Duration Manifests'],
    ['library/config-types.ts', 'Quantity DurationText'],
    ['library/resource-types.ts', 'ResourceName:opaque ObjectOf:opaque KubernetesObject:opaque'],
    ['library/facts.ts', 'AnyFact:opaque'],
  ],
}

function entriesOf([file, names]: Listing): Entry[] {
  const declarations = declarationsIn(file)
  return names.split(' ').map((listed) => {
    const [name, style = 'options'] = listed.split(':')
    const declaration = declarations.find((one) => one.name === name)
    if (!declaration) throw new Error(`engine/${file} does not declare ${name}`)
    return { ...declaration, style: style as Style, ...(style === 'opaque' && { type: '', members: [] }) }
  })
}

export const SECTIONS = Object.entries(CONTENTS).map(([title, listings]) => ({
  title,
  entries: listings.flatMap(entriesOf),
}))

export const ENTRIES: readonly Entry[] = SECTIONS.flatMap(({ entries }) => entries)

export const FILES: readonly string[] = [
  ...new Set(Object.values(CONTENTS).flatMap((all) => all.map(([file]) => file))),
]
