/**
 * A promise is a Check whose manifests break it, and which a learner attacks and then repairs. This is what the page and
 * `kubefold grade` know of one. The module has no dependency on the simulation.
 */
import type { CheckResult } from '../../engine/check/model/results/check-result.ts'
import type { Sentence } from '../../engine/check/model/runs/recorded-run.ts'
import type { CheckSource } from '../../engine/check/model/runs/run-plan.ts'
import type { FaultKind } from '../../engine/search/faults/kinds.ts'
import { getOwn } from '../../engine/std/own.ts'
import type { Millis } from '../../engine/std/time.ts'

export const PROMISE_FILE = 'promise.yaml'
export const CHECK_FILE = 'check.yaml'

/** The text of each file, by its name. */
export type Files = Readonly<Record<string, string>>

/** What an attack by hand may use. It is the bound of the search. */
export interface AttackBudget {
  readonly kinds: readonly { readonly kind: FaultKind; readonly description: Sentence }[]
  readonly max: number
  /** The time in which faults may start. */
  readonly period: Millis
  readonly minInterval: Millis
  /** How long a fault may last, in ascending order. */
  readonly durations: readonly Millis[]
}

/** The first expectation of the Check, whose condition the learner writes. */
export interface OpenCondition {
  readonly keyword: 'always' | 'never'
  readonly answer: string
  /** The Check as data. Of its guards, only the waiting is left, so no other expectation can break. */
  readonly check: { readonly spec: { readonly expect: readonly object[] } }
}

/** The author's words for what the promise measures. With `good` and `bad`, the chart has those two levels and no number. */
export interface PromiseChart {
  readonly label: Sentence
  readonly good?: Sentence | undefined
  readonly bad?: Sentence | undefined
}

export interface PromiseTask {
  /** The name of its folder. */
  readonly name: string
  readonly title: Sentence
  /** The further expectations of the Check in words. They keep a repair from giving up something else. */
  readonly also: readonly Sentence[]
  readonly chart?: PromiseChart | undefined
  readonly mode: 'words' | 'read' | 'write'
  readonly hints: readonly Sentence[]
  readonly attackHint?: Sentence | undefined
  readonly conditionHint?: Sentence | undefined
  /** The Check, and the manifests before the repair. */
  readonly files: Files
  readonly editable: readonly string[]
  /** The Check with only its first expectation, because the others would give the attack away. Absent in the mode `words`. */
  readonly shownCheck?: string | undefined
  /** The files that the author's repair changes. */
  readonly solution: Files
  readonly budget: AttackBudget
  /** Set in the mode `write`. */
  readonly condition?: OpenCondition | undefined
}

/** The same promise for a reader who has not met CEL. */
export const inWords = (task: PromiseTask): PromiseTask => ({
  ...task,
  mode: 'words',
  shownCheck: undefined,
  condition: undefined,
})

/** Its id in the learner's progress, in a submission and in a gradebook. */
export const promiseIdOf = (name: string): string => `promise/${name}`

/**
 * The version of the course's promises. A repair is graded by the version that it was written for, and
 * exercises/versions/promises.json has the earlier ones.
 */
export const PROMISES_VERSION = 2

/** What the verdict on a repair depends on. */
export type PromiseFiles = Pick<PromiseTask, 'files' | 'editable'>

/** The most characters in all files of a repair. */
export const REPAIR_LENGTH = 100_000

export function isRepair(value: unknown): value is Files {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false
  const parts = Object.entries(value).flat()
  return parts.every((part) => typeof part === 'string') && parts.join('').length <= REPAIR_LENGTH
}

/** A repair replaces only editable files, so it can neither change the Check nor add a Config. */
export function repairedFiles({ files, editable }: PromiseFiles, repair: Files): Files {
  const edited = editable.map((name) => [name, getOwn(repair, name) ?? files[name]!])
  return { ...files, ...Object.fromEntries(edited) }
}

export const untitledSource = (task: PromiseFiles, repair: Files): CheckSource => ({
  files: repairedFiles(task, repair),
  path: CHECK_FILE,
})

export const repairedSource = (task: PromiseTask, repair: Files): CheckSource => ({
  ...untitledSource(task, repair),
  titles: [task.title, ...task.also],
})

/** The source in which the learner's condition is the only expectation that can break. */
export function withCondition(source: CheckSource, { keyword, check }: OpenCondition, condition: string): CheckSource {
  const [first, ...waits] = check.spec.expect
  const spec = { ...check.spec, expect: [{ ...first, [keyword]: condition }, ...waits] }
  return { path: source.path, files: { ...source.files, [CHECK_FILE]: JSON.stringify({ ...check, spec }, null, 2) } }
}

export type PromiseVerdict = 'kept' | 'broken' | 'inconclusive'

type Judged = Pick<CheckResult, 'expectations' | 'findings' | 'faultCoverage'>

/** A promise is kept only if each expectation was tested and held for every ordinary program, and the search decided every case within the bound. */
export function promiseVerdictOf({ expectations, findings, faultCoverage }: Judged): PromiseVerdict {
  if (expectations.some(({ verdict }) => verdict === 'broken')) return 'broken'
  const allHeld = expectations.length > 0 && expectations.every(({ verdict, onlyIf }) => verdict === 'held' && !onlyIf)
  const hasProblem = findings.some(({ severity, isInconclusive }) => severity === 'error' || isInconclusive)
  const cases = faultCoverage?.cases ?? []
  const isComplete = cases.every(({ decided, total, isTotalEstimated }) => decided >= total && !isTotalEstimated)
  return allHeld && !hasProblem && isComplete && cases.some(({ total }) => total > 0) ? 'kept' : 'inconclusive'
}
