/** The view by application. CSS sizes the cards, this file measures them, and `layout/` decides where they go. */
import type { JSX, RefObject } from 'preact'
import { useContext, useMemo, useRef, useState } from 'preact/hooks'
import { KindIcon } from '../../ui/cluster/KindIcon.tsx'
import { CardBox } from './Cards.tsx'
import type { Card, Graph } from './graph.ts'
import type { Box } from './layout/drawing.ts'
import { type Detail, fitLayout, type Layout, type Sizes } from './layout/fit.ts'
import { type Section, sectionsOf } from './layout/groups.ts'
import { namespaceIn, objectId } from './model.ts'
import { colourStyle, MapContext, Tags } from './parts.tsx'
import { useExtraRoom, useFit } from './use-fit.ts'
import { Wires } from './Wires.tsx'

const COMFORTABLE_SCALE = 0.9

function setDetail({ dataset }: HTMLElement, { pods, cards }: Detail): void {
  dataset.size = pods
  dataset.cards = cards
}

/** The sizes that the cards would have with this detail, but at least those that are held. */
function measure(view: HTMLElement, detail: Detail, held: Sizes | undefined): Sizes {
  setDetail(view, detail)
  return new Map(
    [...view.querySelectorAll<HTMLElement>('[data-box]')].map(
      ({ dataset: { box = '' }, offsetWidth, offsetHeight }) => {
        const { width = 0, height = 0 } = held?.get(box) ?? {}
        // The browser rounds the width, possibly down.
        return [box, { width: Math.max(width, offsetWidth + 1), height: Math.max(height, offsetHeight) }]
      },
    ),
  )
}

const boxStyle = (box: Box | undefined): string =>
  box ? `left: ${box.x}px; top: ${box.y}px; --width: ${box.width}px; --height: ${box.height}px;` : ''

interface FittedLayout {
  readonly element: RefObject<HTMLDivElement>
  readonly layout: Layout | undefined
  readonly extraRoom: string | undefined
}

/** Lays the sections out in the pane, and asks for more room if they would be hard to read. */
function useFittedLayout(sections: readonly Section[], cardCount: number): FittedLayout {
  const { topic } = useContext(MapContext)
  const [layout, setLayout] = useState<Layout>()
  const held = useRef(new Map<Detail, Sizes>()).current
  const lastRoom = useRef('')
  const [extraRoom, askForRoom] = useExtraRoom(cardCount)
  const element = useFit(JSON.stringify([topic, sections, extraRoom]), (view, room, holds) => {
    const { scrollTop } = view.parentElement!
    if (!holds) held.clear()
    view.classList.add('measuring')
    const sizesAt = (detail: Detail): Sizes => held.set(detail, measure(view, detail, held.get(detail))).get(detail)!
    // A plan that was chosen for another pane is not worth keeping.
    const roomKey = `${room.width} ${extraRoom}`
    const fitted = fitLayout(sections, sizesAt, room, roomKey === lastRoom.current ? layout?.plan : undefined)
    lastRoom.current = roomKey
    view.classList.remove('measuring')
    setDetail(view, fitted.plan.detail)
    view.parentElement!.scrollTop = scrollTop
    const { cards } = fitted.plan.detail
    const isHardToRead = fitted.scale < COMFORTABLE_SCALE || cards.includes('terse')
    if (!holds && isHardToRead) askForRoom()
    setLayout(fitted)
  })
  return { element, layout, extraRoom }
}

export function ApplicationsView({ graph }: { readonly graph: Graph }): JSX.Element {
  const { strings, colours, tags, topic } = useContext(MapContext)
  const sections = useMemo(() => sectionsOf(graph), [graph])
  const { element, layout, extraRoom } = useFittedLayout(sections, graph.cards.length)
  const { cards = [], frames = [], routes = [], width = 0, height = 0, scale = 1 } = layout ?? {}
  const places = new Map(cards.map(({ id }, at) => [id, at]))
  const placeOf = ({ id }: Card): number => places.get(id) ?? cards.length
  const tagsOf = (key: string) => tags[objectId({ resource: 'namespaces', key })] ?? []
  const titleOf = (name: string): string => (name ? `${strings.namespace} ${name}` : strings.clusterWide)
  const hasFrames =
    sections.some(({ namespaces }) => namespaces.some((name) => name && name !== 'default')) ||
    tagsOf('default').length > 0
  return (
    <div
      ref={element}
      class="by-application"
      data-needs={extraRoom}
      data-topic={topic}
      style={`height: ${Math.floor(height * scale)}px`}
    >
      <div
        class="board"
        style={`width: ${width}px; height: ${height}px; margin-left: ${-width / 2}px; scale: ${scale}`}
      >
        {sections.map(({ namespaces }) => (
          // biome-ignore lint/a11y/useSemanticElements: it groups objects, and is no part of a form
          <div key={namespaces[0]} role="group" aria-label={namespaces.map(titleOf).join(', ')}>
            {hasFrames && (
              <div class="namespace" style={boxStyle(frames.find(({ id }) => id === namespaces[0]))}>
                <div class="namespace-title" data-box={namespaces[0]}>
                  {namespaces.map((name) => [
                    <span key={name}>
                      {name && <KindIcon kind="Namespace" />} {name || strings.clusterWide}
                    </span>,
                    <Tags key={`${name} tags`} tags={tagsOf(name)} />,
                  ])}
                </div>
              </div>
            )}
            {graph.cards
              .filter(({ key }) => namespaces.includes(namespaceIn(key)))
              .sort((a, b) => placeOf(a) - placeOf(b))
              .map((card) => (
                <div
                  key={card.id}
                  class="place"
                  data-box={card.id}
                  style={boxStyle(cards[placeOf(card)]) + colourStyle(colours.get(card.id))}
                >
                  <CardBox card={card} namesNamespace={namespaceIn(card.key) !== namespaces[0]} />
                </div>
              ))}
          </div>
        ))}
        <Wires wires={graph.wires} routes={routes} />
      </div>
    </div>
  )
}
