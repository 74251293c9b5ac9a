/** Derives what the page draws from a running figure. */

import { keyOf } from '#engine/api/object.ts'
import type { Pod } from '#engine/api/types.generated.ts'
import { storeSeenByProxy } from '#engine/cluster/acts/endpoints.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { podView } from '../../../ui/cluster/scene.ts'
import { type Figure, isDivided, showsActor } from '../file/figure.ts'
import type { Frame, FrameNode, FramePod, PodState } from '../protocol.ts'
import { frameActivity } from './activity.ts'
import { frameComponents } from './components.ts'
import { frameContainers } from './containers.ts'
import { namedTones, nodeDetail, podDetail, toneOf } from './details.ts'
import { failureAtEndpoint } from './endpoint-failures.ts'
import { recordOf, unreportedCrashOf } from './kubelet-details.ts'
import { measuresOf, narrationIndex, shownCommand, speedOf } from './measures.ts'
import { frameMembers } from './members.ts'
import {
  faultOf,
  groupOf,
  jobNameOf,
  podStateOf,
  readyEndpoints,
  selectorText,
  shownNodes,
  shownPods,
} from './objects.ts'
import { framePicture } from './picture.ts'
import { podNameIn } from './pod-names.ts'
import { frameRecords } from './records.ts'
import { frameObjects, frameVolume } from './related-objects.ts'
import { type FigureRun, isFinished } from './state.ts'

type PodStates = Pick<FramePod, 'name' | 'node' | 'state' | 'recordedState' | 'status'>

/** The state on the node, which can be ahead of the record or behind it. */
function stateOnNode(figure: Figure, world: World, pod: Pod): PodState {
  // On a node without power, only the record can be terminating.
  if (isDivided(figure) && faultOf(world, pod.spec.nodeName ?? '') === 'off') return 'stopped'
  const state = podStateOf(world, pod)
  return state === 'starting' && !recordOf(world, pod) ? 'waiting' : state
}

/** A crash shows at once, although the record is still Ready. */
function podStatesOf(figure: Figure, world: World, pod: Pod): PodStates {
  const { name, node, status, health } = podView(pod)
  const state = stateOnNode(figure, world, pod)
  const crash = state === 'ready' ? unreportedCrashOf(world, pod) : undefined
  return { name, node, state: crash ? 'failing' : state, recordedState: health, status: crash ?? status }
}

function framePods(run: FigureRun, output: string): readonly FramePod[] {
  const { figure } = run
  const { world } = run.history
  // Beside kube-proxy, the lines from the Service are its rules, which follow the endpoints late.
  const store = showsActor(figure, 'kube-proxy') ? storeSeenByProxy(world) : storeOf(world)
  const endpoints = readyEndpoints(figure, world, store)
  const printedWords = output.split(/[\s/]+/)
  return shownPods(figure, world).map((pod) => ({
    ...podStatesOf(figure, world, pod),
    shortName: podNameIn(run, pod),
    isOfJob: jobNameOf(pod) !== undefined,
    ...(figure.show.groups.length > 0 && { group: groupOf(figure, pod) }),
    tone: toneOf(run, pod),
    details: figure.show.pods.map((detail) => podDetail(run, pod, detail)),
    containers: figure.show.containers > 0 ? frameContainers(world, pod) : [],
    volume: figure.show.volume === undefined ? undefined : frameVolume(world, pod, figure.show.volume),
    isEndpoint: endpoints.includes(keyOf(pod)),
    failure: endpoints.includes(keyOf(pod)) ? failureAtEndpoint(run, store, pod) : undefined,
    isDimmed: figure.show.highlightOutput && !printedWords.includes(pod.metadata.name),
  }))
}

const frameNodes = (figure: Figure, world: World): readonly FrameNode[] =>
  shownNodes(figure, world).map(({ name, ready, cordoned, node }) => ({
    name,
    isReady: ready,
    isCordoned: cordoned,
    fault: faultOf(world, name),
    details: figure.show.nodes.map((detail) => nodeDetail(world, node, detail)),
  }))

/**
 * In the moment of the cause, the cluster is still as it was, so it could match a narration that is meant for the end, such as "all
 * Pods are ready again". It gets the narration of the state that it leads to.
 */
function momentFrames(run: FigureRun): readonly Frame[] | undefined {
  const [first, ...later] = run.moments.map(frameOf)
  if (!first) return undefined
  const narration = run.ticksSinceInput === 0 ? (later[0]?.narration ?? narrationIndex(run)) : first.narration
  return [{ ...first, narration }, ...later]
}

export function frameOf(run: FigureRun): Frame {
  const { figure, history, clients, requests, timeline, results, choices, pressed, manifest } = run
  const { command, output } = shownCommand(run)
  return {
    moments: momentFrames(run),
    followsInput: run.ticksSinceInput === 0,
    activity: frameActivity(run),
    picture: framePicture(run),
    nodes: frameNodes(figure, history.world),
    pods: figure.show.members ? [] : framePods(run, output),
    places: run.places,
    records: frameRecords(run),
    objects: frameObjects(figure, history.world),
    selector: figure.show.selector ? selectorText(figure, history.world) : undefined,
    members: figure.show.members ? frameMembers(history.world) : [],
    components: frameComponents(figure, history.world),
    clients,
    requests,
    measures: measuresOf(run),
    timeline,
    results,
    choices,
    pressed,
    narration: narrationIndex(run),
    speed: speedOf(run),
    isFinished: isFinished(run),
    replays: run.replays,
    tones: namedTones(run.tones),
    command,
    output,
    manifest,
  }
}
