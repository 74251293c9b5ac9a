/**
 * The simulations of the site's build. Each is a pure function of the text at a path (input.ts).
 * They are the first frames and the openings of figures, the home page's shop and promise, and the gallery's Checks.
 */
import type { CheckResult } from '#engine/check/model/results/check-result.ts'
import type { Figure } from '../../features/figures/file/figure.ts'
import { loadFigure } from '../../features/figures/load.ts'
import { recordOpening } from '../../features/figures/opening/record.ts'
import { firstFrame } from '../../features/figures/still.ts'
import type { StillFigure } from '../../features/figures/view/LiveFigure.tsx'
import { runGalleryCheck } from './counterexample.ts'
import { recordPromise } from './record-promise.ts'
import { runShowcase, type ShowcaseScene } from './showcase.ts'

const figures = new Map<string, Figure>()
const clusters = new Map<string, Figure['cluster']>()

/** The start of a figure and that of its cluster are memoized by identity. Sharing equal ones starts each only once. */
function sharedFigure(file: string, text: string): Figure {
  if (!figures.has(text)) {
    const { figure } = loadFigure(file, text)
    const clusterKey = JSON.stringify(figure.cluster)
    if (!clusters.has(clusterKey)) clusters.set(clusterKey, figure.cluster)
    figures.set(text, { ...figure, cluster: clusters.get(clusterKey)! })
  }
  return figures.get(text)!
}

export const SIMULATIONS = {
  still(file: string, text: string): StillFigure {
    const figure = sharedFigure(file, text)
    return { figure, still: firstFrame(figure) }
  },
  opening: (file: string, text: string): string => JSON.stringify(recordOpening(sharedFigure(file, text))),
  check: (_file: string, text: string): CheckResult => runGalleryCheck(text),
  promise: recordPromise,
  showcase: (_file: string, text: string): readonly ShowcaseScene[] => runShowcase(text),
}

export type Simulations = typeof SIMULATIONS
