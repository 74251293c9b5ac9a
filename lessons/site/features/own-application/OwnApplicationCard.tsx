/** The card of the promise about the learner's own files. Its code is loaded when the reader opens it, or drops files on the page. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { offerPromise, showPromise } from '../../session/shown-promise.ts'
import { setState } from '../../session/state.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import type { DroppedItems } from '../files/use-file-drop.ts'
import { Invitation } from '../promises/Invitation.tsx'

export interface OwnApplicationProps {
  readonly language: Language
  /** The manifests for a learner who has brought none. */
  readonly template: string
}

const TITLE = { en: 'Your application keeps answering', 'zh-cn': '你的应用始终有响应' }

const Room = lazyComponent(async () => {
  // This keeps the player and the editor out of the bundle that renders the pages.
  if (import.meta.env.SSR) throw new Error('A promise opens only in a browser.')
  return (await import('./OwnRoom.tsx')).OwnRoom
})

function onDrop(filesForPromise: DroppedItems): void {
  setState({ filesForPromise })
  showPromise()
}

export function OwnApplicationCard(props: OwnApplicationProps): JSX.Element {
  const { language } = props
  const [isReady, setReady] = useState(false)
  useEffect(() => {
    offerPromise({ name: 'own-application', render: () => <Room {...props} />, onDrop })
    setReady(true)
  }, [])
  return <Invitation {...{ language, isReady }} title={TITLE[language]} isKept={false} />
}
