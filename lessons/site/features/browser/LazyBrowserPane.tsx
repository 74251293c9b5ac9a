/** Loads the code of the Browser tab when the tab is first shown. */
import type { JSX } from 'preact'
import type { Language } from '../../platform/language.ts'
import { useLazyModule } from '../../platform/use-lazy-module.ts'
import { STRINGS } from '../../ui/strings.ts'

export function LazyBrowserPane({ language }: { readonly language: Language }): JSX.Element | null {
  const module = useLazyModule(() => import('./BrowserPane.tsx'))
  if (module === 'failed') return <p class="opening">{STRINGS[language].paneNotLoaded}</p>
  return module ? <module.BrowserPane language={language} /> : null
}
