/** Loads the code of the Pictures tab when the tab is first shown. */

import type { Language } from '../../platform/language.ts'
import { useLazyModule } from '../../platform/use-lazy-module.ts'
import { whenWorkspaceStarted } from '../../session/follow-reader.ts'
import { PICTURE_STRINGS } from './strings.ts'

/** A lesson's workspace may begin with this tab, but it is not visible on standby. */
const loadPane = () => whenWorkspaceStarted().then(() => import('./PicturesPane.tsx'))

export function LazyPicturesPane({ language }: { readonly language: Language }) {
  const module = useLazyModule(loadPane)
  if (typeof module === 'object') return <module.PicturesPane language={language} />
  return <p class="opening">{PICTURE_STRINGS[language][module ? 'notLoaded' : 'loading']}</p>
}
