/** Loads the function that computes the data of a picture when it is first needed. */
import { lazyPart, registerPart } from '#engine/std/part.ts'
import { type FigurePictureName, isDiagram, type PictureName } from '../pictures/names.ts'
import type { PictureData, PictureInFigure } from '../pictures/picture.ts'
import type { FigureRun } from './run/state.ts'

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
  const folder = name.slice(PREFIX.length)
  const module = isDiagram(folder) ? import(`./diagrams/${folder}/data.ts`) : import(`../pictures/${folder}/data.ts`)
  registerPart(name, await module)
}

/** For scripts, tests and the build, which load a picture before they use it. */
export const loadPictureData = (name: FigurePictureName): Promise<void> => loadPicturePart(PREFIX + name)

export const pictureModuleOf = (name: FigurePictureName): DataModule => lazyPart<DataModule>(PREFIX + name)()

export const pictureDataOf = (name: PictureName): PictureData<unknown> => pictureModuleOf(name).pictureData!
