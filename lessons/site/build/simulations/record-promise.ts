/** Records the run of a promise without faults, so that a page can show it before it loads the engine. */
import { playPlan } from '#engine/check/checks/playback/play.ts'
import { readPromiseFolder } from '#exercises/promises/disk.ts'
import { repairedSource } from '#exercises/promises/task.ts'
import { attackedRunOf } from '../../features/player/attacked-run.ts'
import type { GameProps } from '../../features/promises/Game.tsx'
import { SEED } from '../../features/promises/setting.ts'

export type RecordedPromise = Pick<GameProps, 'source' | 'budget' | 'labels' | 'opening'>

export function recordPromise(folder: string): RecordedPromise {
  const { task } = readPromiseFolder(folder)
  const source = repairedSource(task, {})
  const playback = playPlan(source, { seed: SEED, faults: [] })
  if ('findings' in playback) throw new Error(`${folder} cannot be played: ${playback.findings[0]?.message}`)
  return { source, budget: task.budget, labels: task.chart, opening: attackedRunOf(playback, task.budget.period) }
}
