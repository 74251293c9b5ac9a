/** Which drill the page shows. Its code is in the URL, so that a reload, a link and the browser's Back button work. */
import { useEffect, useRef, useState } from 'preact/hooks'
import type { DrillRequest } from '#exercises/drills/drill.ts'
import type { Level, Topic } from '#exercises/drills/topics.ts'
import { type Attempt, beginAttempt, loadAttempt, pastDrills } from '../../features/drills/attempts.ts'
import { requestDrill } from '../../features/drills/generator.ts'
import { loadDrillProgress, topicWeights } from '../../features/drills/progress.ts'
import type { DrillView } from '../../features/drills/service.ts'
import { defineStore, readText, type Store } from '../../platform/define-store.ts'
import type { Language } from '../../platform/language.ts'
import { showPane } from '../../session/panes.ts'

/** Without a topic, the drill prefers the learner's weak ones. */
export interface Choice {
  readonly level: Level
  readonly topic?: Topic | undefined
}

export type Screen =
  | { readonly is: 'list' | 'loading' | 'notLoaded' }
  | { readonly is: 'badCode'; readonly code: string }
  | { readonly is: 'tooMany'; readonly retry: () => void }
  | { readonly is: 'open'; readonly view: DrillView; readonly attempt: Attempt }

export interface OpenDrill {
  readonly screen: Screen
  readonly start: (choice: Choice) => void
  readonly resume: (code: string) => void
  readonly leave: () => void
}

/** The tab's last drill. There, a finished drill keeps its post-mortem. Elsewhere, its link opens it unsolved. */
export const lastDrillStore: Store<string> = defineStore({ key: 'last-drill', area: 'sessionStorage', read: readText })

const codeInUrl = (): string | undefined => new URLSearchParams(location.search).get('code')?.trim()

export const drillLink = (code: string): string =>
  `${location.origin}${location.pathname}?${new URLSearchParams({ code })}`

/** The language switch leads to the same drill. */
function showInUrl(code: string | undefined): void {
  if (code !== codeInUrl()) history.pushState(undefined, '', code === undefined ? location.pathname : drillLink(code))
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a.language')) link.search = location.search
}

function requestOf({ level, topic }: Choice): DrillRequest {
  const seed = Math.floor(Math.random() * 2 ** 31)
  const past = pastDrills()
  // The tab's last drill counts even if it was discarded.
  const last = lastDrillStore.load()
  const recent = last !== undefined ? [...past.filter((code) => code !== last), last] : past
  return topic
    ? { seed, level, recent, topic }
    : { seed, level, recent, topicWeights: topicWeights(loadDrillProgress().results) }
}

function attemptAt({ code, level }: DrillView, topic: Topic | undefined): Attempt | undefined {
  const shown = lastDrillStore.load() === code ? loadAttempt(code) : undefined
  return shown ?? beginAttempt(code, level, topic, Date.now())
}

export function useOpenDrill(locale: Language): OpenDrill {
  const [screen, setScreen] = useState<Screen>({ is: 'list' })
  const latest = useRef(0)
  const show = (view: DrillView, topic: Topic | undefined) => {
    const attempt = attemptAt(view, topic)
    if (!attempt) return setScreen({ is: 'tooMany', retry: () => show(view, topic) })
    lastDrillStore.save(view.code)
    showInUrl(view.code)
    showPane('lesson')
    setScreen({ is: 'open', view, attempt })
  }
  const open = async (drill: string | DrillRequest) => {
    const request = ++latest.current
    setScreen({ is: 'loading' })
    const [result] = await Promise.allSettled([requestDrill({ drill, locale })])
    if (request !== latest.current) return
    if (result.status === 'rejected') setScreen({ is: 'notLoaded' })
    else if (result.value) show(result.value, typeof drill === 'string' ? undefined : drill.topic)
    else setScreen(typeof drill === 'string' ? { is: 'badCode', code: drill } : { is: 'notLoaded' })
  }
  const leave = () => {
    latest.current++
    showInUrl(undefined)
    setScreen({ is: 'list' })
  }
  useEffect(() => {
    const followUrl = () => {
      const code = codeInUrl()
      if (code === undefined) leave()
      else void open(code)
    }
    followUrl()
    addEventListener('popstate', followUrl)
    return () => removeEventListener('popstate', followUrl)
  }, [])
  return { screen, start: (choice) => void open(requestOf(choice)), resume: (code) => void open(code), leave }
}
