/** Lists the course's figures: the title of each, by name. */

import { stillFigure } from '../../build/simulations/results.ts'
import { figureFiles, figureNameOf } from '../../features/figures/catalogue.ts'

export const GET = (): Response =>
  Response.json(
    Object.fromEntries(
      figureFiles()
        .map(figureNameOf)
        .map((name) => [name, stillFigure(name).figure.title]),
    ),
  )
