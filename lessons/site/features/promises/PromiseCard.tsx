/** The card of a promise in a lesson. Its code and its files are loaded when the reader opens it, or returns to earlier work. */
import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { type PromiseTask, promiseIdOf } from '#exercises/promises/task.ts'
import type { Language } from '../../platform/language.ts'
import { readJson } from '../../platform/read-json.ts'
import { sceneUrl } from '../../platform/scene-url.ts'
import { loadText } from '../../platform/storage.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { progressIn } from '../progress/progress.ts'
import type { PromiseRoom } from './PromiseRoom.tsx'
import { WORK_PREFIX } from './storage-key.ts'

interface PromiseCardProps {
  readonly name: string
  readonly title: string
  readonly language: Language
}

const EN = {
  label: 'A promise to break',
  kept: 'A promise that you have kept',
  open: 'Try to break it',
  failed: 'The promise could not be loaded. Check your connection, and reload the page.',
}

const ZH_CN: typeof EN = {
  label: '一个等你打破的承诺',
  kept: '你已守住的承诺',
  open: '尝试打破它',
  failed: '无法加载这个承诺。请检查网络连接，然后刷新页面。',
}

const TEXTS = { en: EN, 'zh-cn': ZH_CN } as const

interface Loaded {
  readonly Room: typeof PromiseRoom
  readonly task: PromiseTask
}

async function loadPromise(name: string): Promise<Loaded> {
  // This keeps the player and the editor out of the bundle that renders the pages.
  if (import.meta.env.SSR) throw new Error('A promise opens only in a browser.')
  const [code, response] = await Promise.all([import('./PromiseRoom.tsx'), fetch(sceneUrl(promiseIdOf(name)))])
  return { Room: code.PromiseRoom, task: await readJson<PromiseTask>(response) }
}

export function PromiseCard({ name, title, language }: PromiseCardProps): JSX.Element {
  const texts = TEXTS[language]
  const heading = useRef<HTMLParagraphElement>(null)
  const [state, setState] = useState<Loaded | 'loading' | 'closed' | 'failed'>('loading')
  const [isKept, setKept] = useState(false)
  const open = (): void => {
    setState('loading')
    loadPromise(name).then(setState, () => setState('failed'))
  }
  const onClick = (): void => {
    heading.current!.focus({ preventScroll: true })
    open()
  }
  useEffect(() => {
    setKept(progressIn(promiseIdOf(name)).done)
    if (loadText('localStorage', WORK_PREFIX + name) === undefined) setState('closed')
    else open()
  }, [])
  return (
    <section class="promise not-content" aria-label={`${texts.label}: ${title}`} data-kept={String(isKept)}>
      <p class="promise-label">{isKept ? `✓ ${texts.kept}` : texts.label}</p>
      <p class="promise-title" tabIndex={-1} ref={heading}>
        <InlineCode text={title} />
      </p>
      {typeof state === 'object' ? (
        <state.Room task={state.task} language={language} onKept={() => setKept(true)} />
      ) : (
        <div class="promise-row">
          <button type="button" class="main" disabled={state === 'loading'} onClick={onClick}>
            {texts.open}
          </button>
          {state === 'failed' && <p role="alert">{texts.failed}</p>}
        </div>
      )}
    </section>
  )
}
