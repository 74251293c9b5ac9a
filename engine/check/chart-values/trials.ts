/**
 * Runs and caches trials. A trial evaluates one candidate, given as a list of changes, and compares it with the baseline, which
 * here is the chart with the user's own values, and not a file of known findings.
 */
import { boundedCache, LIST_GENERATION, memoize } from '../../std/cache.ts'
import { draw } from '../../std/draw.ts'
import { stringifyJson } from '../../std/int64.ts'
import type { ChartRenderer, RenderedCandidate } from '../model/applications/values-renderer.ts'
import type { Candidate, ValueOverride } from '../model/findings/values-candidate.ts'
import type { Evaluator } from './evaluate/evaluator.ts'
import { failedTemplateOf } from './evaluate/failed-template.ts'
import type { CandidateFailure } from './evaluate/failure.ts'
import { lifecycleSignatures } from './evaluate/signatures.ts'

/** One part of a candidate: a Helm value, the release name, or an extra API version for `.Capabilities`. */
export type Change = ValueOverride | { readonly releaseName: string } | { readonly apiVersion: string }

export type Changes = readonly Change[]

export const isValueOverride = (change: Change): change is ValueOverride => 'path' in change

export const changesOf = ({ overrides, releaseName, apiVersions = [] }: Candidate): Changes => [
  ...apiVersions.map((apiVersion) => ({ apiVersion })),
  ...overrides,
  ...(releaseName === undefined ? [] : [{ releaseName }]),
]

export function candidateOf(changes: Changes): Candidate {
  const apiVersions = changes.flatMap((change) => ('apiVersion' in change ? change.apiVersion : []))
  const named = changes.findLast((change) => 'releaseName' in change)
  return { overrides: changes.filter(isValueOverride), ...named, ...(apiVersions.length > 0 && { apiVersions }) }
}

export const changeKey = memoize(
  (change: Change): string => stringifyJson(isValueOverride(change) ? [change.path, change.value] : change),
  LIST_GENERATION,
)

export const changesKey = (changes: Changes): string => changes.map(changeKey).join('\n')

/** Whether `whole` contains every change of `some`. */
export function includesAllChanges(whole: Changes, some: Changes): boolean {
  const keys = new Set(whole.map(changeKey))
  return some.every((change) => keys.has(changeKey(change)))
}

/**
 * A hash of 52 bits. `draw` maps a seed and a text to a fraction: one gives the upper 32 bits, and another the lower
 * 20.
 */
const digestOf = (text: string): number => draw(1, text) * 2 ** 52 + Math.floor(draw(2, text) * 2 ** 20)

/** A failure's key may quote a Secret, so only this digest leaves a thread or a shard. */
export const failureIdOf = ({ key }: CandidateFailure): number => digestOf(key)

export interface Trial {
  /** The failures that the baseline does not have. */
  readonly failures: readonly CandidateFailure[]
  /** The message with which the chart rejected the values, by `required`, `fail` or its schema. */
  readonly rejection: string | undefined
  /** The rejection or the error that prevented rendering. It is empty if there is none. */
  readonly renderError: string
  readonly failedTemplate: string | undefined
  readonly hasObjects: boolean
  /** A digest for each signature of a workload, hook or claim that the user's own values do not produce. */
  readonly workloads: readonly number[]
  /** The ids of the template branches that the baseline does not take. */
  readonly branches: readonly number[]
}

/** Leaves out the parts of a trial that a question does not need. */
export interface TrialScope {
  readonly skipsSimulation?: boolean
  readonly onlyTemplates?: string | undefined
}

export interface TrialRunner {
  readonly renderer: ChartRenderer
  readonly evaluator: Evaluator
  /** The branches that the user's own values take. */
  readonly baselineBranches: ReadonlySet<number>
  readonly trialOf: (changes: Changes, scope?: TrialScope) => Trial
  /** Returns the `renderError` of a candidate without validating its objects. */
  readonly renderErrorOf: (changes: Changes, scope?: TrialScope) => string
  /** For how many trials so far a cluster was simulated. */
  readonly simulations: () => number
  /** The work of the trials so far. One with few changes counts as about 1. */
  readonly effort: () => number
}

/** The result is only compared with other render errors, except that a rejection is in the chart's own words. */
function renderErrorIn({ rejection, manifests, findings }: RenderedCandidate): string {
  if (rejection !== undefined) return rejection
  if (manifests.length > 0) return ''
  return findings.find(({ severity }) => severity !== 'note')?.message ?? ''
}

function memoizeByChanges<Answer extends object | string>(
  compute: (candidate: Candidate, scope: TrialScope) => Answer,
): (changes: Changes, scope?: TrialScope) => Answer {
  const answers = boundedCache<string, Answer>()
  return (changes, scope = {}) => {
    const { skipsSimulation = false, onlyTemplates = '' } = scope
    const key = `${skipsSimulation} ${onlyTemplates}\n${changesKey(changes)}`
    const answer =
      answers.get(key) ?? compute({ ...candidateOf(changes), ...(onlyTemplates && { onlyTemplates }) }, scope)
    answers.set(key, answer)
    return answer
  }
}

export function trialsOf(renderer: ChartRenderer, evaluator: Evaluator): TrialRunner {
  const baseline = evaluator.failuresOf(candidateOf([]))
  const baselineKeys = new Set(baseline.failures.map(({ key }) => key))
  const baselineBranches = baseline.rendered.branches
  const baselineWorkloads = new Set(lifecycleSignatures(baseline.rendered))
  let simulations = 0
  const trialOf = memoizeByChanges((candidate, { skipsSimulation }): Trial => {
    const { failures, rendered, isSimulated } = evaluator.failuresOf(candidate, skipsSimulation)
    simulations += Number(isSimulated)
    return {
      failures: failures.filter(({ key }) => !baselineKeys.has(key)),
      rejection: rendered.rejection,
      renderError: renderErrorIn(rendered),
      failedTemplate: failedTemplateOf(rendered),
      hasObjects: rendered.manifests.length > 0,
      workloads: [...new Set(lifecycleSignatures(rendered))]
        .filter((signature) => !baselineWorkloads.has(signature))
        .map(digestOf),
      branches: [...rendered.branches].filter((id) => !baselineBranches.has(id)).sort((a, b) => a - b),
    }
  })
  const renderErrorOf = memoizeByChanges((candidate) => renderErrorIn(renderer.render(candidate)))
  return {
    renderer,
    evaluator,
    baselineBranches,
    trialOf,
    renderErrorOf,
    simulations: () => simulations,
    effort: evaluator.effort,
  }
}
