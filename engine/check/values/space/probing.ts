/**
 * Does trial renders of a chart before `kubefold check --search-values` starts. They find the custom APIs that it asks for, and the masking
 * settings: changed Helm values, like `--set` flags, that stop the chart from rendering and so would hide other bugs. The `SearchSpace`
 * that is returned records both.
 */
import type { Setting } from '../candidate.ts'
import type { ChartRenderer } from '../renderer.ts'
import { candidateOf, type SearchSpace } from './packing.ts'

const MAX_RENDERS = 120
/** Marks an error in which the chart rejects the values on purpose, which is not a bug of the chart. */
const REFUSED = 'refused: '
/** These APIs stand for another platform, on which charts behave differently throughout. */
const PLATFORM_API = /openshift\.io|gke\.io|cloud\.google\.com/

export interface Probed {
  readonly space: SearchSpace
  /** For each masking setting that caused a template error, the list of settings that reproduces the error. */
  readonly failing: readonly (readonly Setting[])[]
}

/** Binary search for the least length for which `isBad` holds, given that it does for `length` and not for `good`. */
function firstBad(good: number, length: number, isBad: (length: number) => boolean): number {
  if (length - good <= 1) return length
  const middle = (good + length) >> 1
  return isBad(middle) ? firstBad(good, middle, isBad) : firstBad(middle, length, isBad)
}

/** Renders each large list of settings from `packsOf`. If that fails, it bisects the list, removes the masking setting, and retries. */
export function probe(
  renderer: ChartRenderer,
  start: SearchSpace,
  packsOf: (space: SearchSpace) => readonly (readonly Setting[])[],
): Probed {
  const masking = new Set(start.masking)
  const apiVersions: string[] = []
  const space: SearchSpace = { ...start, masking, apiVersions }
  const failing: (readonly Setting[])[] = []
  let renders = 0
  /** Why nothing is rendered, or undefined. */
  const renderErrorOf = (settings: readonly Setting[]): string | undefined => {
    renders++
    const { rejection, manifests, findings, missedApiVersions } = renderer.render(candidateOf(space, settings))
    const missed = missedApiVersions.filter((one) => !PLATFORM_API.test(one) && !apiVersions.includes(one))
    apiVersions.push(...new Set(missed))
    if (missed.length > 0 && renders < MAX_RENDERS) return renderErrorOf(settings)
    const error = manifests.length === 0 ? findings.find(({ severity }) => severity === 'error') : undefined
    // The line of a YAML error moves with other settings.
    return rejection === undefined ? error?.message.replace(/line \d+.*/s, '') : REFUSED + rejection
  }
  if (renderErrorOf([]) !== undefined) return { space, failing }
  for (const pack of packsOf(space)) {
    let settings = pack.filter((one) => !masking.has(one))
    while (renders < MAX_RENDERS && settings.length > 0) {
      const renderError = renderErrorOf(settings)
      if (renderError === undefined) break
      const length = firstBad(0, settings.length, (count) => renderErrorOf(settings.slice(0, count)) === renderError)
      if (!renderError.startsWith(REFUSED)) failing.push(settings.slice(0, length))
      masking.add(settings[length - 1]!)
      settings = settings.toSpliced(length - 1, 1)
    }
  }
  return { space, failing }
}
