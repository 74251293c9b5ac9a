/** The learner's work on promises, in localStorage. It is exported, imported and erased with the progress. */
import type { PlannedFault } from '#engine/check/model/run-plan.ts'
import { type Files, isRepair, promiseIdOf } from '#exercises/promises/task.ts'
import { load, store, storedNames } from '../../platform/storage.ts'
import { saveProgress } from '../progress/progress.ts'
import { WORK_PREFIX } from './storage-key.ts'

const FORMAT = 'kubefold promise 1'

export const STAGES = ['write', 'attack', 'search', 'repair'] as const

export type PromiseStage = (typeof STAGES)[number]

export interface PromiseWork {
  readonly format: typeof FORMAT
  readonly stage: PromiseStage
  /** The stages whose goal the learner has reached. */
  readonly passed: readonly PromiseStage[]
  readonly condition: string
  /** The attack by hand. */
  readonly faults: readonly PlannedFault[]
  /** The files that the learner has edited. */
  readonly files: Files
  /** How many hints for the repair are shown. */
  readonly hints: number
  /** The last repair that kept the promise. Later edits do not lose it. */
  readonly kept?: Files
}

/** By the name of the promise. */
export type AllWork = Readonly<Record<string, PromiseWork>>

export const NO_WORK: PromiseWork = {
  format: FORMAT,
  stage: 'write',
  passed: [],
  condition: '',
  faults: [],
  files: {},
  hints: 0,
}

export const CONDITION_LENGTH = 10_000
const MAX_ITEMS = 100

const isListOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.length <= MAX_ITEMS && value.every(isItem)

const isStage = (value: unknown): boolean => STAGES.includes(value as PromiseStage)

const isAmount = (value: unknown): boolean => typeof value === 'number' && Number.isFinite(value) && value >= 0

function isFault(value: unknown): boolean {
  const { fault, target, at, duration } = Object(value)
  return typeof fault === 'string' && typeof target === 'string' && isAmount(at) && isAmount(duration)
}

function isWork(value: unknown): value is PromiseWork {
  const { format, stage, passed, condition, faults, files, hints, kept = {} } = Object(value)
  const hasStages = isStage(stage) && isListOf(passed, isStage)
  const hasCondition = typeof condition === 'string' && condition.length <= CONDITION_LENGTH
  const hasRepair = isRepair(files) && isRepair(kept) && isAmount(hints)
  return format === FORMAT && hasStages && hasCondition && isListOf(faults, isFault) && hasRepair
}

export const isAllWork = (value: unknown): value is AllWork =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && isListOf(Object.values(value), isWork)

export function loadWork(name: string): PromiseWork | undefined {
  const stored = load<unknown>('localStorage', WORK_PREFIX + name)
  return isWork(stored) ? stored : undefined
}

/** Rereads the stored work first, so that another tab's changes are preserved. A change that exceeds a limit is not stored. */
export function saveWork(name: string, change: Partial<PromiseWork>): boolean {
  const work = { ...NO_WORK, ...loadWork(name), ...change }
  if (!isWork(work)) return false
  if (change.kept) saveProgress(promiseIdOf(name), { done: true })
  return store('localStorage', WORK_PREFIX + name, work)
}

const namesWithWork = (): readonly string[] =>
  storedNames().flatMap((key) => (key.startsWith(WORK_PREFIX) ? [key.slice(WORK_PREFIX.length)] : []))

export const loadAllWork = (): AllWork =>
  Object.fromEntries(
    namesWithWork()
      .map((name) => [name, loadWork(name)])
      .filter(([, work]) => work),
  )

/** Where both have something, this browser's version stays. */
function mergeWork(local: PromiseWork | undefined, imported: PromiseWork): PromiseWork {
  if (!local) return imported
  return {
    ...imported,
    ...local,
    passed: [...new Set([...local.passed, ...imported.passed])],
    condition: local.condition || imported.condition,
    faults: local.faults.length > 0 ? local.faults : imported.faults,
    files: Object.keys(local.files).length > 0 ? local.files : imported.files,
    hints: Math.max(local.hints, imported.hints),
  }
}

export const importAllWork = (all: AllWork): boolean =>
  Object.entries(all)
    .map(([name, work]) => saveWork(name, mergeWork(loadWork(name), work)))
    .every(Boolean)

export function eraseAllWork(): void {
  for (const name of namesWithWork()) store('localStorage', WORK_PREFIX + name, undefined)
}
