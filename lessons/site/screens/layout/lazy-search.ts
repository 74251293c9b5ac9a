/**
 * Replaces the Pagefind search UI, which the Starlight site theme loads with every page. On a page with a simulated
 * cluster, the real UI is loaded only when the user is about to search, so that it does not delay the simulator.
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
