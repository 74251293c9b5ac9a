/** The results of simulations, for the pages. In a build, `scripts/site-simulations/` has stored them in the cache first. */
import type { CheckResult } from '#engine/check/model/results/check-result.ts'
import { lazyTable } from '#engine/std/cache.ts'
import { figureFileNamed } from '../../features/figures/catalogue.ts'
import type { StillFigure } from '../../features/figures/view/LiveFigure.tsx'
import { HOME_PROMISE } from '../../features/promises/catalogue.ts'
import { siteCache } from '../cache/store.ts'
import type { Simulations } from './engine.ts'
import { inputText } from './input.ts'
import type { RecordedPromise } from './record-promise.ts'
import type { ShowcaseScene } from './showcase.ts'

declare global {
  /** Set by the development server. It is global because Vite evaluates this module again after an edit. */
  var simulateOnRequest: ((kind: keyof Simulations, file: string) => Promise<unknown>) | undefined
}

type Result<Kind extends keyof Simulations> = ReturnType<Simulations[Kind]>

async function resultOf<Kind extends keyof Simulations>(kind: Kind, file: string): Promise<Result<Kind>> {
  if (globalThis.simulateOnRequest) return (await globalThis.simulateOnRequest(kind, file)) as Result<Kind>
  const result = siteCache().read<Result<Kind>>([kind, inputText(file)])
  if (result === undefined)
    throw new Error(`${file} has not been simulated, because it or the code changed during the build. Build again.`)
  return result
}

export const stillFigure = lazyTable((name: string): Promise<StillFigure> => resultOf('still', figureFileNamed(name)))

/** Returns the recording as JSON. */
export const recordedOpening = (name: string): Promise<string> => resultOf('opening', figureFileNamed(name))

export const galleryResult = (name: string): Promise<CheckResult> =>
  resultOf('check', `lessons/gallery/${name}/check.yaml`)

export const showcaseScenes = (): Promise<readonly ShowcaseScene[]> =>
  resultOf('showcase', 'lessons/site/build/simulations/shop.yaml')

export const homePromise = (): Promise<RecordedPromise> => resultOf('promise', HOME_PROMISE)
