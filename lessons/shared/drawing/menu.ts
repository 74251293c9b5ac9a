/** The small menu with the actions of a box, an area or a link. */
import { type ComponentChildren, h } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { linkName } from './descriptions.ts'
import { moveFocus } from './focus.ts'
import type { Layout } from './layout.ts'
import { handleOf } from './links.ts'
import type { Target } from './model.ts'
import { bottomOf, middleOf, type Rectangle } from './routes.ts'
import { clamp, GAP } from './sizes.ts'

interface MenuProps {
  readonly layout: Layout
  readonly target: Target
  readonly onChoose: (action: string) => void
  readonly onClose: () => void
}

function anchorOf(layout: Layout, id: string): Rectangle & { readonly name: string } {
  const place = layout.places.get(id)
  if (place) return { ...place, name: place.item.fullName ?? place.item.name }
  const route = layout.routes.find(({ link }) => link.id === id)!
  return { ...handleOf(route), name: linkName(layout, route.link) }
}

export function ActionMenu({ layout, target, onChoose, onClose }: MenuProps): ComponentChildren {
  const element = useRef<HTMLDivElement>(null)
  const anchor = anchorOf(layout, target.id)
  const opener = (): HTMLElement | null => element.current!.parentElement!.querySelector('[aria-expanded="true"]')
  useLayoutEffect(() => {
    const { style, offsetWidth, offsetHeight } = element.current!
    const above = anchor.y - offsetHeight - GAP
    style.left = `${clamp(middleOf(anchor) - offsetWidth / 2, 0, layout.width - offsetWidth)}px`
    style.top = `${above >= 0 ? above : clamp(bottomOf(anchor) + GAP, 0, layout.height - offsetHeight)}px`
  }, [anchor.x, anchor.y, layout.width])
  useLayoutEffect(() => {
    element.current!.querySelector('button')!.focus()
    const closeIfOutside = (event: Event): void => {
      if (![element.current, opener()].some((one) => one?.contains(event.target as Node))) onClose()
    }
    const listening = new AbortController()
    for (const type of ['pointerdown', 'keyup']) addEventListener(type, closeIfOutside, { signal: listening.signal })
    return () => listening.abort()
  }, [])
  const leave = (action?: string): void => {
    opener()?.focus()
    onClose()
    if (action !== undefined) onChoose(action)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    event.stopPropagation()
    if (event.key === 'Escape') leave()
    else moveFocus(event)
  }
  return h(
    'div',
    { class: 'drawing-menu', role: 'menu', 'aria-label': anchor.name, ref: element, onKeyDown },
    h('span', { 'aria-hidden': true }, anchor.name),
    target.actions?.map(({ id, label }) =>
      h('button', { key: id, type: 'button', role: 'menuitem', onClick: () => leave(id) }, label),
    ),
  )
}
