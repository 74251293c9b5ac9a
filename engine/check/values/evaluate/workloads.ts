/**
 * Runs new workloads in a simulated cluster for `kubefold check --search-values`, and reports those that never become
 * ready. A candidate is a set of changes to the user's Helm values, like a few `--set` flags. A workload is new if the
 * user's unchanged values do not produce it, and each is simulated only once.
 */
import { isMap } from '../../../std/json-value.ts'
import { type ApplicationOptions, MAX_PODS } from '../../application.ts'
import { deploy } from '../../cluster/deploy.ts'
import { isDefinition } from '../../custom-resources/definitions.ts'
import type { Finding } from '../../manifests/finding.ts'
import { kindOf, titleOf } from '../../manifests/identity.ts'
import { containersOf, inventoryOf, type Workload } from '../../manifests/inventory.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import { type Candidate, type Setting, UNCHANGED } from '../candidate.ts'
import { type Failure, failureOf } from './failure.ts'
import type { Render } from './outputs.ts'
import { nestedValues, without } from './settings.ts'

export interface Simulation {
  readonly failures: readonly Failure[]
  /** A cluster was run for this candidate. */
  readonly isSimulated: boolean
}

/**
 * Identifies a workload by its kind, its template file and its number of containers. Names and other fields change with
 * almost any value.
 */
const signatureOf = (workload: Workload): string =>
  `${kindOf(workload.manifest)} ${workload.manifest.place.file} ${containersOf(workload).length}`

export const workloadSignatures = (manifests: readonly Manifest[]): readonly string[] =>
  inventoryOf(manifests).workloads.map(signatureOf)

/**
 * Whether the setting adds a container. Such settings are left out, because a generated container says nothing about
 * the chart.
 */
const addsContainer = ({ value }: Setting): boolean =>
  nestedValues(value).some((part) =>
    typeof part === 'string' ? /\bimage: /.test(part) : isMap(part) && 'image' in part,
  )

/**
 * Removes the settings that are not needed to produce the workload, because the result is reused for all later
 * candidates that have it.
 */
function smallestWith(shape: string, candidate: Candidate, render: Render): Candidate {
  const hasShape = (one: Candidate): boolean => workloadSignatures(render(one).manifests).includes(shape)
  const { releaseName: _, ...unnamed } = candidate
  return candidate.settings.reduce(
    (smallest, setting) => (hasShape(without(smallest, setting)) ? without(smallest, setting) : smallest),
    hasShape(unnamed) ? unnamed : candidate,
  )
}

function notReady(manifests: readonly Manifest[], options: ApplicationOptions): readonly Finding[] {
  const pods = inventoryOf(manifests).workloads.reduce((sum, { replicas }) => sum + replicas, 0)
  if (pods > MAX_PODS) return []
  const { onProgress: _, ...rest } = options
  const simulated = manifests.filter((one) => !isDefinition(one))
  return deploy(simulated, { ...rest, isClosed: false, isRelease: true }).findings.filter(
    ({ rule }) => rule === 'not-ready',
  )
}

export function simulatorOf(render: Render, options: ApplicationOptions): (candidate: Candidate) => Simulation {
  const baseline = render(UNCHANGED).manifests
  const verdicts = new Map<string, readonly Failure[]>(workloadSignatures(baseline).map((shape) => [shape, []]))
  const simulate = (shape: string, candidate: Candidate): readonly Failure[] => {
    const { manifests } = render(smallestWith(shape, candidate, render))
    const failures = notReady(manifests, options).map((finding) => failureOf(finding, manifests))
    const workloads = inventoryOf(manifests).workloads.filter((one) => signatureOf(one) === shape)
    return failures.filter(({ finding }) => workloads.some(({ manifest }) => titleOf(manifest) === finding.object))
  }
  return ({ settings, ...rest }) => {
    const candidate = { ...rest, settings: settings.filter((one) => !addsContainer(one)) }
    const shapes = [...new Set(workloadSignatures(render(candidate).manifests))]
    const unseen = shapes.filter((shape) => !verdicts.has(shape))
    for (const shape of unseen) verdicts.set(shape, simulate(shape, candidate))
    return { failures: shapes.flatMap((shape) => verdicts.get(shape)!), isSimulated: unseen.length > 0 }
  }
}
