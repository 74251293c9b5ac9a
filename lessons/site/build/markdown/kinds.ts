/**
 * A Markdown plugin that puts the icon of a kind before its name: where a page defines it in bold, and where a paragraph
 * first mentions it. The reader then recognizes it in the figures and on the map.
 */
import type { HastPluginDefinition } from 'satteri'
import { iconOf, KINDS_WITH_ICONS, kindNamed } from '#shared/kind-shapes.ts'
import { findTerm } from './glossary.ts'
import { type Element, element, type Text, text } from './nodes.ts'

/** These are ordinary words, which may only begin a sentence. */
const ORDINARY_WORDS = ['Client', 'Container', 'Node', 'Namespace']

/** A capital after the name continues another term, as in "Pod Security". */
const MENTION = new RegExp(
  `(?<![\\w-])(${KINDS_WITH_ICONS.filter((kind) => !ORDINARY_WORDS.includes(kind)).join('|')})(?:e?s)?(?![\\w-]| [A-Z])`,
  'g',
)

function withIcon(kind: string, name: string): Element {
  const paths = iconOf(kind).map((d) => element('path', { d }))
  const icon = element('svg', { className: ['kind-icon'], viewBox: '0 0 16 16', ariaHidden: 'true' }, paths)
  return element('span', { className: ['kind-name'], dataKind: kind }, [icon, text(name)])
}

/** Adds the kinds that it marks to `marked`. */
function markFirstMentions(value: string, marked: Set<string>): (Element | Text)[] {
  const parts: (Element | Text)[] = []
  let end = 0
  for (const { 0: name, 1: kind, index } of value.matchAll(MENTION)) {
    if (marked.has(kind!)) continue
    marked.add(kind!)
    parts.push(text(value.slice(end, index)), withIcon(kind!, name))
    end = index + name.length
  }
  return [...parts, text(value.slice(end))]
}

/** It is called for each page. */
export function kindIcons(): HastPluginDefinition {
  const marked = new Set<string>()
  return {
    name: 'kubefold-kind-icons',
    text(node, context) {
      const parent = context.parent(node)
      if (parent.type !== 'element') return
      if (parent.tagName === 'strong') {
        const kind = kindNamed(findTerm(node.value)?.term ?? '')
        if (kind === undefined) return
        marked.add(kind)
        // Only the first word stays on the line of the icon.
        const [name = ''] = /^[^\s(（]+/.exec(node.value) ?? []
        context.replaceNode(node, [withIcon(kind, name), text(node.value.slice(name.length))])
      } else if (parent.tagName === 'p' && context.parent(parent).type === 'root') {
        const parts = markFirstMentions(node.value, marked)
        if (parts.length > 1) context.replaceNode(node, parts)
      }
    },
  }
}
