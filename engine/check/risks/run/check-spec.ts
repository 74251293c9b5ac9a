/** Writes an experiment as the `spec` of a Check. */
import type { JsonObject } from '../../../std/json-value.ts'
import type { CheckSetup } from '../../model/risks/application-model.ts'
import type { Experiment, Watch } from '../experiment/experiment.ts'

/** The fields of an image rule that say to which containers it applies. */
const scopeOf = ({ match, container, workload }: JsonObject): string => JSON.stringify([match, container, workload])

export function setupWith(base: CheckSetup, changes: Partial<CheckSetup> = {}): CheckSetup {
  const { images = [] } = changes
  const replacementOf = (rule: JsonObject): JsonObject => images.find((one) => scopeOf(one) === scopeOf(rule)) ?? rule
  const added = images.filter((one) => base.images.every((rule) => scopeOf(rule) !== scopeOf(one)))
  return { ...base, ...changes, images: [...added, ...base.images.map(replacementOf)] }
}

export function sourcesOfWatch(watch: Watch, { traffic }: CheckSetup): readonly string[] {
  return watch.type === 'requests' ? (watch.sources ?? traffic.map(({ name }) => String(name))) : []
}

export const failedRequestsAtMost = (source: string, limit: number): string =>
  `failedRequests('${source}') ${limit === 0 ? '==' : '<='} ${limit}`

export function expectationOf(watch: Watch, setup: CheckSetup): JsonObject {
  if (watch.type !== 'requests') return watch.expect
  const conditions = sourcesOfWatch(watch, setup).map((source) => failedRequestsAtMost(source, 0))
  return { always: conditions.join(' && ') || 'true' }
}

/** A Check may not have an empty list. */
export function specOf(
  setup: CheckSetup,
  { steps, duration }: Pick<Experiment, 'steps' | 'duration'>,
  expect: readonly JsonObject[],
): JsonObject {
  const fields = Object.entries({ ...setup, steps, duration, expect })
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined && value.length > 0)) as JsonObject
}
