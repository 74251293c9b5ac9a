/** Lists the course's figures: the title of each, by name. */

import { stillFigure } from '../../build/simulations/results.ts'
import { figureFiles, figureNameOf } from '../../features/figures/catalogue.ts'

export async function GET(): Promise<Response> {
  const names = figureFiles().map(figureNameOf)
  const titles = await Promise.all(names.map(async (name) => [name, (await stillFigure(name)).figure.title]))
  return Response.json(Object.fromEntries(titles))
}
