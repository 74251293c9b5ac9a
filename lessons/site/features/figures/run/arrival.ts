/** Moves a run to a later state of its cluster, and gives each new Pod a colour, a short name and a place. */
import type { History } from '#engine/cluster/history.ts'
import { toneKeysWith } from './details.ts'
import { shownPods } from './objects.ts'
import { podNamesOf } from './pod-names.ts'
import { podPlacesOf } from './pod-places.ts'
import type { FigureRun } from './state.ts'

export function arriveAt(run: FigureRun, history: History): FigureRun {
  const tones = toneKeysWith(run, shownPods(run.figure, history.world))
  const named = { ...run, history, tones, podNames: podNamesOf({ ...run, history }) }
  return { ...named, places: podPlacesOf(named) }
}
