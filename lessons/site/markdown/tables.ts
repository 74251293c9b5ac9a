/** A Markdown plugin that makes tables focusable, so that one which scrolls sideways can be scrolled by keyboard. */
import type { HastPluginDefinition } from 'satteri'

export const focusableTables: HastPluginDefinition = {
  name: 'kubefold-tables',
  element: { filter: ['table'], visit: (node, context) => context.setProperty(node, 'tabIndex', 0) },
}
