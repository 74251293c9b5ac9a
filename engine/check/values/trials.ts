/** Renders and judges the candidates of one chart, each only once. Here a candidate is a list of parts, any of which can be left out. */
import { memoizeByString } from '../../std/cache.ts'
import { draw } from '../../std/draw.ts'
import { stringifyJson } from '../../std/int64.ts'
import type { Candidate, Setting } from './candidate.ts'
import type { Evaluator, Failure } from './judge/evaluator.ts'
import { shapesIn } from './judge/workloads.ts'
import type { ChartRenderer, RenderedCandidate } from './renderer.ts'

export type Part = Setting | { readonly releaseName: string } | { readonly apiVersion: string }

export type Parts = readonly Part[]

export const isSetting = (part: Part): part is Setting => 'path' in part

export const partsOf = ({ settings, releaseName, apiVersions = [] }: Candidate): Parts => [
  ...apiVersions.map((apiVersion) => ({ apiVersion })),
  ...settings,
  ...(releaseName === undefined ? [] : [{ releaseName }]),
]

export function candidateOf(parts: Parts): Candidate {
  const apiVersions = parts.flatMap((part) => ('apiVersion' in part ? part.apiVersion : []))
  const named = parts.findLast((part) => 'releaseName' in part)
  return { settings: parts.filter(isSetting), ...named, ...(apiVersions.length > 0 && { apiVersions }) }
}

export const partKey = (part: Part): string => stringifyJson(isSetting(part) ? [part.path, part.value] : part)

export const partsKey = (parts: Parts): string => parts.map(partKey).join('\n')

export function includes(whole: Parts, some: Parts): boolean {
  const keys = new Set(whole.map(partKey))
  return some.every((part) => keys.has(partKey(part)))
}

const digestOf = (text: string): number => draw(1, text) * 2 ** 52 + Math.floor(draw(2, text) * 2 ** 20)

/** A failure's key may quote a Secret, so only this digest leaves a thread or a shard. */
export const idOf = ({ key }: Failure): number => digestOf(key)

export interface Trial {
  /** Those that the user's own values do not have. */
  readonly failures: readonly Failure[]
  readonly rejection: string | undefined
  /** The refusal or the error that left it without manifests. Empty if there is none. */
  readonly renderError: string
  readonly hasObjects: boolean
  /** A digest for each kind of workload that the user's own values do not produce. */
  readonly workloads: readonly number[]
  /** Those that the user's own values do not take. */
  readonly branches: readonly number[]
}

export interface Trials {
  readonly renderer: ChartRenderer
  readonly evaluator: Evaluator
  /** The branches that the user's own values take. */
  readonly ownBranches: ReadonlySet<number>
  readonly trialOf: (parts: Parts) => Trial
  /** Like the `obstacle` of a trial, but only renders. */
  readonly renderErrorOf: (parts: Parts) => string
  /** For how many trials so far a cluster was simulated. */
  readonly simulations: () => number
  /** The work of the trials so far. One with few parts counts as about 1. */
  readonly effort: () => number
}

const obstacleIn = ({ rejection, manifests, findings }: RenderedCandidate): string =>
  rejection ?? ((manifests.length === 0 && findings.find(({ severity }) => severity !== 'note')?.message) || '')

function memoizeByParts<Answer extends object | string>(compute: (parts: Parts) => Answer): (parts: Parts) => Answer {
  let current: Parts = []
  const byKey = memoizeByString(() => compute(current))
  return (parts) => {
    current = parts
    return byKey(partsKey(parts))
  }
}

/** Many settings change many objects, which must all be rendered and validated again. */
const PARTS_PER_EFFORT = 64

export function trialsOf(renderer: ChartRenderer, evaluator: Evaluator): Trials {
  const own = evaluator.failuresOf(candidateOf([]))
  const [ownKeys, ownBranches] = [new Set(own.failures.map(({ key }) => key)), own.rendered.branches]
  const ownShapes = new Set(shapesIn(own.rendered.manifests))
  let [simulations, effort] = [0, 0]
  const trialOf = memoizeByParts((parts): Trial => {
    const { failures, rendered, isSimulated } = parts.length === 0 ? own : evaluator.failuresOf(candidateOf(parts))
    simulations += Number(isSimulated)
    effort += 1 + parts.length / PARTS_PER_EFFORT
    return {
      failures: failures.filter(({ key }) => !ownKeys.has(key)),
      rejection: rendered.rejection,
      renderError: obstacleIn(rendered),
      hasObjects: rendered.manifests.length > 0,
      workloads: [...new Set(shapesIn(rendered.manifests))].filter((shape) => !ownShapes.has(shape)).map(digestOf),
      branches: [...rendered.branches].filter((id) => !ownBranches.has(id)).sort((one, other) => one - other),
    }
  })
  const renderErrorOf = memoizeByParts((parts) => obstacleIn(renderer.render(candidateOf(parts))))
  return {
    renderer,
    evaluator,
    ownBranches,
    trialOf,
    renderErrorOf,
    simulations: () => simulations,
    effort: () => effort,
  }
}
