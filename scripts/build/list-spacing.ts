/**
 * Removes the rule with which Starlight spaces the items of a list. lessons/site/ui/styles/text.css has its replacement.
 *
 * The rule has `:has()` before a subject that can be any element. With one such rule on a page, Chromium restyles all descendants of
 * any element that any `:has()` depends on, whenever one of them changes. Each row that the terminal prints would restyle the whole Map.
 */
import type { Plugin } from 'vite'

const STYLE_SHEET = /@astrojs\/starlight\/.*\/markdown\.css$/
const RULE = /\.sl-markdown-content\s+:is\(ol, ul\):has\([^{]*\{[^}]*\}/

export function withoutListSpacing(css: string): string {
  if (!RULE.test(css))
    throw new Error("Starlight's markdown.css no longer has the rule for lists. Update scripts/build/list-spacing.ts.")
  return css.replace(RULE, '')
}

export const listSpacing = (): Plugin => ({
  name: 'list-spacing',
  enforce: 'pre',
  transform: { filter: { id: STYLE_SHEET }, handler: withoutListSpacing },
})
