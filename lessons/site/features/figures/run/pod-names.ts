/** Gives Pods with generated names short ones, such as `web A`, with letters in the order of their appearance. */
import type { Pod } from '#engine/api/types.generated.ts'
import { podLetters } from '#shared/drawing/pod-letters.ts'
import { ELLIPSIS } from '#shared/drawing/short-pod-name.ts'
import { shortNameOf } from '../../pictures/pod-choice.ts'
import type { Figure } from '../file/figure.ts'
import { shownPods } from './objects.ts'
import type { FigureRun } from './state.ts'

/** The reader must be able to find a Pod that another part of the figure calls by its real name. */
const printsRealNames = ({ show }: Figure): boolean =>
  show.output > 0 || show.events || show.picture !== undefined || show.objects.length > 0

function newName(figure: Figure, pod: Pod, taken: Iterable<string>): string {
  const name = shortNameOf(pod)
  if (!name.includes(ELLIPSIS) || printsRealNames(figure)) return name
  const stem = `${name.slice(0, name.indexOf(ELLIPSIS))} `
  return stem + podLetters([...taken].filter((other) => other.startsWith(stem)).length)
}

/** Of Pods that appear together, those without a node come last, so that the fourth Pod is the one that waits. */
export function podNamesOf({ figure, history, podNames }: FigureRun): FigureRun['podNames'] {
  const newPods = shownPods(figure, history.world)
    .filter(({ metadata }) => !podNames.has(metadata.name))
    .toSorted((a, b) => Number(!a.spec.nodeName) - Number(!b.spec.nodeName))
  if (newPods.length === 0) return podNames
  const names = new Map(podNames)
  for (const pod of newPods) names.set(pod.metadata.name, newName(figure, pod, names.values()))
  return names
}

export const podNameIn = (run: FigureRun, { metadata: { name } }: Pod): string =>
  run.podNames.get(name) ?? podNamesOf(run).get(name) ?? name
