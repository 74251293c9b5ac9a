/** Runs in the browser, and finds the text in an element that is cut off, leaves its box, or lies on other text. */

interface Edges {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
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

function ancestorsOf(node: Node, root: Element): readonly Element[] {
  const parent = node.parentElement!
  return parent === root ? [root] : [parent, ...ancestorsOf(parent, root)]
}

function isForScreenReaders(element: Element): boolean {
  const { width, height } = element.getBoundingClientRect()
  return width <= 1 && height <= 1 && getComputedStyle(element).overflow !== 'visible'
}

function visibleTexts(root: Element): readonly Text[] {
  const texts: Text[] = []
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
  while (walker.nextNode()) texts.push(walker.currentNode as Text)
  return texts.filter(
    (node) =>
      node.data.trim() !== '' &&
      node.parentElement!.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
      !ancestorsOf(node, root).some(isForScreenReaders),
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

/** An ellipsis replaces several letters as soon as the text is wider than its room by any amount. */
function hasEllipsis(element: Element, { edges }: Word): boolean {
  const { textOverflow, overflowX, paddingRight, borderRightWidth } = getComputedStyle(element)
  const inset = Number.parseFloat(paddingRight) + Number.parseFloat(borderRightWidth)
  const end = element.getBoundingClientRect().right - inset
  return textOverflow === 'ellipsis' && overflowX !== 'visible' && edges.right > end + 0.1
}

/** `contain` can clip like `overflow`, whose computed value does not show that. */
function overflowOf({ overflowX, overflowY, contain }: CSSStyleDeclaration): readonly [across: string, down: string] {
  return /paint|content|strict/.test(contain) && overflowX === 'visible' ? ['clip', 'clip'] : [overflowX, overflowY]
}

/** What keeps a word from being read, and the word itself if it can be seen. */
function examine(word: Word, root: Element): { readonly fault?: string; readonly shown?: Word } {
  const { edges } = word
  for (const element of ancestorsOf(word.node, root)) {
    const style = getComputedStyle(element)
    const { display } = style
    const [overflowX, overflowY] = overflowOf(style)
    if (display === 'contents' || (display === 'inline' && element instanceof HTMLElement)) continue
    // An inner `svg` has the bounds of its content.
    if (element instanceof SVGElement && element.ownerSVGElement && !element.matches('foreignObject')) continue
    const box = element.getBoundingClientRect()
    const hidden = [
      ...(exceedsAcross(edges, box) || hasEllipsis(element, word) ? [overflowX] : []),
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
  for (const word of visibleTexts(root).flatMap(wordsOf)) {
    const { fault, shown } = examine(word, root)
    if (fault) faults.add(`${nameOf(word)} ${fault}`)
    if (!shown) continue
    for (const other of seen)
      if (other.node !== shown.node && overlap(other.edges, shown.edges))
        faults.add(`${nameOf(other)} overlaps ${nameOf(shown)}`)
    seen.push(shown)
  }
  return [...faults]
}
