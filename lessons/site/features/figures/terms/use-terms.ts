/** Lets a term in the text highlight its parts of a figure, while the pointer is on it or it has the focus. */
import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { unique } from '#engine/std/lists.ts'
import { markTerms } from './mark-terms.ts'
import { termsOf } from './terms.ts'

const partsIn = (figure: Element): readonly HTMLElement[] => [
  ...figure.querySelectorAll<HTMLElement>('.drawing-box[data-kind], .drawing-area[data-kind]'),
]

const termsOfPart = (part: HTMLElement): readonly string[] =>
  termsOf({ kind: part.dataset.kind!, name: part.querySelector('.drawing-name')?.textContent.trim() ?? '' })

function listenTo(mark: HTMLElement, point: (term: string | undefined) => void): void {
  const enter = (): void => point(mark.dataset.term)
  mark.addEventListener('pointerenter', enter)
  mark.addEventListener('focus', enter)
  mark.addEventListener('blur', () => point(undefined))
  // A finger leaves as soon as it is lifted, and the tap then gives the term the focus.
  mark.addEventListener('pointerleave', () => mark.matches(':focus') || point(undefined))
}

/** A figure can gain parts as it plays, so its terms are marked again whenever `scene` changes. */
export function useTerms(element: RefObject<HTMLElement>, scene: string): void {
  const marks = useRef<readonly HTMLElement[]>([])
  const [pointed, setPointed] = useState<string>()
  useEffect(() => {
    const figure = element.current!.closest('[data-figure]')
    if (!figure) return
    const added = markTerms(figure, unique(partsIn(figure).flatMap(termsOfPart)), marks.current)
    for (const mark of added) listenTo(mark, setPointed)
    marks.current = [...marks.current, ...added]
  }, [scene])
  // It runs after each frame, which may have new parts.
  useLayoutEffect(() => {
    if (pointed === undefined) return undefined
    const parts = partsIn(element.current!).filter((part) => termsOfPart(part).includes(pointed))
    for (const part of parts) part.toggleAttribute('data-pointed', true)
    return () => {
      for (const part of parts) part.removeAttribute('data-pointed')
    }
  })
}
