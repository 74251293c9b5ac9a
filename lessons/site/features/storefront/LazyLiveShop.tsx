/** The place of the shop's page in the workspace. Its code is loaded only where it is shown. */

import type { JSX } from 'preact'
import type { Language } from '../../platform/language.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'

const LiveShop = lazyComponent(async () => (await import('./LiveShop.tsx')).LiveShop)

/** The shop needs room beside the terminal. live-shop.css repeats this percentage. */
export const PROSE_SIZE_WITH_SHOP = 39

export const LazyLiveShop = ({ language }: { readonly language: Language }): JSX.Element => (
  <div class="stage-shop">
    <LiveShop language={language} />
  </div>
)
