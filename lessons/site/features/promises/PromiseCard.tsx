/** The card of a promise in a lesson. Its code and its files are loaded when the reader opens it in the workspace. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { inWords, type PromiseTask, promiseIdOf } from '#exercises/promises/task.ts'
import type { Language } from '../../platform/language.ts'
import { readJson } from '../../platform/read-json.ts'
import { sceneUrl } from '../../platform/scene-url.ts'
import { offerPromise } from '../../session/shown-promise.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import { progressIn } from '../progress/progress.ts'
import { Invitation } from './Invitation.tsx'

interface PromiseCardProps {
  readonly name: string
  readonly title: string
  readonly language: Language
  readonly isInWords: boolean
}

async function loadPromise(
  { name, language, isInWords }: PromiseCardProps,
  onKept: () => void,
): Promise<() => JSX.Element> {
  // This keeps the player and the editor out of the bundle that renders the pages.
  if (import.meta.env.SSR) throw new Error('A promise opens only in a browser.')
  const [{ PromiseRoom }, response] = await Promise.all([
    import('./PromiseRoom.tsx'),
    fetch(sceneUrl(promiseIdOf(name))),
  ])
  const written = await readJson<PromiseTask>(response)
  const task = isInWords ? inWords(written) : written
  return () => <PromiseRoom task={task} language={language} onKept={onKept} />
}

export function PromiseCard(props: PromiseCardProps): JSX.Element {
  const { name, title, language } = props
  const [isKept, setKept] = useState<boolean>()
  useEffect(() => {
    const Room = lazyComponent(() => loadPromise(props, () => setKept(true)))
    offerPromise({ name, render: () => <Room /> })
    setKept(progressIn(promiseIdOf(name)).done)
  }, [])
  return <Invitation {...{ title, language }} isKept={isKept ?? false} isReady={isKept !== undefined} />
}
