/** Finds the code that computes the data of a figure's picture. It is a part. */
import { lazyPart, registerPart } from '#engine/std/part.ts'
import { type FigurePictureName, isDiagram } from '../pictures/names.ts'
import type { PictureData, PictureInFigure } from '../pictures/picture.ts'
import type { FigureRun } from './run/state.ts'

/** A picture exports `pictureData`, and a diagram exports `diagramData`. */
interface DataModule {
  readonly pictureData?: PictureData<unknown>
  /** `run.picture` is still that of the previous frame. */
  readonly diagramData?: (run: FigureRun) => unknown
  readonly inFigure?: PictureInFigure<unknown>
}

const partOf = (name: FigurePictureName): string => `${isDiagram(name) ? 'figures/diagrams' : 'pictures'}/${name}/data`

/** For scripts, tests and the build, which load a picture before they use it. */
export async function loadPictureData(name: FigurePictureName): Promise<void> {
  const module = isDiagram(name) ? import(`./diagrams/${name}/data.ts`) : import(`../pictures/${name}/data.ts`)
  registerPart(partOf(name), await module)
}

export const pictureModuleOf = (name: FigurePictureName): DataModule => lazyPart<DataModule>(partOf(name))()
