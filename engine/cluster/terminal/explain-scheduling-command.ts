/**
 * `explain-scheduling POD` prints the scheduler's filter results and plugin scores for each node, as if the Pod were
 * scheduled now. A real scheduler logs these at high verbosity.
 */

import type { Pod } from '../../api/types.generated.ts'
import { collectionOf } from '../../etcd/store.ts'
import type { CommandResult } from '../../shell/command.ts'
import { getSorted } from '../../std/sorted.ts'
import { alignRows } from '../../std/tabwriter.ts'
import {
  explainPodScheduling,
  type NodeResult,
  type Rejection,
  type SchedulingExplanation,
} from '../scheduling-explanation.ts'
import { storeOf, type World } from '../world.ts'

const formatRejection = (subject: string, { plugin, reasons }: Rejection): string =>
  `${subject}: ${reasons.join(', ')} (${plugin})\n`

/** Formats one row per plugin and one column per node. */
function formatScores({ scorers }: SchedulingExplanation, nodes: readonly NodeResult[]): string {
  return alignRows([
    ['', ...nodes.map(({ name }) => name)],
    ...scorers.map(({ name }, index) => [name, ...nodes.map(({ scores }) => String(scores[index]))]),
    ['Total', ...nodes.map(({ total }) => String(total))],
  ])
}

const USAGE = `usage: explain-scheduling [NAMESPACE/]POD

Run the scheduler's filter and score plugins for a Pod, as if it were scheduled now. Prints the reason for each
node that is filtered out, then the weighted score of each plugin for the feasible nodes. The highest total wins.
`

export function explainScheduling(world: World, [, name = '']: readonly string[]): CommandResult {
  if (name === '--help' || name === '-h') return { out: USAGE }
  if (name === '') return { err: USAGE, code: 1 }
  const key = name.includes('/') ? name : `default/${name}`
  const pod = getSorted(collectionOf(storeOf(world), 'pods').objects, key) as Pod | undefined
  if (!pod) return { err: `explain-scheduling: Pod ${key} not found\n`, code: 1 }
  const explanation = explainPodScheduling(world, pod)
  if (!explanation)
    return {
      err: `explain-scheduling: Pod ${key}: spec.schedulerName "${pod.spec.schedulerName}" matches no scheduler profile\n`,
      code: 1,
    }
  if (explanation.rejection) return { out: formatRejection('all nodes', explanation.rejection), code: 1 }
  const rejected = explanation.nodes.map(({ name, rejection }) => (rejection ? formatRejection(name, rejection) : ''))
  const feasible = explanation.nodes.filter(({ rejection }) => !rejection)
  if (feasible.length === 0) return { out: rejected.join(''), code: 1 }
  return { out: rejected.join('') + formatScores(explanation, feasible) }
}
