/**
 * Assumes how long programs need to start. A stand-in otherwise starts at once, which hides a missing readiness probe and shortens every
 * outage. The times are steps of the experiment, so they need no deployment of their own, and a saved Check has them too.
 */

import type { Container } from '../../../../api/types.generated.ts'
import { secondsAllowedBy } from '../../../../kinds/core/pod/lifecycle.ts'
import { memoize } from '../../../../std/cache.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { type JsonObject, jsonTextAt } from '../../../../std/json-value.ts'
import { seconds } from '../../../../std/time.ts'
import { isServed } from '../../../fixes/remedies/related-objects.ts'
import { hasRollouts } from '../../../model/objects/workload.ts'
import type { ModelContainer } from '../../../model/risks/application-model.ts'
import { ORDINARY_PROGRAM } from '../../../model/runs/ordinary-program.ts'
import type { Subject } from '../experiment.ts'
import { remedyTargetOf } from '../suspects/fixes.ts'
import { type SubjectWorkload, workloadsOf } from '../targets.ts'

/**
 * Twice the start of an ordinary program. The usual preStop sleep is as long as that start, and would bridge it. A Check notices the last
 * failed request, but an experiment must show an outage that is long enough to rank.
 */
const ASSUMED_SECONDS = (2 * ORDINARY_PROGRAM.startup) / seconds(1)

/**
 * A guess must not get a container killed, so it takes at most half of the time that the probes allow.
 *
 * @internal Its boundaries are tested without a simulation.
 */
export function assumedSecondsOf({ startupProbe, livenessProbe }: Container): number {
  const probe = startupProbe ?? livenessProbe
  if (!probe) return ASSUMED_SECONDS
  return Math.min(ASSUMED_SECONDS, Math.floor(secondsAllowedBy(probe) / 2))
}

/** A start-up time would replace a modelled program with a stand-in, and a CPU limit can stretch a start whose `cpu` is stated. */
const isOpen = ({ isModelled, rule }: ModelContainer): boolean =>
  !isModelled && rule.startup === undefined && (rule.cpu as JsonObject | undefined)?.startup === undefined

/** The containers to which a Service sends requests, or else the first one. */
function serversOf(subject: Subject, workload: SubjectWorkload): readonly Container[] {
  const { containers } = workload.spec
  const served = containers.filter((container) => isServed(remedyTargetOf(subject, workload), container))
  return served.length > 0 ? served : containers.slice(0, 1)
}

/** By the `match` of a rule. A step changes all rules with that `match`, so the time has to suit all of their containers. */
const assumedTimesOf = memoize((subject: Subject): ReadonlyMap<string, number> => {
  const all = workloadsOf(subject).flatMap((workload) =>
    workload.model.containers.map((container) => {
      const { containers, initContainers = [] } = workload.spec
      const spec = [...containers, ...initContainers].find(({ name }) => name === container.name)!
      const isServer =
        hasRollouts(workload) && (spec.readinessProbe !== undefined || serversOf(subject, workload).includes(spec))
      return { match: String(container.rule.match), isServer, seconds: isOpen(container) ? assumedSecondsOf(spec) : 0 }
    }),
  )
  const times = [...groupBy(all, ({ match }) => match)]
    .filter(([, containers]) => containers.some(({ isServer }) => isServer))
    .map(([match, containers]) => [match, Math.min(...containers.map(({ seconds }) => seconds))] as const)
  return new Map(times.filter(([, seconds]) => seconds > 0))
})

/** The stated or assumed time of an image rule. It is for a step, which takes no range. */
export function startupOf(subject: Subject, match: string): string {
  const rule = subject.model.setup.images.find((one) => one.match === match)
  return (
    jsonTextAt(rule, 'startup', 'to') || jsonTextAt(rule, 'startup') || `${assumedTimesOf(subject).get(match) ?? 0}s`
  )
}

export const startTimeSteps = (subject: Subject): readonly JsonObject[] =>
  [...assumedTimesOf(subject).keys()].map((image) => ({ after: '0s', image, startup: startupOf(subject, image) }))

/**
 * Whether its new Pods answer their first requests only because the simulated program starts at once. A program that
 * kubefold models, such as nginx or PostgreSQL, keeps the quick start of its model, so its outages are shorter than
 * real ones. If it has a Service but no readiness or startup probe, an operation that replaces its Pods counts as not
 * tested.
 */
export const reliesOnInstantStart = (subject: Subject, workload: SubjectWorkload): boolean =>
  serversOf(subject, workload).some(({ name, readinessProbe, startupProbe }) => {
    const rule = workload.model.containers.find((container) => container.name === name)?.rule
    const hasTime = rule?.startup !== undefined || assumedTimesOf(subject).has(String(rule?.match))
    return !readinessProbe && !startupProbe && !hasTime
  })
