/** The assumptions on which a passing result rests: the verdict `held`, or a workload that stays available in a scenario. */
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import type { Assumption, AssumptionTopic } from '../../model/objects/assumption.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import type { ScenarioResult } from '../../model/runs/scenario-result.ts'

/** The assumptions of each topic as a clause, for the line beside a result. The comments say how they can hide a failure. */
export const ASSUMPTION_CLAUSES: Readonly<Record<AssumptionTopic, string>> = {
  // The real program may start slowly, fail its probes, crash, or drop requests when it stops.
  images: 'your images work like their stand-ins',
  // The real cluster may have fewer nodes, zones or resources, or add and replace nodes differently.
  nodes: 'your nodes are like the simulated ones',
  // The real object may be missing, or have other content.
  objects: 'the cluster has what the files lack',
  // An operator may create, change or delete objects.
  'custom-resources': 'your operators work',
  // A webhook may deny or change an object, a volume may not be provisioned, and an autoscaler may scale.
  'add-ons': 'your add-ons work',
  // What is deployed may differ from what was checked.
  input: 'the files are deployed as they were read',
  // The setting takes effect in a real cluster.
  behavior: 'unmodelled behavior does no harm',
  // A real server may need more CPU, have fewer workers, or wait longer for its calls.
  traffic: 'the defaults of the traffic model fit',
}

export interface AssumedSubjects {
  readonly topic: AssumptionTopic
  readonly subjects: readonly string[]
}

export function subjectsByTopic(assumptions: readonly Assumption[]): readonly AssumedSubjects[] {
  const byTopic = groupBy(assumptions, ({ topic }) => topic)
  return (Object.keys(ASSUMPTION_CLAUSES) as readonly AssumptionTopic[]).flatMap((topic) => {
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
