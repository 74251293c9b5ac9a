/**
 * Takes the place of Pagefind's user interface, which Starlight loads with every page. Next to a cluster, it is loaded
 * when the learner reaches for the search, so that it does not compete with the engine.
 */
const whenWanted = (search: Element): Promise<unknown> =>
  new Promise((resolve) => {
    if (!document.querySelector('.stage, .embed-page') || search.querySelector('dialog[open]')) resolve(null)
    for (const type of ['pointerover', 'focusin']) search.addEventListener(type, resolve, { once: true })
    addEventListener('keydown', ({ ctrlKey, metaKey }) => (ctrlKey || metaKey) && resolve(null), { capture: true })
  })

async function load(options: object): Promise<void> {
  const search = document.querySelector('site-search')!
  await whenWanted(search)
  // @ts-expect-error An alias in astro.config.mjs, without type declarations.
  const real = await import('pagefind-ui')
  new real.PagefindUI(options)
  search.querySelector<HTMLElement>('dialog[open] input')?.focus()
}

export class PagefindUI {
  constructor(options: object) {
    void load(options)
  }
}
