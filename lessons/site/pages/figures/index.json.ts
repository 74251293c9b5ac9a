/** Lists the course's figures: the title of each, by name. */
import { figureFiles, figureNameOf } from '../../figures/catalogue.ts'
import { stillFigure } from '../../simulations/results.ts'

export const GET = (): Response =>
  Response.json(
    Object.fromEntries(
      figureFiles()
        .map(figureNameOf)
        .map((name) => [name, stillFigure(name).figure.title]),
    ),
  )
