/** The wording for what the scenarios of an application have tried. Every format of the report uses it. */
import { coincidesWithRollout } from '../../../search/faults/catalogue.ts'
import { FAULT_KINDS } from '../../../search/faults/kinds.ts'
import { groupBy } from '../../../std/group-by.ts'
import { joinWords } from '../../../std/sentences.ts'
import type { ScenarioCoverage } from '../../model/runs/fault-coverage.ts'
import type { ScenarioResult } from '../../model/runs/scenario-result.ts'

const NOUNS: Readonly<Record<ScenarioCoverage['targetType'], readonly [one: string, several: string]>> = {
  node: ['node', 'nodes'],
  zone: ['zone', 'zones'],
  Pod: ['Pod', 'Pods'],
  workload: ['workload', 'workloads'],
  'pair of nodes': ['pair of nodes', 'pairs of nodes'],
  controller: ['controller', 'controllers'],
  target: ['target', 'targets'],
}

const MAX_NAMED_TARGETS = 3

/** `all 3 nodes`, `2 of 3 nodes (node-1, node-2)` */
function targetsText({ targetType, targets, total }: ScenarioCoverage, namesAll: boolean): string {
  const [one, several] = NOUNS[targetType]
  const all = `${total} ${total === 1 ? one : several}`
  const isComplete = targets.length >= total
  const share = isComplete ? `${total > 1 ? 'all ' : ''}${all}` : `${targets.length} of ${all}`
  const isNamed = targets.length > 0 && (namesAll || (!isComplete && targets.length <= MAX_NAMED_TARGETS))
  return isNamed ? `${share} (${targets.join(', ')})` : share
}

/** Says which faults were combined with a rollout or a crash, because an idle cluster would not notice them. */
function companionSentences(ran: readonly ScenarioResult[]): readonly string[] {
  const names = ran.map(({ scenario }) => scenario)
  const inRollout = FAULT_KINDS.filter((kind) => names.includes(kind) && coincidesWithRollout(kind))
  return [
    ...(inRollout.length > 0 ? [`${joinWords(inRollout, 'and')} coincided with a rollout.`] : []),
    ...(names.includes('RegistryOutage') ? ['RegistryOutage coincided with a container crash.'] : []),
  ]
}

/** One line, or none if no scenario ran. `namesAll` names every target, however many there are. */
export function scenarioCoverageLines(scenarios: readonly ScenarioResult[], namesAll = false): readonly string[] {
  const ran = scenarios.filter(({ workloads }) => workloads.length > 0)
  if (ran.length === 0) return []
  const byTargets = groupBy(ran, ({ coverage }) => (coverage ? ` on ${targetsText(coverage, namesAll)}` : ''))
  const parts = [...byTargets].map(([targets, same]) => {
    const names = same.map(({ scenario }) => scenario)
    return `${joinWords(names, 'and')}${targets}`
  })
  const tried = `Tried: ${parts.join('; ')}. Each started from the steady state, under 1 seed.`
  return [[tried, ...companionSentences(ran)].join(' ')]
}
