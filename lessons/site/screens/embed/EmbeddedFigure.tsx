/** Renders the contents of the iframe of a `<kube-fold figure>` element, and tells the element its height. */
import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { LiveFigure, type StillFigure } from '../../features/figures/view/LiveFigure.tsx'
import type { Language } from '../../platform/language.ts'
import { answerExportRequests, applyTheme, emit, reportHeight, requestFile, requestSettings } from './host.ts'
import { loadEmbeddedFigure } from './load-figure.ts'
import { EMBED_STRINGS } from './strings.ts'

async function open(language: Language): Promise<StillFigure> {
  if (parent === window) throw new Error(EMBED_STRINGS[language].notEmbedded)
  answerExportRequests()
  return loadEmbeddedFigure(await requestSettings(), requestFile)
}

export function EmbeddedFigure({ language }: { readonly language: Language }): JSX.Element {
  const strings = EMBED_STRINGS[language]
  const [loaded, setLoaded] = useState<StillFigure>()
  const [error, setError] = useState<string>()
  const content = useRef<HTMLDivElement>(null)
  useEffect(() => {
    applyTheme()
    open(language).then(setLoaded, ({ message }: Error) => setError(message))
    const observer = new ResizeObserver(() => reportHeight(content.current!.getBoundingClientRect().height))
    observer.observe(content.current!)
    return () => observer.disconnect()
  }, [])
  useEffect(() => {
    if (loaded) emit({ name: 'ready', detail: null })
    else if (error !== undefined) emit({ name: 'error', detail: { message: error } })
  }, [loaded, error])
  const message = error === undefined ? <p>{strings.loading}</p> : <p role="alert">{`${strings.failed}\n${error}`}</p>
  return (
    <div class="embed with-figure not-content">
      <div ref={content}>{loaded ? <LiveFigure {...loaded} language={language} /> : message}</div>
    </div>
  )
}
