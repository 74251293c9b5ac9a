/** Finds the action of the learner whose consequences the map shows. */
import type { History, UserAction } from '#engine/cluster/history.ts'
import type { Millis } from '#engine/std/time.ts'

/** The learner's last action that may have changed the cluster. The clock and the numbers of the steps start at it. */
export interface Input {
  /** The number of facts before it, which identifies it. */
  readonly factCount: number
  readonly at: Millis
  /** Undefined for a fault that was caused with a button. */
  readonly line: string | undefined
}

const READING_PROGRAMS = 'why hint ls cat cd pwd clear sleep curl wget grep head tail wc sort jq less trace'.split(' ')

/** The verb may follow a namespace, as in `kubectl -n shop get pods`. */
const READING_KUBECTL =
  /^(kubectl|k) +((-n|--namespace)[ =]*\S+ +)?(get|describe|logs|top|events|explain|diff|wait|version|cluster-info|api-\w+|config|auth +(can-i|whoami)|rollout +(status|history))\b/

/** A line such as `kubectl get pods | grep web`. The learner looks at what an earlier command did, so its steps stay on the map. */
export const onlyReads = (line: string): boolean =>
  line
    .split(/[;|\n]|&&/)
    .map((command) => command.trim())
    .every((command) => !command || READING_KUBECTL.test(command) || READING_PROGRAMS.includes(command.split(' ')[0]!))

/** Keys, saved files and the ends of searches and downloads belong to a line. */
const PART_OF_A_LINE = /^(key|files?|search|url)\//

const isInput = ({ fact }: UserAction): boolean =>
  fact.type === 'line/entered' ? !onlyReads(fact.line) : !PART_OF_A_LINE.test(fact.type)

export function lastInputOf({ actions }: History): Input | undefined {
  const action = actions.findLast(isInput)
  if (!action) return undefined
  const { factCount, at, fact } = action
  return { factCount, at, line: fact.type === 'line/entered' ? fact.line : undefined }
}
