/** The figures that have a recorded opening: the first one of each lesson. */
import { lazy } from '#engine/std/cache.ts'
import { figureFiles, figureNameOf, lessonOf } from '../catalogue.ts'

const firstFigureIn = (text: string): string | undefined => /<Figure name="([^"]+)"/.exec(text)?.[1]

/** The reader has to scroll to any other figure, and that loads the engine. */
export const namesWithOpening = lazy((): readonly string[] =>
  figureFiles()
    .filter((file) => firstFigureIn(lessonOf(file, 'en')) === figureNameOf(file))
    .map(figureNameOf),
)
