/** The card of a promise in a lesson. Its code and its files are loaded when the reader opens it in the workspace. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { inWords, type PromiseTask, promiseIdOf } from '#exercises/promises/task.ts'
import type { Language } from '../../platform/language.ts'
import { readJson } from '../../platform/read-json.ts'
import { sceneUrl } from '../../platform/scene-url.ts'
import { offerPromise, showPromise } from '../../session/shown-promise.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import { progressIn } from '../progress/progress.ts'

interface PromiseCardProps {
  readonly name: string
  readonly title: string
  readonly language: Language
  readonly isInWords: boolean
}

const EN = {
  label: 'A promise to break',
  kept: 'A promise that you have kept',
  open: 'Try to break it',
}

const ZH_CN: typeof EN = {
  label: '一个等你打破的承诺',
  kept: '你已守住的承诺',
  open: '尝试打破它',
}

const TEXTS = { en: EN, 'zh-cn': ZH_CN } as const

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
  const texts = TEXTS[language]
  const [isKept, setKept] = useState<boolean>()
  useEffect(() => {
    const Room = lazyComponent(() => loadPromise(props, () => setKept(true)))
    offerPromise({ name, render: () => <Room /> })
    setKept(progressIn(promiseIdOf(name)).done)
  }, [])
  return (
    <section class="promise not-content" aria-label={`${texts.label}: ${title}`} data-kept={String(isKept ?? false)}>
      <p>
        <small>{isKept ? `✓ ${texts.kept}` : texts.label}</small>
        <InlineCode text={title} />
      </p>
      <button type="button" disabled={isKept === undefined} onClick={showPromise}>
        {texts.open}
      </button>
    </section>
  )
}
