/** Loads the function that computes the data of a picture when it is first needed. */
import { lazyPart, registerPart } from '#engine/std/part.ts'
import type { FigureRun } from '../figures/run/state.ts'
import type { FigurePictureName, PictureName } from './names.ts'
import type { PictureData, PictureInFigure } from './picture.ts'

/** A picture exports `pictureData`, and a diagram exports `diagramData`. */
interface DataModule {
  readonly pictureData?: PictureData<unknown>
  /** `run.picture` is still that of the previous frame. */
  readonly diagramData?: (run: FigureRun) => unknown
  readonly inFigure?: PictureInFigure<unknown>
}

const PREFIX = 'picture/'

export const isPicturePart = (name: string): boolean => name.startsWith(PREFIX)

export async function loadPicturePart(name: string): Promise<void> {
  registerPart(name, await import(`../pictures/${name.slice(PREFIX.length)}/data.ts`))
}

/** For scripts, tests and the build, which load a picture before they use it. */
export const loadPictureData = (name: FigurePictureName): Promise<void> => loadPicturePart(PREFIX + name)

export const pictureModuleOf = (name: FigurePictureName): DataModule => lazyPart<DataModule>(PREFIX + name)()

export const pictureDataOf = (name: PictureName): PictureData<unknown> => pictureModuleOf(name).pictureData!
