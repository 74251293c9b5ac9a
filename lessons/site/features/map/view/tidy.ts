/** Adapts a drawing to the room that its items have got: it drops captions, straightens links and joins those that would tangle. */
import { groupBy } from '#engine/std/group-by.ts'
import { sum } from '#engine/std/lists.ts'
import { type Layout, layoutOf } from '../../../../shared/drawing/layout.ts'
import { type Area, type Drawing, type Item, isArea, type Link } from '../../../../shared/drawing/model.ts'
import { middleOf } from '../../../../shared/drawing/routes.ts'
import { GAP, textWidth } from '../../../../shared/drawing/sizes.ts'

const NAME_SIZE = 14
/** More links into one workload are hard to follow. */
const MAX_POD_LINKS = 4

const roomIn = ({ places }: Layout, { id }: Item): number => places.get(id)!.width - GAP

/** The kind stands before the name if both fit. */
function withFittingNames(layout: Layout, item: Item): Item {
  const { kind, caption, name } = item
  const withoutCaption = { caption: undefined, fullName: `${caption ?? ''} ${item.fullName ?? name}`.trim() }
  if (isArea(item)) {
    const fits = textWidth(caption && `${caption} `) + textWidth(name, NAME_SIZE) <= roomIn(layout, item)
    return fits ? item : { ...item, ...withoutCaption }
  }
  if (kind !== 'Service') return item
  const services = layout.bands[layout.places.get(item.id)!.band]!.places.filter((place) => place.item.kind === kind)
  const isTight = services.some((place) => textWidth(place.item.name, NAME_SIZE) > place.width - 2 * GAP)
  return isTight ? { ...item, name: name.replace(/^Service /, ''), fullName: `Service ${item.fullName ?? name}` } : item
}

/** The top of a stack moves above the ends of its links. */
function aboveReceivers({ places, width }: Layout, links: readonly Link[], item: Item): Item {
  const ends = links.flatMap(({ from, to = '' }) => (from === item.id && places.get(to)) || [])
  const below = ends.filter(({ band }) => band === places.get(item.id)!.band + 1)
  return isArea(item) || item.at === undefined || below.length === 0
    ? item
    : { ...item, at: sum(below.map(middleOf)) / below.length / width }
}

/** A Service leads to each Pod of a workload if they are few and stand in one row, and otherwise to the workload. */
function withJoinedLinks({ places }: Layout, links: readonly Link[], area: Area): readonly Link[] {
  const pods = new Set(area.boxes.map((box) => box?.id))
  const arriving = links.filter(({ to }) => pods.has(to))
  const isOneRow = new Set([...pods].map((id = '') => places.get(id)?.y)).size === 1
  if (area.kind === 'Node' || (isOneRow && !area.isDense && arriving.length <= MAX_POD_LINKS)) return links
  const joined = [...groupBy(arriving, ({ from }) => from).values()].map((ofService) => ({
    ...(ofService.find(({ type }) => type !== 'idle') ?? ofService[0]!),
    to: area.id,
  }))
  return [...links.filter(({ to }) => !pods.has(to)), ...joined]
}

export function tidied(drawing: Drawing, width: number): Drawing {
  // The links to Pods can be hundreds, and move no item.
  const withoutPodLinks = drawing.links.filter(({ id }) => !id.startsWith('endpoints'))
  const draft = layoutOf({ ...drawing, links: withoutPodLinks }, width)
  let { links } = drawing
  for (const area of drawing.rows.flat().filter(isArea)) links = withJoinedLinks(draft, links, area)
  // Above nodes, a Service would move with every Pod that comes or goes.
  const stackLinks = drawing.rows.flat().some((item) => isArea(item) && item.kind === 'Node') ? [] : links
  const rows = drawing.rows.map((row) =>
    row.map((item) => aboveReceivers(draft, stackLinks, withFittingNames(draft, item))),
  )
  return { rows, links }
}
