/** A Markdown plugin that keeps the dashes of each flag in inline code on the line of its name. */
import type { HastPluginDefinition } from 'satteri'
import { splitAtFlags } from '../../ui/flag-start.ts'
import { element, text } from './nodes.ts'

const marked = (flag: string) => element('span', { className: ['flag-start'] }, [text(flag)])

export const unbrokenFlags: HastPluginDefinition = {
  name: 'kubefold-flags',
  text(node, context) {
    const parent = context.parent(node)
    if (parent.type !== 'element' || parent.tagName !== 'code') return
    const outer = context.parent(parent)
    if (outer.type === 'element' && outer.tagName === 'pre') return
    const parts = splitAtFlags(node.value).map((part, index) => (index % 2 === 1 ? marked(part) : text(part)))
    if (parts.length > 1) context.replaceNode(node, parts)
  },
}
