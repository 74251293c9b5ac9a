/** A Markdown plugin that marks the first mention of the customer's window. On a phone, narrow.css adds which tab has it. */
import type { HastPluginDefinition } from 'satteri'
import { element, text } from './nodes.ts'

const MENTION = /(?:customer['’]s|small) window|(?:顾客的?|小)窗口/

/** It is called for each page. */
export function shopWindowMention(): HastPluginDefinition {
  let isMarked = false
  return {
    name: 'kubefold-shop-window',
    text(node, context) {
      const mention = isMarked ? null : MENTION.exec(node.value)
      if (!mention) return
      const parent = context.parent(node)
      if (parent.type !== 'element' || !['p', 'li'].includes(parent.tagName)) return
      isMarked = true
      context.replaceNode(node, [
        text(node.value.slice(0, mention.index)),
        element('span', { className: ['shop-mention'] }, [text(mention[0])]),
        text(node.value.slice(mention.index + mention[0].length)),
      ])
    },
  }
}
