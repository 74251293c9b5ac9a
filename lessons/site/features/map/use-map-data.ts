/** Asks the worker for what the map draws, whenever the cluster has changed. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { isStopped } from '../../platform/failures.ts'
import { queriesOf } from '../../session/cluster-worker.ts'
import { getState, subscribe } from '../../session/state.ts'
import { useIsDump, useScene, useUiState } from '../../session/use-ui-state.ts'
import type { Scene } from '../../ui/cluster/scene.ts'
import { type MapConnections, type MapObjects, objectId } from './model.ts'

const mapConnectionQueries = queriesOf<typeof import('./connection-queries.ts')>('map/connection-queries')

/** The use of CPU and the age of a Pod change without a write. */
const CLUSTER_MILLIS = 2000

/** The pause after a query is this many times its duration, so that the worker has time for the cluster. */
const PAUSE_FACTOR = 4
const MAX_PAUSE = 3000

/**
 * Repeats a query after each change, also if it has failed, with one at a time and a pause between two. A query without an answer is
 * repeated in any case. A new `subject` starts again at once.
 */
export function useAnswer<Answer>(
  ask: () => Promise<Answer | undefined>,
  isWanted: boolean,
  minPause: number,
  subject?: string,
): Answer | 'failed' | undefined {
  const [answer, setAnswer] = useState<Answer | 'failed'>()
  const isOpening = useUiState((state) => state.opening)
  const latestAsk = useRef(ask)
  latestAsk.current = ask
  useLayoutEffect(() => {
    if (!isWanted || isOpening) return
    let isCurrent = true
    let isAsking = false
    let asked: readonly [Scene | undefined, number] = [undefined, -1]
    const refresh = async (): Promise<void> => {
      const { scene, frame } = getState()
      const time = Math.floor((frame?.now ?? 0) / CLUSTER_MILLIS)
      if (!isCurrent || isAsking || !scene || (scene === asked[0] && time === asked[1])) return
      isAsking = true
      asked = [scene, time]
      const start = performance.now()
      const result = await latestAsk.current().catch((error) => (isStopped(error) ? undefined : ('failed' as const)))
      if (isCurrent) setAnswer(result)
      if (result === undefined) asked = [undefined, -1]
      const pause = Math.max(minPause, Math.min(MAX_PAUSE, PAUSE_FACTOR * (performance.now() - start)))
      setTimeout(() => {
        isAsking = false
        void refresh()
      }, pause)
    }
    void refresh()
    const stop = subscribe(() => void refresh())
    return () => {
      isCurrent = false
      stop()
      setAnswer(undefined)
    }
  }, [isWanted, isOpening, subject])
  return answer
}

/** Until the worker has answered. */
export const NO_CONNECTIONS: MapConnections = { connections: [], isolated: [], complaints: [] }

/** A workload keeps its wires while none of its Pods has started, so that its card stays where it is. */
function withEarlierCalls(now: MapConnections, earlier: MapConnections, objects: MapObjects): MapConnections {
  const idle = objects.workloads.filter(({ ready }) => ready === 0).map(objectId)
  const kept = earlier.connections
    .filter(({ from, to }) => to && idle.includes(from) && now.connections.every((other) => other.from !== from))
    .map((connection) => ({ ...connection, failure: undefined }))
  return { ...now, connections: [...now.connections, ...kept] }
}

/** The map works without them, so an error only leaves them out. */
export function useConnections(objects: MapObjects | undefined, isWanted: boolean): MapConnections {
  const hasServices = (useScene()?.services.length ?? 0) > 0
  // No other topic changes the answer, and asking again would take the wires away for a moment.
  const topic = objects?.details?.topic === 'policies' ? 'policies' : undefined
  // Only a simulation can try a connection.
  const isDump = useIsDump()
  const answer = useAnswer(
    () => mapConnectionQueries.connections(topic),
    isWanted && hasServices && !isDump,
    1000,
    topic,
  )
  const last = useRef(NO_CONNECTIONS)
  return useMemo(() => {
    const isKnown = typeof answer === 'object' && objects !== undefined
    last.current = isKnown ? withEarlierCalls(answer, last.current, objects) : NO_CONNECTIONS
    return last.current
  }, [answer])
}
