/** A Markdown plugin that marks the first mention of each command that only kubefold has. transcript-input.ts marks those in code blocks. */
import type { HastPluginDefinition } from 'satteri'
import { isOwnProgram } from '../../session/chinese/own-commands.ts'

/** It is called for each page. */
export function ownCommandMentions(): HastPluginDefinition {
  // The name of this command says enough.
  const marked = new Set(['kubefold'])
  return {
    name: 'kubefold-own-commands',
    element: {
      filter: ['code'],
      visit(node, context) {
        const parent = context.parent(node)
        if (parent.type === 'element' && parent.tagName === 'pre') return
        const code = context.textContent(node)
        const [program = ''] = code.split(' ')
        // On its own, `traffic` may be the field of a Check.
        if (code === 'traffic' || !isOwnProgram(program) || marked.has(program)) return
        marked.add(program)
        context.setProperty(node, 'className', ['only-here'])
      },
    },
  }
}
