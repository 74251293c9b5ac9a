/** The place of the shop's page in the workspace. Its code is loaded only where it is shown. */

import type { JSX } from 'preact'
import type { Language } from '../../platform/language.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import type { MapView } from '../map/MapPane.tsx'
import type { Topic } from '../map/topics.ts'

const LiveShop = lazyComponent(async () => (await import('./LiveShop.tsx')).LiveShop)

/** The shop needs room beside the terminal. live-shop.css repeats this percentage. */
export const PROSE_SIZE_WITH_SHOP = 39

/** These topics are about the inside of a workload. The others link several cards, which need the whole width of the upper pane. */
const NARROW_TOPICS: readonly Topic[] = ['containers', 'probes', 'images', 'resources', 'managers', 'components']

interface ShopProps {
  readonly language: Language
  readonly picture?: string | undefined
  readonly map?: MapView | undefined
  readonly mapTopic?: Topic | undefined
}

/** The place follows from what the lesson opens with, so that nothing the learner does moves the window. */
export function LazyLiveShop({ language, picture, map, mapTopic }: ShopProps): JSX.Element {
  const isBelow = picture || (map !== 'nodes' && mapTopic && !NARROW_TOPICS.includes(mapTopic))
  return (
    <div class={isBelow ? 'stage-shop shop-below' : 'stage-shop shop-above'}>
      <LiveShop language={language} />
    </div>
  )
}
