/** Gives Pods with generated names short ones, such as `web A`, with letters in the order of their appearance. */
import type { Pod } from '#engine/api/types.generated.ts'
import { unique } from '#engine/std/lists.ts'
import { podLetters } from '#shared/drawing/pod-letters.ts'
import { shortNameOf } from '../../pictures/pod-choice.ts'
import type { Figure } from '../file/figure.ts'
import { shownPods } from './objects.ts'
import type { FigureRun } from './state.ts'

const RANDOM_SUFFIX = /-\w{5}$/

/** The reader must be able to find a Pod that another part of the figure calls by its real name. */
const printsRealNames = ({ show }: Figure): boolean =>
  show.output > 0 || show.events || show.picture !== undefined || show.objects.length > 0

/** Of Pods that appear together, those without a node come last, so that the fourth Pod is the one that waits. */
export function seenPodsOf({ figure, history, seenPods }: FigureRun): readonly string[] {
  const pods = shownPods(figure, history.world).toSorted((a, b) => Number(!a.spec.nodeName) - Number(!b.spec.nodeName))
  return unique([...seenPods, ...pods.map(shortNameOf)])
}

export function podNameIn(run: FigureRun, pod: Pod): string {
  const name = shortNameOf(pod)
  if (!pod.metadata.generateName || !RANDOM_SUFFIX.test(name) || printsRealNames(run.figure)) return name
  const stem = name.replace(RANDOM_SUFFIX, '')
  const seen = run.seenPods.includes(name) ? run.seenPods : seenPodsOf(run)
  return `${stem} ${podLetters(seen.filter((other) => other.replace(RANDOM_SUFFIX, '') === stem).indexOf(name))}`
}
