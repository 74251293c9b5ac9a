/** Lets each Pod keep its place on the board while others come and go. */
import type { Pod } from '#engine/api/types.generated.ts'
import { unique } from '#engine/std/lists.ts'
import { groupAreaId, nodeAreaId, RECORDS_AREA } from '../board-ids.ts'
import { type Figure, showsRecordsOf } from '../file/figure.ts'
import type { PodPlaces } from '../protocol.ts'
import { groupOf, shownPods } from './objects.ts'
import type { FigureRun } from './state.ts'

function areasOf(figure: Figure, pod: Pod): readonly string[] {
  const node = pod.spec.nodeName ?? ''
  const isInGroup = figure.show.groups.length > 0 && !(node === '' && figure.show.pending)
  const own = isInGroup ? groupAreaId(groupOf(figure, pod)) : nodeAreaId(node)
  return showsRecordsOf(figure, 'pods') ? [own, RECORDS_AREA] : [own]
}

/** A new Pod takes the first free place. Free places beyond `room` are given up, so that the Pods become wider again. */
function placesIn(
  earlier: readonly (string | null)[],
  names: readonly string[],
  room: number,
): readonly (string | null)[] {
  const places = earlier.map((name) => (name !== null && names.includes(name) ? name : null))
  for (const name of names.filter((one) => !earlier.includes(one))) {
    const free = places.indexOf(null)
    places[free < 0 ? places.length : free] = name
  }
  while (places.length > room && places.includes(null)) places.splice(places.lastIndexOf(null), 1)
  return places
}

const USUAL_COLUMNS = 2
const RECORD_COLUMNS = 4

export function podPlacesOf({ figure, history, places, podNames }: FigureRun): PodPlaces {
  const { rows, columns = USUAL_COLUMNS } = figure.show
  const order = [...podNames.keys()]
  const pods = shownPods(figure, history.world)
    .map((pod) => ({ name: pod.metadata.name, areas: areasOf(figure, pod) }))
    .toSorted((a, b) => order.indexOf(a.name) - order.indexOf(b.name))
  const areas = unique([...Object.keys(places), ...pods.flatMap((pod) => pod.areas)])
  return Object.fromEntries(
    areas.map((area) => {
      const names = pods.filter((pod) => pod.areas.includes(area)).map(({ name }) => name)
      return [area, placesIn(places[area] ?? [], names, area === RECORDS_AREA ? RECORD_COLUMNS : rows * columns)]
    }),
  )
}
