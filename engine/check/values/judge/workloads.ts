/** Simulates the workloads that the user's own values do not produce, each of them once. */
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
import { partsOf, without } from './settings.ts'

export interface Simulation {
  readonly failures: readonly Failure[]
  /** A cluster was run for this candidate. */
  readonly isSimulated: boolean
}

/** Names and fields change with almost any value. A workload is new if its template, its kind or its number of containers is. */
const shapeOf = (workload: Workload): string =>
  `${kindOf(workload.manifest)} ${workload.manifest.place.file} ${containersOf(workload).length}`

export const shapesIn = (manifests: readonly Manifest[]): readonly string[] =>
  inventoryOf(manifests).workloads.map(shapeOf)

/** Whether a made-up container runs says nothing about the chart. */
const addsContainer = ({ value }: Setting): boolean =>
  partsOf(value).some((part) => (typeof part === 'string' ? /\bimage: /.test(part) : isMap(part) && 'image' in part))

/** The other settings of the first candidate that has a workload must not decide the verdict for all later ones. */
function smallestWith(shape: string, candidate: Candidate, render: Render): Candidate {
  const hasShape = (one: Candidate): boolean => shapesIn(render(one).manifests).includes(shape)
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
  const own = render(UNCHANGED).manifests
  const verdicts = new Map<string, readonly Failure[]>(shapesIn(own).map((shape) => [shape, []]))
  const simulate = (shape: string, candidate: Candidate): readonly Failure[] => {
    const { manifests } = render(smallestWith(shape, candidate, render))
    const failures = notReady(manifests, options).map((finding) => failureOf(finding, manifests))
    const workloads = inventoryOf(manifests).workloads.filter((one) => shapeOf(one) === shape)
    return failures.filter(({ finding }) => workloads.some(({ manifest }) => titleOf(manifest) === finding.object))
  }
  return ({ settings, ...rest }) => {
    const candidate = { ...rest, settings: settings.filter((one) => !addsContainer(one)) }
    const shapes = [...new Set(shapesIn(render(candidate).manifests))]
    const unseen = shapes.filter((shape) => !verdicts.has(shape))
    for (const shape of unseen) verdicts.set(shape, simulate(shape, candidate))
    return { failures: shapes.flatMap((shape) => verdicts.get(shape)!), isSimulated: unseen.length > 0 }
  }
}
