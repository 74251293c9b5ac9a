/** The results of `node scripts/course-replay/main.ts`, which are kept in the repository so that nothing else needs a real cluster. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { commandKeys, type Procedure } from './procedures.ts'

export const RESULTS_FILE = 'lessons/replay-results.generated.json'

/** `agreed` means that both the exit code and the output were compared, and matched. */
export type Outcome = 'agreed' | 'other output' | 'other exit code' | `not run: ${string}`

/** The reasons for a replay that broke off. The cause may be a busy machine or a real difference, so the lesson's note mentions it. */
export const INTERRUPTIONS = { timeout: 'the real cluster timed out', scene: 'its scene failed' }

export interface Result {
  /** A digest of the scene and all steps. */
  readonly version: string
  /** The keys of the commands with each outcome, separated by spaces. */
  readonly commands: Readonly<Partial<Record<Outcome, string>>>
  /** For a solution that ran to its end: whether both clusters then had the same Pods, in the same states. */
  readonly samePods?: boolean
}

/** By the name of the procedure. */
export type Results = Readonly<Record<string, Result>>

export const readResults = (root: string): Results => JSON.parse(readFileSync(join(root, RESULTS_FILE), 'utf8'))

export const hasRun = (outcome: string): boolean => !outcome.startsWith('not run')

/** One for each command. An edited command, and those after it, count as not replayed. */
export function outcomesOf(procedure: Procedure, results: Results): readonly Outcome[] {
  const groups = Object.entries(results[procedure.name]?.commands ?? {}) as [Outcome, string][]
  return commandKeys(procedure).map(
    (key) => groups.find(([, keys]) => keys.includes(key))?.[0] ?? 'not run: not replayed',
  )
}
