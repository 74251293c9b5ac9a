/** Computes the first frame of a figure when the site is built. */
import '#engine/parts/index.ts'
import { FIGURE_PICTURE_NAMES } from '../pictures/names.ts'
import type { Figure } from './file/figure.ts'
import { loadPictureData } from './picture-data.ts'
import type { Frame } from './protocol.ts'
import { startFigure } from './run/commands.ts'
import { frameOf } from './run/frame.ts'

await Promise.all(FIGURE_PICTURE_NAMES.map(loadPictureData))

export const firstFrame = (figure: Figure): Frame => frameOf(startFigure(figure))
