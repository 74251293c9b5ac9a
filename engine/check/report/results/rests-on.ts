/** The assumptions on which a passing result rests: the verdict `held`, or a workload that stays available in a scenario. */
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import type { Assumption, AssumptionTopic } from '../../model/assumption.ts'
import type { CheckResult } from '../../model/check-result.ts'
import type { ScenarioResult } from '../../model/scenario-result.ts'

/** What a report calls the assumptions of each topic beside a result. The comments say how they can hide a failure. */
export const ASSUMPTION_LABELS: Readonly<Record<AssumptionTopic, string>> = {
  // The real program may start slowly, fail its probes, crash, or drop requests when it stops.
  images: 'stand-in images',
  // The real cluster may have fewer nodes, zones or resources, or add and replace nodes differently.
  nodes: 'simulated nodes',
  // The real object may be missing, or have other content.
  objects: 'objects outside the input',
  // An operator may create, change or delete objects.
  'custom-resources': 'operators that did not run',
  // A webhook may deny or change an object, a volume may not be provisioned, and an autoscaler may scale.
  'add-ons': 'simulated add-ons',
  // What is deployed may differ from what was checked.
  input: 'one reading of the input',
  // The setting takes effect in a real cluster.
  behavior: 'unmodelled behavior',
  // A real server may need more CPU, have fewer workers, or wait longer for its calls.
  traffic: 'defaults of the traffic model',
}

export interface AssumedSubjects {
  readonly topic: AssumptionTopic
  readonly subjects: readonly string[]
}

export function subjectsByTopic(assumptions: readonly Assumption[]): readonly AssumedSubjects[] {
  const byTopic = groupBy(assumptions, ({ topic }) => topic)
  return (Object.keys(ASSUMPTION_LABELS) as readonly AssumptionTopic[]).flatMap((topic) => {
    const subjects = unique((byTopic.get(topic) ?? []).map(({ subject }) => subject))
    return subjects.length > 0 ? { topic, subjects } : []
  })
}

/** Empty if no expectation held. */
export const checkRestsOn = ({ expectations, assumptions }: CheckResult): readonly AssumedSubjects[] =>
  expectations.some(({ verdict }) => verdict === 'held') ? subjectsByTopic(assumptions) : []

/** Empty if no workload stayed available or finished. `assumptions` are those of the application. */
export function scenariosRestOn(
  scenarios: readonly ScenarioResult[],
  assumptions: readonly Assumption[],
): readonly AssumedSubjects[] {
  const outcomes = scenarios.flatMap(({ workloads }) => workloads)
  return outcomes.some(({ staysAvailable, finishes }) => staysAvailable || finishes) ? subjectsByTopic(assumptions) : []
}
