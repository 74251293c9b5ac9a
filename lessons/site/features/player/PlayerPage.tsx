/** The page that a link to a run opens. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { refusalText } from '../../ui/link-refusal.ts'
import { useAnswer } from './connection.ts'
import { LivePlayer } from './LivePlayer.tsx'
import { isRefusal, runInUrl } from './link.ts'
import { LIVE_STRINGS } from './strings.ts'

function useFragment(): string {
  const [fragment, setFragment] = useState(location.hash)
  useEffect(() => {
    // A link within the page, such as "Skip to content", does not close the run.
    const follow = (): void => void (location.hash.startsWith('#s=') && setFragment(location.hash))
    addEventListener('hashchange', follow)
    return () => removeEventListener('hashchange', follow)
  }, [])
  useEffect(() => {
    const otherLanguage = document.querySelector<HTMLAnchorElement>('a.language')
    if (otherLanguage) otherLanguage.hash = fragment
  }, [fragment])
  return fragment
}

export function PlayerPage({ language }: { readonly language: Language }): JSX.Element | null {
  const strings = LIVE_STRINGS[language]
  const fragment = useFragment()
  const { value: link, isPending } = useAnswer(() => runInUrl(fragment), [fragment])
  const isSession = !isPending && link === undefined && fragment.startsWith('#s=')
  useEffect(() => void (isSession && location.replace(pathTo(language, 'playground') + fragment)), [isSession])
  if (isPending || isSession) return null
  if (typeof link !== 'object' || isRefusal(link))
    return (
      <>
        {link ? (
          <p role="alert">{typeof link === 'string' ? strings.unreadable[link] : refusalText(link, language)}</p>
        ) : (
          <p>
            <InlineCode text={strings.noLink} />
          </p>
        )}
        <p>
          <a href={pathTo(language, 'gallery')}>{strings.examples}</a>
        </p>
      </>
    )
  const { source, plan, origin, fixedSource, view } = link
  return (
    <>
      <LivePlayer
        source={source}
        plan={plan}
        origin={origin}
        fixedSource={fixedSource}
        view={view}
        language={language}
      />
      <p>
        <a href={pathTo(language, 'checks') + fragment}>{strings.openInWorkbench}</a>
      </p>
    </>
  )
}
