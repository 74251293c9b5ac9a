/** Computes the picture that a figure shows: its options, its data, the stage that it has reached, and its measures. */

import { PICTURE_MEASURE_PREFIX, usedPictureMeasures } from '../file/measure-names.ts'
import { pictureOptionsOf } from '../file/picture-options.ts'
import { pictureModuleOf } from '../picture-data.ts'
import type { FramePicture, Measures } from '../protocol.ts'
import { readingProblems } from './reading-problems.ts'
import { type FigureRun, hasPlayedPicture, ticksPerStage } from './state.ts'

/** A picture that repeats rests on its last stage for as long as this many stages. */
const RESTING_STAGES = 3

function stageOf(run: FigureRun): number {
  const { stages = 1 } = run.picture ?? {}
  const ticks = ticksPerStage(run.figure)
  if (ticks === 0) return stages - 1
  const passed = Math.floor(run.ticksSinceInput / ticks)
  return Math.min(stages - 1, run.figure.show.picture?.repeat ? passed % (stages + RESTING_STAGES) : passed)
}

export function pictureMeasures(run: FigureRun): Measures {
  const { figure, picture } = run
  if (!figure.show.picture || picture?.data === undefined) return {}
  const stage = stageOf(run)
  const measures = {
    stage,
    stages: picture.stages,
    done: Number(hasPlayedPicture(run)),
    ...pictureModuleOf(figure.show.picture.name).inFigure?.measures?.(picture.data, stage),
  }
  return Object.fromEntries(Object.entries(measures).map(([name, value]) => [PICTURE_MEASURE_PREFIX + name, value]))
}

/** A file is read without the picture's code, so the names of its measures are checked when it first has data. */
function checkMeasureNames(run: FigureRun): void {
  const known = Object.keys(pictureMeasures(run))
  const unknown = usedPictureMeasures(run.figure).find((name) => !known.includes(name))
  if (unknown !== undefined)
    throw new Error(`show.picture: there is no measure "${unknown}". Use one of: ${known.join(', ')}.`)
}

/** Computes the picture of the run's present cluster. */
export function withPicture(run: FigureRun): FigureRun {
  const { figure, history, choices, pressed } = run
  if (!figure.show.picture) return run
  const { pictureData, diagramData, inFigure } = pictureModuleOf(figure.show.picture.name)
  const options = pictureOptionsOf(figure, choices, pressed)
  const { world } = history
  const problems = diagramData && !run.picture ? readingProblems(figure, world) : []
  if (problems.length > 0) throw new Error(problems.join('\n'))
  const data = diagramData ? diagramData(run) : pictureData!(world, history, options).data
  if (data === undefined) return { ...run, picture: { options, data, world, stages: 1 } }
  const drawn = { ...run, picture: { options, data, world, stages: Math.max(1, inFigure?.stages?.(data) ?? 1) } }
  if (run.picture?.data === undefined) checkMeasureNames(drawn)
  return drawn
}

export const framePicture = (run: FigureRun): FramePicture | undefined =>
  run.picture && { options: run.picture.options, data: run.picture.data, stage: stageOf(run) }
