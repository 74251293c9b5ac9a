/**
 * Decides which objects of a candidate are installed and upgraded in a simulated cluster. A signature that has passed is not run again. One
 * that has failed is run for each distinct content, so that shrinking finds the values that really cause the failure. A signature belongs
 * to one stage, which is the installation or the upgrade. A part is the subset of the release that is simulated.
 */
import { boundedCache, lazy } from '../../../std/cache.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { isMap } from '../../../std/json-value.ts'
import type { ApplicationOptions } from '../../deploy/cluster/installation.ts'
import type { RenderCandidate } from '../../load/unused-values/outputs.ts'
import { nestedValues } from '../../load/unused-values/overrides.ts'
import type { Application } from '../../model/applications/application.ts'
import type { RenderedCandidate } from '../../model/applications/values-renderer.ts'
import { type Candidate, NO_OVERRIDES, type ValueOverride } from '../../model/findings/values-candidate.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type CandidateFailure, failsCandidate, toCandidateFailure } from './failure.ts'
import { installStage, type LifecycleStage, upgradeStage } from './lifecycle.ts'

export interface Simulation {
  readonly failures: readonly CandidateFailure[]
  /** A cluster was run for this candidate. */
  readonly isSimulated: boolean
}

/**
 * Whether the override adds a container. Such overrides are left out, because a generated container says nothing about
 * the chart.
 */
const addsContainer = ({ value }: ValueOverride): boolean =>
  nestedValues(value).some((part) =>
    typeof part === 'string' ? /\bimage: /.test(part) : isMap(part) && 'image' in part,
  )

type RunPart = (part: readonly Manifest[], rendered: RenderedCandidate) => readonly CandidateFailure[]

/**
 * Keeps the failures that the user's own values do not have. A part may fail only because the rest is absent, as when a Pod waits for
 * its database, so each failure is confirmed with the whole release. One that is not confirmed may still be real for a later candidate.
 */
export function confirmingRunner(stage: LifecycleStage, own: RenderedCandidate): RunPart {
  const run: RunPart = (part, rendered) =>
    stage
      .run(part, rendered)
      .filter(failsCandidate)
      .map((finding) => toCandidateFailure(finding, rendered.manifests))
  const keysOfWhole = (rendered: RenderedCandidate) =>
    lazy(() => new Set(run(rendered.manifests, rendered).map(({ key }) => key)))
  const ownKeys = keysOfWhole(own)
  const confirmed = new Set<string>()
  return (part, rendered) => {
    const wholeKeys = keysOfWhole(rendered)
    return run(part, rendered).filter(({ key }) => {
      if (!confirmed.has(key) && !ownKeys().has(key) && wholeKeys().has(key)) confirmed.add(key)
      return confirmed.has(key)
    })
  }
}

const MAX_CACHED_PARTS = 256

function stageSimulator(stage: LifecycleStage, own: RenderedCandidate): (rendered: RenderedCandidate) => Simulation {
  // The signatures of the user's own values count as passed, because the plain check covers them.
  const hasPassed = new Map(stage.signaturesOf(own).map(({ text }) => [text, true]))
  const failuresByContent = boundedCache<string, readonly CandidateFailure[]>(MAX_CACHED_PARTS)
  const run = confirmingRunner(stage, own)
  return (rendered) => {
    const open = stage.signaturesOf(rendered).filter(({ text }) => !hasPassed.get(text))
    if (open.length === 0) return { failures: [], isSimulated: false }
    const subjects = [...new Set(open.map(({ subject }) => subject))]
    const part = stage.partFor(subjects, rendered)
    const content = stringifyJson(part.map(({ object }) => object))
    const cached = failuresByContent.get(content)
    const failures = cached ?? run(part, rendered)
    failuresByContent.set(content, failures)
    const failed = failures.map(({ finding }) => finding.object)
    // If a failure belongs to none of the subjects, any of them may have caused it, so none counts as passed.
    const isAttributed = failed.every((title) => subjects.some((subject) => titleOf(subject) === title))
    for (const { subject, text } of open)
      hasPassed.set(text, hasPassed.get(text) !== false && isAttributed && !failed.includes(titleOf(subject)))
    return { failures, isSimulated: !cached }
  }
}

export function simulatorOf(
  application: Application,
  render: RenderCandidate,
  options: ApplicationOptions,
): (candidate: Candidate) => Simulation {
  const prepared = (candidate: Candidate): RenderedCandidate => {
    const { rendered, manifests } = render(candidate)
    return { ...rendered, manifests }
  }
  const stages = [installStage(application, options), upgradeStage(application, options)]
  const simulators = stages.map((stage) => stageSimulator(stage, prepared(NO_OVERRIDES)))
  return ({ overrides, ...rest }) => {
    const rendered = prepared({ ...rest, overrides: overrides.filter((override) => !addsContainer(override)) })
    const results = simulators.map((simulate) => simulate(rendered))
    return {
      failures: results.flatMap(({ failures }) => failures),
      isSimulated: results.some(({ isSimulated }) => isSimulated),
    }
  }
}
