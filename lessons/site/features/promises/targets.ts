/** Gives each fault that is on offer something to click in the drawing. */
import type { Fault } from '#engine/search/faults/catalogue.ts'
import type { Millis } from '#engine/std/time.ts'
import { type Action, type Box, type Drawing, isArea, itemsOf, type Link, type Target } from '#shared/drawing/model.ts'
import { partIdOf } from '#shared/player/run-drawing.ts'
import type { OfferedFault } from '../player/attacked-run.ts'
import type { PromiseStrings } from './strings.ts'

export interface Move extends Action {
  /** The ID of what offers it in the drawing. */
  readonly part: string
  readonly fault: Fault
}

/** Targets that a drawing does not show, such as the controllers, share one box for their type. */
export const movesOf = (
  offers: readonly OfferedFault[],
  durations: readonly Millis[],
  strings: PromiseStrings,
): readonly Move[] =>
  offers.flatMap(({ targets, targetType, ...settings }) => {
    const isShared = targetType in strings.targets
    const lengths = settings.duration > 0 ? durations : [0]
    return targets.flatMap((target) =>
      lengths.map((duration) => {
        const verb = strings.verbs[settings.fault]
        const label = lengths.length > 1 ? strings.lasting(verb, duration) : verb
        return {
          id: `${settings.fault} ${target} ${duration}`,
          part: isShared ? targetType : partIdOf(target),
          label: isShared && targets.length > 1 ? `${target} · ${label}` : label,
          fault: { ...settings, target, duration },
        }
      }),
    )
  })

/** Adds the shared boxes, and the connections between nodes. */
export function withTargets(drawing: Drawing, offers: readonly OfferedFault[], strings: PromiseStrings): Drawing {
  const drawn = new Set([...itemsOf(drawing), ...drawing.links].map(({ id }) => id))
  const boxes = Object.entries(strings.targets)
    .filter(([type]) => offers.some(({ targetType }) => targetType === type))
    .map(([id, name]): Box => ({ id, name, kind: 'Component' }))
  const pairs = offers.find(({ targetType }) => targetType === 'pair of nodes')?.targets ?? []
  const links = pairs.map((pair): Link => {
    const [from, to] = pair.split(' ').map(partIdOf)
    return { id: partIdOf(pair), from: from!, to, type: 'open' }
  })
  return {
    rows: boxes.length > 0 ? [...drawing.rows, boxes] : drawing.rows,
    links: [...drawing.links, ...links.filter(({ id }) => !drawn.has(id))],
  }
}

/** `pending` is a move whose run has not been recorded yet. Its target shows it at once. */
export function withMoves({ rows, links }: Drawing, moves: readonly Move[], pending?: Move): Drawing {
  function armed<Part extends Target>(part: Part): Part {
    if (part.id === pending?.part) return { ...part, tone: 'changed', status: `${pending.label}…` }
    const actions = moves.filter((move) => move.part === part.id)
    return actions.length > 0 && part.emphasis !== 'hidden' ? { ...part, actions } : part
  }
  return {
    rows: rows.map((row) =>
      row.map((item) => armed(isArea(item) ? { ...item, boxes: item.boxes.map((box) => box && armed(box)) } : item)),
    ),
    links: links.map(armed),
  }
}
