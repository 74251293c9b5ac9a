/** Asks the worker for what the map draws, whenever the cluster has changed. */
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { isStopped } from '../../platform/failures.ts'
import { queriesOf } from '../../session/cluster-worker.ts'
import { getState, subscribe } from '../../session/state.ts'
import { useIsDump, useScene, useUiState } from '../../session/use-ui-state.ts'
import type { Scene } from '../../ui/cluster/scene.ts'
import { type MapConnections, type MapObjects, objectId } from './model.ts'
import type { Topic } from './topics.ts'

const mapConnectionQueries = queriesOf<typeof import('./connection-queries.ts')>('map/connection-queries')

const mapQueries = queriesOf<typeof import('./queries.ts')>('map/queries')

const dumpQueries = queriesOf<typeof import('./dump-queries.ts')>('map/dump-queries')

/** The use of CPU and the age of a Pod change without a write. */
const CLUSTER_MILLIS = 2000

/** The pause after a query is this many times its duration, so that the worker has time for the cluster. */
const PAUSE_FACTOR = 4
const MAX_PAUSE = 3000

/** Repeats a query after each change, also if it has failed, with one at a time and a pause between two. */
function useAnswer<Answer>(
  ask: () => Promise<Answer>,
  isWanted: boolean,
  minPause: number,
  topic?: Topic,
): Answer | 'failed' | undefined {
  const [answer, setAnswer] = useState<Answer | 'failed'>()
  const isOpening = useUiState((state) => state.opening)
  useEffect(() => {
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
      const result = await ask().catch((error) => (isStopped(error) ? undefined : ('failed' as const)))
      if (isCurrent) setAnswer(result)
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
  }, [isWanted, isOpening, topic])
  return answer
}

const hasContent = (scene: Scene): boolean =>
  [scene.pods, scene.deployments, scene.services, scene.routes, scene.claims, scene.activity].some(
    (list) => list.length > 0,
  )

/** Without a topic, a cluster that is still empty is drawn from its scene, so the worker loads no code for it. */
export function useMapObjects(isVisible: boolean, topic: Topic | undefined): MapObjects | 'failed' | undefined {
  const visible = useScene()
  const whole = useUiState((state) => state.scene)
  const isTroubled = whole?.members !== undefined || whole?.pods.some(({ isUnhealthy }) => isUnhealthy) === true
  const hasTraffic = useUiState((state) => Boolean(state.frame?.traffic?.length))
  const isDump = useIsDump()
  const isNeeded =
    visible !== undefined && (isDump || isTroubled || hasTraffic || topic !== undefined || hasContent(visible))
  const ask = (): Promise<MapObjects> => (getState().dump ? dumpQueries.objects() : mapQueries.objects(topic))
  const answer = useAnswer(ask, isNeeded && isVisible, 60, topic)
  const empty = useMemo(
    () => visible && { scene: visible, workloads: [], nodes: [], failingComponents: [], senders: [] },
    [visible],
  )
  const last = useRef<MapObjects | 'failed'>()
  last.current = isNeeded ? (answer ?? last.current) : empty
  return last.current
}

const NO_CONNECTIONS: MapConnections = { connections: [], isolated: [], complaints: [] }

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
