/** Runs in the browser, and finds the text in an element that is cut off, leaves its box, or lies on other text. */

interface Edges {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

/** The measurements of an element that contains text. They are taken once, because most elements have many words inside. */
interface Ancestor {
  readonly element: Element
  readonly box: DOMRect
  /** Whether its box limits its text. The box of an inline element does not. */
  readonly hasOwnBounds: boolean
  readonly overflowX: string
  readonly overflowY: string
  /** Text that passes this position is replaced by an ellipsis. */
  readonly ellipsisAt: number
  readonly isForScreenReaders: boolean
}

/** A word, or the part of it that stands on one line. */
interface Word {
  readonly node: Text
  readonly edges: Edges
}

/** In pixels. It covers rounding, and the empty sides of a letter. */
const TOLERANCE = 1

/** The height of capital letters, as a share of the height that the browser gives to a line's text. */
const INK_SHARE = 0.62

/** Such as `web-79dcdfdbc8-55dzf` or `web…55dzf`. */
const GENERATED_NAME = /[-…][a-z\d]{5}$/

/** `contain` can clip like `overflow`, whose computed value does not show that. */
function overflowOf({ overflowX, overflowY, contain }: CSSStyleDeclaration): readonly [across: string, down: string] {
  return /paint|content|strict/.test(contain) && overflowX === 'visible' ? ['clip', 'clip'] : [overflowX, overflowY]
}

/** An ellipsis replaces several letters as soon as the text is wider than its room by any amount. */
function ellipsisPosition(box: DOMRect, style: CSSStyleDeclaration): number {
  if (style.textOverflow !== 'ellipsis' || style.overflowX === 'visible') return Number.POSITIVE_INFINITY
  return box.right - Number.parseFloat(style.paddingRight) - Number.parseFloat(style.borderRightWidth) + 0.1
}

function limitsItsText(element: Element, { display }: CSSStyleDeclaration): boolean {
  if (display === 'contents' || (display === 'inline' && element instanceof HTMLElement)) return false
  // An inner `svg` has the bounds of its content.
  return !(element instanceof SVGElement && element.ownerSVGElement && !element.matches('foreignObject'))
}

function measure(element: Element): Ancestor {
  const style = getComputedStyle(element)
  const box = element.getBoundingClientRect()
  const [overflowX, overflowY] = overflowOf(style)
  return {
    element,
    box,
    hasOwnBounds: limitsItsText(element, style),
    overflowX,
    overflowY,
    ellipsisAt: ellipsisPosition(box, style),
    isForScreenReaders: box.width <= 1 && box.height <= 1 && style.overflow !== 'visible',
  }
}

/** Returns a function that lists the elements around a node, from its parent to `root`. */
function ancestorsWithin(root: Element): (node: Node) => readonly Ancestor[] {
  const known = new Map<Element, readonly Ancestor[]>()
  return function ancestorsOf(node: Node): readonly Ancestor[] {
    const parent = node.parentElement!
    if (!known.has(parent)) known.set(parent, [measure(parent), ...(parent === root ? [] : ancestorsOf(parent))])
    return known.get(parent)!
  }
}

function visibleTexts(root: Element): readonly Text[] {
  const texts: Text[] = []
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
  while (walker.nextNode()) texts.push(walker.currentNode as Text)
  return texts.filter(
    (node) =>
      node.data.trim() !== '' &&
      node.parentElement!.checkVisibility({ visibilityProperty: true, opacityProperty: true }),
  )
}

/** Each word is measured alone, because spaces may hang over the end of a line. */
function wordsOf(node: Text): readonly Word[] {
  const range = document.createRange()
  return [...node.data.matchAll(/\S+/g)].flatMap(({ 0: letters, index }) => {
    range.setStart(node, index)
    range.setEnd(node, index + letters.length)
    return [...range.getClientRects()].map(({ left, right, top, bottom, height }) => {
      const margin = (height * (1 - INK_SHARE)) / 2
      return { node, edges: { left, right, top: top + margin, bottom: bottom - margin } }
    })
  })
}

const exceedsAcross = (inner: Edges, outer: Edges): boolean =>
  inner.left < outer.left - TOLERANCE || inner.right > outer.right + TOLERANCE

const exceedsDown = (inner: Edges, outer: Edges): boolean =>
  inner.top < outer.top - TOLERANCE || inner.bottom > outer.bottom + TOLERANCE

/** A generated name may lose its middle, because its end tells it from the others. */
const isStartOfGeneratedName = (element: Element): boolean =>
  element.matches('.is-split > :first-child') && GENERATED_NAME.test(element.parentElement!.textContent)

/** What keeps a word from being read, and the word itself if it can be seen. */
function examine(word: Word, ancestors: readonly Ancestor[]): { readonly fault?: string; readonly shown?: Word } {
  const { edges } = word
  const root = ancestors.at(-1)!.element
  for (const { element, box, hasOwnBounds, overflowX, overflowY, ellipsisAt } of ancestors) {
    if (!hasOwnBounds) continue
    const hidden = [
      ...(exceedsAcross(edges, box) || edges.right > ellipsisAt ? [overflowX] : []),
      ...(exceedsDown(edges, box) ? [overflowY] : []),
    ]
    if (hidden.length === 0) continue
    if (hidden.some((overflow) => overflow === 'auto' || overflow === 'scroll')) return {}
    if (isStartOfGeneratedName(element)) return {}
    if (hidden.some((overflow) => overflow !== 'visible')) return { fault: 'is cut off' }
    if (element === root || element.matches('foreignObject')) return { fault: 'leaves its box', shown: word }
  }
  return { shown: word }
}

const overlap = (a: Edges, b: Edges): boolean =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > TOLERANCE &&
  Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > TOLERANCE

function nameOf({ node }: Word): string {
  const [className] = node.parentElement!.closest('[class]')!.classList
  return `"${node.data.trim()}" (.${className})`
}

export function textFaults(root: Element): readonly string[] {
  const faults = new Set<string>()
  const seen: Word[] = []
  const ancestorsOf = ancestorsWithin(root)
  const texts = visibleTexts(root).filter((node) => !ancestorsOf(node).some((one) => one.isForScreenReaders))
  for (const word of texts.flatMap(wordsOf)) {
    const { fault, shown } = examine(word, ancestorsOf(word.node))
    if (fault) faults.add(`${nameOf(word)} ${fault}`)
    if (!shown) continue
    for (const other of seen)
      if (other.node !== shown.node && overlap(other.edges, shown.edges))
        faults.add(`${nameOf(other)} overlaps ${nameOf(shown)}`)
    seen.push(shown)
  }
  return [...faults]
}
