/** Visits the shop in the learner's cluster about once a second, and keeps the recent visits. */

import { useEffect, useRef, useState } from 'preact/hooks'
import { isStopped } from '../../platform/failures.ts'
import type { Language } from '../../platform/language.ts'
import { queriesOf } from '../../session/cluster-worker.ts'
import { getState } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { LiveVisit } from './live-visit.ts'
import { isOutdated, type TimedVisit, withRecentVisit } from './recent-visits.ts'
import { SLOW_MILLIS } from './visit-grade.ts'

const storefrontQueries = queriesOf<typeof import('./queries.ts')>('storefront/queries')

const INTERVAL_MILLIS = 1000
/** A rollout without a preStop hook fails for a fraction of a second, which the usual interval would often miss. */
const INTERVAL_WHILE_CHANGING = 300
/** A longer wait is cut short, so that the page soon shows what happens next. */
const MAX_LOADING_MILLIS = 3000

export interface Visits {
  readonly latest?: LiveVisit | undefined
  /** Oldest first. Until there is a Service, no visit counts. */
  readonly recent: readonly TimedVisit[]
  /** Set while the page waits for a slow response. */
  readonly loadsFor?: number
  /** The simulator could not make the visit. */
  readonly error?: string
}

const NO_SERVICE: LiveVisit = { visit: { outcome: 'no-service', millis: 0 }, at: 0 }

const pause = (millis: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, millis))

/** Ends early, with false, if the cluster's clock leaves the visit behind. */
async function pauseWhileCurrent(millis: number, visit: TimedVisit | undefined): Promise<boolean> {
  for (let left = millis; left > 0; left -= INTERVAL_WHILE_CHANGING) {
    await pause(Math.min(left, INTERVAL_WHILE_CHANGING))
    if (visit && isOutdated(visit, getState().frame?.now ?? visit.at)) return false
  }
  return true
}

/** It stays the same while the cluster is paused. */
function worldVersion(): string | undefined {
  const { frame, actionCount } = getState()
  return frame && `${frame.now} ${frame.factCount} ${actionCount}`
}

/** Returns the visits, and a function that makes one at once. */
export function useVisits(language: Language, isActive: boolean): readonly [Visits, () => void] {
  const [visits, setVisits] = useState<Visits>({ recent: [] })
  const [reloads, setReloads] = useState(0)
  const attempts = useRef(0)
  // The loop restarts with the cluster.
  const isOpening = useUiState((state) => state.opening)
  useEffect(() => {
    if (!isActive || isOpening) return
    let isCurrent = true
    let visited: string | undefined
    let interval = INTERVAL_MILLIS
    const visit = async (): Promise<void> => {
      visited = worldVersion()
      // The code for visits is loaded only once there is a shop.
      const hasShop = getState().scene?.services.some(({ key }) => key === 'default/web')
      const answer = hasShop ? await storefrontQueries.visit(attempts.current++, language) : undefined
      interval = answer?.isChanging ? INTERVAL_WHILE_CHANGING : INTERVAL_MILLIS
      if (!isCurrent) return
      // The strip does not wait for a slow page, or it would keep the visits from before a jump in time.
      setVisits((before) => ({ ...before, recent: answer ? withRecentVisit(before.recent, answer) : [] }))
      const millis = answer?.visit.millis ?? 0
      if (millis >= SLOW_MILLIS) {
        const loadsFor = Math.min(millis, MAX_LOADING_MILLIS)
        setVisits((before) => ({ ...before, loadsFor }))
        // The late response is still shown, or a shop that times out would never say so at a high speed.
        if (!(await pauseWhileCurrent(loadsFor, answer))) interval = 0
      }
      if (isCurrent) setVisits(({ recent }) => ({ latest: answer ?? NO_SERVICE, recent }))
    }
    const keepVisiting = async (): Promise<void> => {
      while (isCurrent) {
        // A catch-up rushes through states of the shop that the reader has not asked to see.
        const isWatched = !document.hidden && getState().frame?.catchUp !== 'running'
        if (isWatched && worldVersion() !== visited) await visit()
        await pause(interval)
      }
    }
    keepVisiting().catch(
      (error: Error) => isCurrent && !isStopped(error) && setVisits({ recent: [], error: error.message }),
    )
    return () => {
      isCurrent = false
    }
  }, [isActive, isOpening, reloads])
  return [visits, () => setReloads((count) => count + 1)]
}
