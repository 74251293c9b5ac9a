/** Adds to the frames of a trial what only the trial knows: the zone of a node, the load or the order of a Pod, and an intrusion. */
import { milliOf } from '#engine/api/quantity-units.ts'
import type { Pod } from '#engine/api/types.generated.ts'
import { ZONE_LABEL } from '#engine/api/well-known-names.ts'
import { trackOf } from '#engine/check/checks/verdicts/frames/run-frames.ts'
import type { Sentence } from '#engine/check/model/runs/recorded-run.ts'
import {
  type LinkState,
  type NodeState,
  type PodState,
  type RunFrames,
  stateAt,
  type Track,
} from '#engine/check/model/runs/run-frames.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { getObject } from '#engine/etcd/store.ts'
import { bilingual } from '#engine/std/bilingual.ts'
import { seconds } from '#engine/std/time.ts'
import { serverLoads } from '#engine/traffic/statistics.ts'
import { OTHER_NAMESPACE } from '#exercises/project/cluster.ts'
import type { TrialStep } from '#exercises/project/result.ts'
import { SLOW_DATABASE } from '#exercises/project/sale-settings.ts'
import { requestedCpu } from '#exercises/project/trials/sale-usage.ts'
import { podsBehind, webContainer } from '#exercises/project/trials/shop.ts'
import { hasTraffic, isDatabaseSlow } from './customers.ts'

/** The cluster at a frame, and the trial's steps until then. */
interface Scene {
  readonly world: World
  readonly past: readonly TrialStep[]
}

/** In millicores. */
const CPU_STEP = 10

const NOTES_OF_STEPS: Readonly<Partial<Record<TrialStep['says'], Sentence>>> = {
  'order-stored': bilingual('has the order', '有订单'),
  'order-missing': bilingual('no order', '无订单'),
}

/** The present load. Metrics Server would report it up to half a minute later. */
function cpuNote({ traffic }: World, pod: Pod): Sentence | undefined {
  const limit = milliOf(webContainer(pod).resources?.limits?.cpu)
  const load = serverLoads(traffic!).find(({ server }) => traffic!.graph.servers[server]!.pod === pod.metadata.uid)
  if (!load || !limit) return undefined
  const share = load.backlog >= 1 ? 1 : Math.min(1, load.rate / load.capacity)
  const text = `CPU ${Math.min(limit, CPU_STEP * Math.round((share * limit) / CPU_STEP))}/${limit}m`
  return bilingual(text, text)
}

function podNote(label: string, { world, past }: Scene): Sentence | undefined {
  const told = past.findLast(({ says, values }) => values?.pod === label && NOTES_OF_STEPS[says])?.says
  if (told) return NOTES_OF_STEPS[told]
  const pod = getObject(storeOf(world), 'pods', label.includes('/') ? label : `default/${label}`) as Pod | undefined
  if (!pod || !hasTraffic(world)) return undefined
  if (pod.metadata.namespace === OTHER_NAMESPACE || !pod.spec.nodeName)
    return bilingual(`requests ${requestedCpu(pod)}m`, `请求 ${requestedCpu(pod)}m`)
  const queryTime = SLOW_DATABASE.queryTime / seconds(1)
  if (isDatabaseSlow(past) && podsBehind(world, 'db').includes(pod))
    return bilingual(`${queryTime} s a query`, `查询 ${queryTime} 秒`)
  return cpuNote(world, pod)
}

function zoneOf(name: string, { world }: Scene): Pick<NodeState, 'zone'> | undefined {
  const zone = getObject(storeOf(world), 'nodes', name)?.metadata.labels?.[ZONE_LABEL]
  return zone ? { zone } : undefined
}

function noteOf(label: string, scene: Scene): Pick<PodState, 'note'> | undefined {
  const note = podNote(label, scene)
  return note && { note }
}

function intrusionIn({ past }: Scene, { pods }: RunFrames): LinkState | undefined {
  const podOf = (step: TrialStep['says']): string | undefined => {
    const name = past.find(({ says }) => says === step)?.values?.pod
    return pods.find(({ label }) => label.split('/').at(-1) === name)?.label
  }
  const from = podOf('client-starts')
  const to = podOf('client-connects')
  return from && to ? { from, to, type: 'flowing', status: 'bad', text: bilingual('connects', '连接成功') } : undefined
}

/** There is one scene for each frame. */
export function withNotes(frames: RunFrames, scenes: readonly Scene[]): RunFrames {
  const noted = <State>(
    track: Track<State>,
    additionOf: (scene: Scene) => Partial<State> | undefined,
  ): Track<State> => {
    const states = scenes.map((scene, frame) => {
      const state = stateAt(track, frame)
      const addition = state && additionOf(scene)
      return addition ? { ...state, ...addition } : state
    })
    return trackOf<State>(track.label, states)
  }
  // The other team's Pods matter only when the shop competes with them for room.
  const isBystander = (track: Track<unknown>): boolean =>
    track.label.startsWith(`${OTHER_NAMESPACE}/`) &&
    stateAt(track, 0) !== undefined &&
    !hasTraffic(scenes.at(-1)!.world)
  const intrusion = trackOf(
    'Intrusion',
    scenes.map((scene) => intrusionIn(scene, frames)),
  )
  return {
    ...frames,
    links: intrusion.changes.length > 0 ? [...frames.links, intrusion] : frames.links,
    nodes: frames.nodes.map((track) => noted<NodeState>(track, (scene) => zoneOf(track.label, scene))),
    pods: frames.pods
      .filter((track) => !isBystander(track))
      .map((track) => noted<PodState>(track, (scene) => noteOf(track.label, scene))),
  }
}
