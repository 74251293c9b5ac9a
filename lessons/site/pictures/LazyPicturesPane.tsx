/**
 * Loads the code of the Pictures tab when the tab is first shown. A picture is a live diagram of the simulated cluster
 * in a lesson.
 */
import { useEffect, useState } from 'preact/hooks'
import type { Language } from '../page/strings.ts'
import { whenWorkspaceStarted } from '../page/workspace.ts'
import { PICTURE_STRINGS } from './strings.ts'

/** A lesson's workspace may begin with this tab, but it is not visible on standby. */
const loadPane = () => whenWorkspaceStarted().then(() => import('./PicturesPane.tsx'))

export function LazyPicturesPane({ language }: { readonly language: Language }) {
  const [module, setModule] = useState<typeof import('./PicturesPane.tsx') | 'failed'>()
  useEffect(() => void loadPane().then(setModule, () => setModule('failed')), [])
  if (typeof module === 'object') return <module.PicturesPane language={language} />
  return <p class="opening">{PICTURE_STRINGS[language][module ? 'notLoaded' : 'loading']}</p>
}
