/** The suspects for requests that reach a Pod which no longer answers. */
import type { Container } from '../../../../api/types.generated.ts'
import { SLEEP_MARGIN_SECONDS } from '../../../../diagnosis/causes/outages/lifecycle.ts'
import { earlySidecarCauses, likelyPortsOf } from '../../../../diagnosis/outages/containers.ts'
import type { WorkloadOutage } from '../../../../diagnosis/outages/outage.ts'
import { adjustedRemedies } from '../../../fixes/remedies/adjustments.ts'
import { longestSleepOf } from '../../../fixes/remedies/shutdown.ts'
import { whyLeftAlone } from '../../../fixes/remedies/single-instance.ts'
import type { CandidateFix, Suspect } from '../experiment.ts'
import { type Blame, type CauseOfType, type Refinement, wordedSuspect } from './blame.ts'
import { fixesFor, fixOf } from './fixes.ts'
import { singleInstanceSuspect } from './redundancy.ts'

/** A sleep whose length the experiment or the manifest gives. */
export function sleepFixes(
  { target }: Pick<Blame, 'target'>,
  seconds: number,
  container?: string,
): readonly CandidateFix[] {
  const sleeps = adjustedRemedies(target, { type: 'pre-stop-sleep', seconds }).filter(
    (sleep) => container === undefined || sleep.container === container,
  )
  return sleeps.length > 0 ? [fixOf(sleeps)] : []
}

export function refineEarlyShutdown(
  blame: Blame,
  { preStop, endpointDelay = 0 }: CauseOfType<'early-shutdown'>,
): Refinement {
  const { target, workload } = blame
  if (whyLeftAlone(target)) return singleInstanceSuspect(blame)
  // Every container gets the sleep, or else a sidecar would exit first.
  const fixes = fixesFor(target, { type: 'early-shutdown', endpointDelay })
  if (preStop !== 'runs-in-image') return { fixes }
  return { fixes, guess: `it is not known how long the preStop hook of ${workload.model.name} takes` }
}

/** The model of the application says which containers need each other. */
export function sidecarSuspects(blame: Blame, outage: WorkloadOutage): readonly Suspect[] {
  const { subject, workload } = blame
  const { manifest, model, spec } = workload
  const localCalls = subject.model.calls.filter(({ from, to }) => from === model.workload && to === from)
  const mayServe = (sidecar: Container, url: string): boolean =>
    spec.containers.length === 2 || likelyPortsOf(sidecar).includes(Number(/:(\d+)/.exec(url)?.[1] ?? 80))
  const needs = (server: Container, sidecar: Container): boolean =>
    model.containers.some(({ name, rule }) => name === sidecar.name && rule.meshProxy === true) ||
    localCalls.some(({ container, url }) => container === server.name && mayServe(sidecar, url))
  const seconds = Math.max(Math.ceil(longestSleepOf(workload)), SLEEP_MARGIN_SECONDS) + SLEEP_MARGIN_SECONDS
  return earlySidecarCauses(outage, needs).map(({ cause, field }) => ({
    ...wordedSuspect(cause, { manifest, field }, model.name),
    fixes: [seconds, 4 * seconds].flatMap((length) => sleepFixes(blame, length, cause.sidecar)),
  }))
}
