/** The results of simulations, which the pages read from the cache. `scripts/site-simulations/` stores them first. */
import { readFileSync } from 'node:fs'
import type { CheckResult } from '#engine/check/model/check-result.ts'
import { lazyTable } from '#engine/std/cache.ts'
import { figureFileNamed } from '../../features/figures/catalogue.ts'
import type { StillFigure } from '../../features/figures/view/LiveFigure.tsx'
import type { CheckProgress } from '../../features/search/state.ts'
import { siteCache } from '../cache/store.ts'
import type { Simulations } from './engine.ts'
import type { ShowcaseScene } from './showcase.ts'

function resultOf<Kind extends keyof Simulations>(kind: Kind, file: string): ReturnType<Simulations[Kind]> {
  const result = siteCache().read<ReturnType<Simulations[Kind]>>([kind, readFileSync(file, 'utf8')])
  if (result === undefined)
    throw new Error(`${file} has not been simulated, because it or the code changed during the build. Build again.`)
  return result
}

export const stillFigure = lazyTable((name: string): StillFigure => resultOf('still', figureFileNamed(name)))

/** Returns the recording as JSON. */
export const recordedOpening = (name: string): string => resultOf('opening', figureFileNamed(name))

export const galleryResult = (name: string): CheckResult => resultOf('check', `lessons/gallery/${name}/check.yaml`)

export const showcaseScenes = (): readonly ShowcaseScene[] =>
  resultOf('showcase', 'lessons/site/build/simulations/shop.yaml')

export const homeSearch = (): CheckProgress => resultOf('search', 'lessons/site/build/simulations/promise.yaml')
