/** Asks the worker about an object, and asks again while the cluster changes. */
import { useEffect, useState } from 'preact/hooks'
import { queriesOf } from '../../session/cluster-worker.ts'
import { getState } from '../../session/state.ts'
import type { Inspection, InspectionQuery } from './inspect.ts'

const inspectorQueries = queriesOf<typeof import('./queries.ts')>('inspector/queries')

/** A log grows without any change of an object, and frames come too often to ask after each. */
const REFRESH_MILLIS = 700

const failedInspection = (error: unknown): Inspection => ({ command: '', output: '', errors: String(error) })

export function useInspection(query: InspectionQuery): Inspection | 'loading' | 'gone' {
  const [inspection, setInspection] = useState<Inspection | 'loading' | 'gone'>('loading')
  useEffect(() => {
    let isCurrent = true
    let isAsking = false
    let shownFrame: unknown = null
    const refresh = async (): Promise<void> => {
      if (isAsking || getState().frame === shownFrame) return
      shownFrame = getState().frame
      isAsking = true
      const answer = await inspectorQueries.inspection(query).catch(failedInspection)
      isAsking = false
      if (isCurrent) setInspection(answer ?? 'gone')
    }
    void refresh()
    const timer = setInterval(refresh, REFRESH_MILLIS)
    return () => {
      isCurrent = false
      clearInterval(timer)
    }
  }, [JSON.stringify(query)])
  return inspection
}
