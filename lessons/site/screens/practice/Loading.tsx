/** What a page shows while a file is being fetched, or after that has failed. */

import { PRACTICE_STRINGS } from '../../features/practice/strings.ts'
import type { Language } from '../../platform/language.ts'

interface LoadingProps {
  readonly retry: (() => void) | undefined
  readonly language: Language
}

export function Loading({ retry, language }: LoadingProps) {
  const strings = PRACTICE_STRINGS[language]
  if (!retry) return <p class="quiet">{strings.loading}</p>
  return (
    <p class="practice-actions" role="alert">
      {strings.notLoaded}
      <button type="button" onClick={retry}>
        {strings.retry}
      </button>
    </p>
  )
}
