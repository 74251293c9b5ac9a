/** Expressive Code writes both themes' colours on every token. This states each frequent pair once in a page. */

const COLOURED_TOKEN = /<span style="(--0:#\w+;--1:#\w+)">/g

/** A rule for fewer tokens would be longer than what it saves. */
const LEAST_TOKENS = 3

/** A token keeps a `style` that begins with `--` and gets no class, because Expressive Code's own rules select it by that. */
export function withSharedTokenColours(page: string): string {
  const all = [...page.matchAll(COLOURED_TOKEN)].map((match) => match[1])
  const shared = [...new Set(all)].filter((colours) => all.filter((other) => other === colours).length >= LEAST_TOKENS)
  if (shared.length === 0 || !page.includes('</head>')) return page
  const rules = shared.map((colours, index) => `[style="--t:${index}"]{${colours}}`).join('')
  return page
    .replace(COLOURED_TOKEN, (tag, colours: string) =>
      shared.includes(colours) ? `<span style="--t:${shared.indexOf(colours)}">` : tag,
    )
    .replace('</head>', `<style>${rules}</style></head>`)
}
