/** Follows the cluster, and plays its steps slowly. It falls behind meanwhile, and catches up at once when the learner acts again. */
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { ACT_MILLIS, nextAct, previousAct } from '#shared/drawing/acts/playback.ts'
import { prefersReducedMotion } from '#shared/reduced-motion.ts'
import { onCommandSent, queriesOf } from '../../../session/cluster-worker.ts'
import type { WorkerCommand } from '../../../session/messages.ts'
import { getState } from '../../../session/state.ts'
import { useIsDump, useScene, useUiState } from '../../../session/use-ui-state.ts'
import type { Scene } from '../../../ui/cluster/scene.ts'
import type { Topic } from '../topics.ts'
import { useAnswer } from '../use-map-data.ts'
import type { MapScene } from './model.ts'
import { afterStep, latestScene, NO_PROGRESS, steppedTo, withScenes } from './progress.ts'

const mapQueries = queriesOf<typeof import('../queries.ts')>('map/queries')

const actQueries = queriesOf<typeof import('../act-queries.ts')>('map/act-queries')

const dumpQueries = queriesOf<typeof import('../dump-queries.ts')>('map/dump-queries')

const MIN_PAUSE = 60

/** These end the playback. */
const INTERRUPTIONS: readonly WorkerCommand['type'][] = ['enter', 'inject', 'wait', 'settle', 'step']

/** After these, the known steps may never have happened. */
const REWINDS: readonly WorkerCommand['type'][] = ['start', 'open', 'undo', 'redo', 'seek', 'branch']

const hasContent = (scene: Scene): boolean =>
  [scene.pods, scene.deployments, scene.services, scene.routes, scene.claims, scene.activity].some(
    (list) => list.length > 0,
  )

/** Whether the cluster is healthy, has no traffic, and has had no input from the learner. The map then shows no acts or waits. */
function useIsQuiet(): boolean {
  const whole = useUiState((state) => state.scene)
  const isTroubled = whole?.members !== undefined || whole?.pods.some(({ isUnhealthy }) => isUnhealthy) === true
  const isInUse = useUiState(({ frame }) => Boolean(frame?.traffic?.length || frame?.hasInput))
  return !isTroubled && !isInUse
}

/** Without a topic, a quiet cluster that is still empty is drawn from the page's own data, so the worker loads no code for it. */
function useEmptyScene(topic: Topic | undefined, isQuiet: boolean): MapScene | undefined {
  const scene = useScene()
  const isSimple = !useIsDump() && isQuiet && !topic
  return useMemo(() => {
    if (!scene || !isSimple || hasContent(scene)) return undefined
    return { objects: { scene, workloads: [], nodes: [], failingComponents: [], senders: [] } }
  }, [scene, isSimple])
}

export interface ShownScene {
  readonly scene: MapScene | 'failed' | undefined
  /** Each is undefined if there is no such step. */
  readonly onPrevious: (() => void) | undefined
  readonly onNext: (() => void) | undefined
}

export function useMapScene(isVisible: boolean, topic: Topic | undefined, showsActs: boolean): ShownScene {
  const [progress, setProgress] = useState(NO_PROGRESS)
  const { playback, mode } = progress
  // A change of this number drops the answer that is on its way.
  const [commandCount, setCommandCount] = useState(0)
  const interruption = useRef<'skip' | 'forget'>()
  function interrupt(forgets: boolean): void {
    interruption.current = forgets ? 'forget' : (interruption.current ?? 'skip')
    setProgress((last) => ({ ...last, mode: 'live' }))
    setCommandCount((count) => count + 1)
  }
  useEffect(
    () =>
      onCommandSent(({ type }) => {
        if (REWINDS.includes(type) || INTERRUPTIONS.includes(type)) interrupt(REWINDS.includes(type))
      }),
    [],
  )
  // Catching up with an essay changes the cluster without a command.
  const catchUp = useUiState(({ frame }) => frame?.catchUp)
  useEffect(() => void (catchUp && interrupt(true)), [catchUp])

  // The scenes that are being played lack the fields of a new topic.
  useEffect(() => setProgress((last) => ({ ...last, mode: 'live' })), [topic])

  const isQuiet = useIsQuiet()
  async function ask(): Promise<readonly MapScene[] | undefined> {
    if (getState().dump) return [{ objects: await dumpQueries.objects() }]
    if (!showsActs || isQuiet) return [{ objects: await mapQueries.objects(topic) }]
    const known = interruption.current === 'forget' ? undefined : latestScene(progress)?.activity
    const plays = interruption.current ? 'new-input' : 'everything'
    return actQueries.scenes({ topic, known, plays: prefersReducedMotion() ? 'nothing' : plays })
  }
  const empty = useEmptyScene(topic, isQuiet)
  const answer = useAnswer(
    ask,
    isVisible && !empty && mode === 'live',
    MIN_PAUSE,
    `${topic} ${commandCount} ${isQuiet}`,
  )
  useLayoutEffect(() => {
    const scenes = empty ? [empty] : answer
    if (typeof scenes !== 'object') return
    const forgets = interruption.current === 'forget'
    if (!empty) interruption.current = undefined
    setProgress((last) => withScenes(forgets ? NO_PROGRESS : last, scenes, performance.now()))
  }, [answer, empty])

  useEffect(() => {
    if (mode !== 'playing') return undefined
    const timer = setTimeout(() => setProgress((last) => afterStep(last, performance.now())), ACT_MILLIS)
    return () => clearTimeout(timer)
  }, [progress])

  const previous = previousAct(playback, () => false)
  const stepper = (position: number) => (): void => setProgress(steppedTo(progress, position, performance.now()))
  return {
    scene: answer === 'failed' ? answer : playback.cues[playback.position]?.scene,
    onPrevious: previous < 0 ? undefined : stepper(previous),
    onNext: mode === 'live' ? undefined : stepper(nextAct(playback)),
  }
}
