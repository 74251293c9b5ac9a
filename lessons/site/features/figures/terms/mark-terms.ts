/** Marks the terms in the paragraphs around a figure that name its parts. */
import { mentionsIn } from './terms.ts'

/** From a paragraph that is further away, the reader could not see the figure. */
const MAX_DISTANCE = 3

type Direction = 'previousElementSibling' | 'nextElementSibling'

/** The paragraphs on one side of the figure, up to a heading, nearest first. Two figures share those between them. */
function paragraphsBeside(figure: Element, direction: Direction): readonly Element[] {
  const blocks: Element[] = []
  let block = figure[direction]
  for (; block && !block.matches('h2, h3, .sl-heading-wrapper, [data-figure]'); block = block[direction])
    if (block.matches('p, ul, ol')) blocks.push(block)
  if (!block?.matches('[data-figure]')) return blocks.slice(0, MAX_DISTANCE)
  // The paragraph in the middle goes to the earlier figure, since the text after a figure says what happened in it.
  const round = direction === 'nextElementSibling' ? Math.ceil : Math.floor
  return blocks.slice(0, Math.min(MAX_DISTANCE, round(blocks.length / 2)))
}

interface Place {
  readonly term: string
  readonly range: Range
  /** The link to the glossary that the term already is. */
  readonly link: HTMLElement | null
}

function proseIn(paragraph: Element): readonly Text[] {
  const nodes: Text[] = []
  const walker = document.createTreeWalker(paragraph, NodeFilter.SHOW_TEXT)
  while (walker.nextNode()) nodes.push(walker.currentNode as Text)
  return nodes.filter(({ parentElement }) => !parentElement!.closest('code, a:not(.term), [data-term]'))
}

/** Bold text counts only as a whole, apart from a translation in brackets. "Delete a Pod" is a button, and "Pod template" is no Pod. */
function placesIn(node: Text, terms: readonly string[]): readonly Place[] {
  const parent = node.parentElement!
  const bold = parent.closest('strong')?.textContent.replace(/\s*[(（].*/, '')
  return mentionsIn(node.data, terms).flatMap(({ term, start, end }) => {
    if (bold !== undefined && bold !== node.data.slice(start, end)) return []
    const range = document.createRange()
    range.setStart(node, start)
    range.setEnd(node, end)
    return [{ term, range, link: parent.closest<HTMLElement>('a.term') }]
  })
}

function wrap(range: Range, isTabStop: boolean): HTMLElement {
  const span = document.createElement('span')
  // A tap can focus it even if the Tab key skips it.
  span.tabIndex = isTabStop ? 0 : -1
  range.surroundContents(span)
  return span
}

/**
 * Marks the first mention of each term above the figure, the first below it, and each link to the glossary. The Tab key stops at a
 * term only once. `marked` holds the marks of earlier calls, and the result holds the new ones.
 */
export function markTerms(
  figure: Element,
  terms: readonly string[],
  marked: readonly HTMLElement[],
): readonly HTMLElement[] {
  const sides = [
    paragraphsBeside(figure, 'previousElementSibling').toReversed(),
    paragraphsBeside(figure, 'nextElementSibling'),
  ]
  const marks = [...marked]
  for (const paragraphs of sides) {
    const isMarked = (term: string): boolean =>
      marks.some((mark) => mark.dataset.term === term && paragraphs.some((one) => one.contains(mark)))
    const places = paragraphs.flatMap(proseIn).flatMap((node) => placesIn(node, terms))
    const isFirst = (place: Place): boolean => places.find(({ term }) => term === place.term) === place
    const chosen = places.filter((place) => place.link || (isFirst(place) && !isMarked(place.term)))
    // The last one goes first, because a mark splits the text node that the earlier ones are in.
    for (const { term, range, link } of chosen.toReversed()) {
      const mark = link ?? wrap(range, !marks.some(({ dataset }) => dataset.term === term))
      mark.dataset.term = term
      marks.push(mark)
    }
  }
  return marks.slice(marked.length)
}
