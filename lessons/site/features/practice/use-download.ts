/** Hooks that download the catalogue and the review tasks, and follow the learner's stored progress. */
import { useEffect, useMemo, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import type { Catalogue } from './catalogue.ts'
import { catalogueUrl, fetchJson } from './download.ts'
import { type Learner, loadLearner } from './learner.ts'

export interface Download<Value> {
  readonly value: Value | undefined
  /** Set if the download has failed. */
  readonly retry: (() => void) | undefined
}

/** `url` must not change. */
export function useDownload<Value>(url: string): Download<Value> {
  const [download, setDownload] = useState<Download<Value>>({ value: undefined, retry: undefined })
  const start = (): void => {
    setDownload({ value: undefined, retry: undefined })
    fetchJson<Value>(url).then(
      (value) => setDownload({ value, retry: undefined }),
      () => setDownload({ value: undefined, retry: start }),
    )
  }
  useEffect(start, [])
  return download
}

/** The learner is read again on `refresh`, and when the tab is shown again, which may be on another day. */
export function useLearner(language: Language): Download<Learner> & { readonly refresh: () => void } {
  const { value: catalogue, retry } = useDownload<Catalogue>(catalogueUrl(language))
  const [readings, setReadings] = useState(0)
  const refresh = () => setReadings((count) => count + 1)
  useEffect(() => {
    document.addEventListener('visibilitychange', refresh)
    return () => document.removeEventListener('visibilitychange', refresh)
  }, [])
  const value = useMemo(() => catalogue && loadLearner(catalogue), [catalogue, readings])
  return { value, retry, refresh }
}
