/** Loads the recorded counterexample of a case study, and plays it. */
import type { JSX } from 'preact'
import { linkFor } from '#shared/share-link.ts'
import { useAnswer } from '../../features/player/connection.ts'
import { LivePlayer, type LivePlayerProps } from '../../features/player/LivePlayer.tsx'
import { Waiting } from '../../features/player/parts.tsx'
import { LIVE_STRINGS } from '../../features/player/strings.ts'
import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'
import { readJson } from '../../platform/read-json.ts'
import { sessionStore } from '../../session/saved-session.ts'

export type GalleryRun = Pick<LivePlayerProps, 'source' | 'plan' | 'origin' | 'run' | 'fixedSource'>

interface GalleryProps {
  readonly name: string
  readonly language: Language
}

/** In earlier releases, these pages had a cluster. Its share links and saved sessions open in the playground. */
async function earlierSessionLink({ name, language }: GalleryProps): Promise<string | undefined> {
  const playground = pathTo(language, 'playground')
  if (location.hash.startsWith('#s=')) location.replace(playground + location.hash)
  const saved = sessionStore.at(`gallery/${name}`).text()
  return saved && linkFor(JSON.parse(saved), playground)
}

export function GalleryPlayer({ name, language }: GalleryProps): JSX.Element {
  const strings = LIVE_STRINGS[language]
  const session = useAnswer(() => earlierSessionLink({ name, language }), []).value
  const { value, error } = useAnswer(
    async () => readJson<GalleryRun>(await fetch(`${pathTo('en', 'gallery')}${name}.json.gz`)),
    [],
  )
  return (
    <>
      {value ? (
        <LivePlayer {...value} language={language} />
      ) : (
        <Waiting answer={{ error: error && strings.notLoaded }} language={language} />
      )}
      {session && <a href={session}>{strings.earlierSession}</a>}
    </>
  )
}
