/** A handle that resizes two neighbouring panes, by pointer or keyboard. Its position is remembered. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { defineStore, type Store } from '../platform/define-store.ts'

/** Sizes are percentages of the container. The style sheets repeat the initial ones. */
const SPLITS = {
  prose: { container: '.lesson-page', isVertical: true, initial: 46, min: 25, max: 70 },
  upper: { container: '.stage', isVertical: false, initial: 54, min: 15, max: 78 },
} as const

const KEY_STEP = 2

export const splitStore: Store<number> = defineStore({
  key: 'split.*',
  read: (stored) => (typeof stored === 'number' ? stored : undefined),
})

interface SplitterProps {
  /**
   * The pane before the handle. Its size is the CSS variable `--NAME-size` of the container. Its content can ask for
   * more with `--NAME-wanted`, until the user moves the handle.
   */
  readonly name: keyof typeof SPLITS
  readonly label: string
  /** If the page's style sheet has another initial size. */
  readonly initial?: number | undefined
}

export function Splitter({ name, label, initial = SPLITS[name].initial }: SplitterProps) {
  const { container, isVertical, min, max } = SPLITS[name]
  const handle = useRef<HTMLDivElement>(null)
  const grabOffset = useRef(0)
  const [size, setSize] = useState<number>(initial)
  const parent = () => handle.current?.closest<HTMLElement>(container)
  const show = (wanted: number) => {
    const next = Math.min(max, Math.max(min, Math.round(wanted * 10) / 10))
    parent()?.style.setProperty(`--${name}-size`, `${next}%`)
    setSize(next)
    return next
  }
  const resize = (wanted: number) => {
    parent()?.style.removeProperty(`--${name}-wanted`)
    splitStore.at(name).save(show(wanted))
  }
  /** The upper pane can be larger than its setting, to fit a picture or the editor. */
  const actualSize = () =>
    isVertical ? size : (100 * parent()!.querySelector('.upper')!.clientHeight) / parent()!.clientHeight
  useLayoutEffect(() => {
    const saved = splitStore.at(name).load()
    if (saved !== undefined) show(saved)
  }, [])
  const positionOf = ({ clientX, clientY }: PointerEvent) => {
    const { width, height } = parent()!.getBoundingClientRect()
    return 100 * (isVertical ? clientX / width : clientY / height)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const [less, more] = isVertical ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown']
    const sizes = {
      [less]: actualSize() - KEY_STEP,
      [more]: actualSize() + KEY_STEP,
      Home: min,
      End: max,
      Enter: initial,
    }
    if (!Object.hasOwn(sizes, event.key) || event.altKey) return
    event.preventDefault()
    resize(sizes[event.key]!)
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: a focusable separator is a widget, which <hr> is not
    <div
      ref={handle}
      class={`splitter splitter-${name}`}
      role="separator"
      tabIndex={0}
      title={label}
      aria-label={label}
      aria-orientation={isVertical ? 'vertical' : 'horizontal'}
      aria-valuenow={Math.round(size)}
      aria-valuemin={min}
      aria-valuemax={max}
      onKeyDown={onKeyDown}
      onDblClick={() => resize(initial)}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId)
        grabOffset.current = positionOf(event) - actualSize()
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) resize(positionOf(event) - grabOffset.current)
      }}
    />
  )
}
