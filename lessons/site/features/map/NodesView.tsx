/** The view by node: each node with its Pods in the colours of their applications, and the Pods that have no node yet. */
import type { JSX } from 'preact'
import { useContext, useRef } from 'preact/hooks'
import { distinctBy, sum } from '#engine/std/lists.ts'
import { OffersWhy } from '../../session/why.ts'
import { KindIcon } from '../../ui/cluster/KindIcon.tsx'
import type { NodeView } from '../../ui/cluster/scene.ts'
import { nodeProblems } from './cluster-health.ts'
import type { Card, Graph } from './graph.ts'
import { drawnPods, type MapObjects, type MapPod, objectId, podId, podsOf, type UnjoinedMachine } from './model.ts'
import { ObjectBox, Title } from './ObjectBox.tsx'
import {
  Clickable,
  colourStyle,
  MAX_TAB_STOPS,
  MapContext,
  More,
  PodChip,
  Problems,
  shownProblems,
  Tags,
} from './parts.tsx'
import { countText, fill, podCountText, symptomText } from './strings.ts'
import type { Tag } from './topics.ts'
import { useExtraRoom, useFit } from './use-fit.ts'

interface PlacedPod {
  readonly pod: MapPod
  readonly workload: string
  readonly isOld: boolean
}

export const nodeName = ({ name }: NodeView) => ({ kind: 'Node', resource: 'nodes', key: name, name })

function Pods({ pods }: { readonly pods: readonly PlacedPod[] }): JSX.Element {
  const { colours, tags } = useContext(MapContext)
  const drawn = drawnPods(pods, ({ pod }) => pod)
  return (
    <div class="pods">
      {drawn.map(({ pod, workload, isOld }, at) => (
        <PodChip
          key={pod.key}
          pod={pod}
          shared={workload === podId(pod.key) ? undefined : tags[workload]}
          colour={colours.get(workload)}
          isOld={isOld}
          isSkipped={at > 0 && pods.length > MAX_TAB_STOPS}
        />
      ))}
      <More count={pods.length - drawn.length} />
    </div>
  )
}

const MAX_SYMPTOMS = 3

/** Each symptom once, with the first Pod that shows it. A lost node says so itself. */
function PodProblems({ pods }: { readonly pods: readonly PlacedPod[] }): JSX.Element {
  const { strings } = useContext(MapContext)
  const offersWhy = useContext(OffersWhy)
  const all = pods.flatMap(({ pod: { key, name, symptom } }) =>
    symptom && symptom.type !== 'nodeLost' ? [{ key, name, text: symptomText(symptom, strings) }] : [],
  )
  const shown = distinctBy(all, ({ text }) => text).slice(0, offersWhy ? MAX_SYMPTOMS : 1)
  return (
    <>
      {shown.map(({ key, name, text }) => (
        <Problems
          key={key}
          object={{ kind: 'Pod', resource: 'pods', key, name }}
          problems={[fill(strings.podSymptom, { pods: name, symptom: text })]}
        />
      ))}
    </>
  )
}

interface ViewProps {
  readonly objects: MapObjects
  /** The workloads of the system, whose requests count even while they are hidden. */
  readonly allWorkloads: MapObjects['workloads']
  /** Each node names the programs that run its Pods. */
  readonly showsAgents: boolean
}

type NodeBoxProps = ViewProps & { readonly node: NodeView; readonly pods: readonly PlacedPod[] }

function NodeBox({ node, pods, objects, allWorkloads, showsAgents }: NodeBoxProps): JSX.Element {
  const { strings, tags, topic } = useContext(MapContext)
  const problems = shownProblems(nodeProblems(node, objects, strings), useContext(OffersWhy), strings)
  const state = node.ready && node.powered ? (node.cordoned ? 'cordoned' : 'up') : 'down'
  const zone = node.zone ? `${strings.zone} ${node.zone}` : ''
  const cordoned = node.cordoned ? strings.cordoned : ''
  const label = [`${strings.node} ${node.name}`, ...problems, cordoned, zone, podCountText(pods.length, strings)]
  const capacity = objects.nodes.find(({ name }) => name === node.name)?.milliCpu
  const own = allWorkloads.flatMap(podsOf).filter((pod) => pod.node === node.name)
  const requested = capacity ? Math.round((100 * sum(own.map((pod) => pod.requestedMilliCpu))) / capacity) : 0
  const taints = node.taints.filter((taint) => !/^node(-role)?\.kubernetes\.io\//.test(taint))
  return (
    <div class={`node ${state} shape-node${{ up: '', cordoned: ' is-cordoned', down: ' is-lost' }[state]}`}>
      <Clickable object={nodeName(node)} label={label.filter(Boolean).join(', ')} className="node-title">
        <span class="name">
          <KindIcon kind="Node" /> {node.name}
        </span>
        <span class={cordoned ? 'detail state' : 'detail'}>{cordoned || zone || node.address}</span>
      </Clickable>
      <Problems object={nodeName(node)} problems={problems} />
      <Tags tags={tags[objectId(nodeName(node))]} />
      {topic !== 'scheduling' && <Tags tags={taints.map((value) => ({ field: 'taint', value }))} />}
      {pods.length > 0 ? (
        <Pods pods={pods} />
      ) : (
        topic !== 'components' && (
          <span class="detail">{node.isControlPlane ? strings.hostsControlPlane : strings.emptyNode}</span>
        )
      )}
      <PodProblems pods={pods} />
      {!topic && pods.some(({ pod }) => pod.requestedMilliCpu > 0) && (
        <span class="detail requested" style={`--share: ${Math.min(100, requested)}%`}>
          {`${strings.cpuRequested} ${requested}%`}
        </span>
      )}
      {showsAgents && !topic && state !== 'down' && (
        <span class="agents">
          <span>kubelet</span>
          <span>{strings.runtime}</span>
        </span>
      )}
    </div>
  )
}

function MachineBox({ name, address, isPowered, runsRuntime, runsKubelet }: UnjoinedMachine): JSX.Element {
  const { strings } = useContext(MapContext)
  const offersWhy = useContext(OffersWhy)
  const program = (field: string, runs: boolean): Tag =>
    runs && isPowered
      ? { field, value: strings.runs, health: 'ready' }
      : { field, value: strings.doesNotRun, health: 'waiting' }
  return (
    <div class="machine shape-node is-tray">
      <div class="node-title">
        <span class="name">{name}</span>
        <span class="detail">{isPowered ? address : strings.powerOff}</span>
      </div>
      {strings.unjoined}
      {offersWhy && <Tags tags={[program(strings.runtime, runsRuntime), program('kubelet', runsKubelet)]} />}
    </div>
  )
}

/** A line above the nodes. It names a workload's colour, or shows an object of the topic or a fault that no node does. */
function KeyEntry({ card }: { readonly card: Card }): JSX.Element | null {
  const { strings, colours, tags, topic } = useContext(MapContext)
  if (card.type === 'object') return <ObjectBox card={card} />
  const workload = card.type === 'workload' ? card.workload : undefined
  // The symptoms of Pods are written on their nodes.
  const problems =
    workload && podsOf(workload).some(({ symptom }) => symptom)
      ? []
      : card.problems.filter((text) => text !== strings.noReadyPods)
  const isWanted = workload ? card.kind !== 'Pod' : topic === 'addresses' && card.type === 'service'
  if (!isWanted && problems.length === 0) return null
  return (
    <div class={problems.length > 0 ? 'box unhealthy' : 'box'} style={colourStyle(colours.get(card.id))}>
      <Clickable object={card} label={`${card.kind} ${card.name}`} className="title">
        <Title card={card} />
        {workload && <span class="detail">{countText(workload, strings)}</span>}
      </Clickable>
      <Tags tags={tags[card.id]} />
      <Problems object={card} problems={problems} />
    </div>
  )
}

/** The sizes of the Pods, the scales, and the least widths of a node to try, from the best. */
const STEPS = [
  ['full', 1.25, 190],
  ['full', 1.1, 190],
  ['full', 1, 190],
  ['line', 1, 190],
  ['full', 1, 150],
  ['line', 0.92, 165],
  ['short', 1, 190],
  ['short', 1, 150],
  ['short', 0.92, 118],
  ['icon', 1, 118],
  ['icon', 0.85, 230],
  ['icon', 0.85, 105],
] as const

/** A row of nodes stretches to this height, so that its first Pods move nothing. */
const ROW_HEIGHT = 130

/** Takes the first step at which all nodes are in view. */
function useFittedGrid(nodeCount: number, subject: string, askForRoom: () => void) {
  const step = useRef(0)
  return useFit(`${nodeCount} ${subject}`, (view, { width, height }, holds) => {
    const { style } = view.firstElementChild as HTMLElement
    step.current = STEPS.findIndex(([size, zoom, nodeWidth], at) => {
      if (holds && at < step.current) return false
      const rows = Math.ceil(nodeCount / Math.max(1, Math.floor(width / zoom / nodeWidth)))
      // Three nodes in two columns would leave a hole.
      const columns = nodeCount === 3 && rows > 1 ? 1 : Math.ceil(nodeCount / rows) || 1
      view.dataset.columns = String(columns)
      view.dataset.size = size
      const minHeight = Math.min(height / zoom - 1, Math.ceil(nodeCount / columns) * ROW_HEIGHT)
      style.cssText = `--columns: ${columns}; zoom: ${zoom}; min-height: ${minHeight}px`
      return Math.round(view.getBoundingClientRect().height) < height || at === STEPS.length - 1
    })
    if (!holds && view.dataset.size === 'icon') askForRoom()
  })
}

export function NodesView({ cards, ...props }: ViewProps & Pick<Graph, 'cards'>): JSX.Element {
  const { strings, topic = '' } = useContext(MapContext)
  const { workloads, scene, unjoined = [] } = props.objects
  const pods = workloads.flatMap((workload) =>
    workload.groups.flatMap(({ pods: own, age }) =>
      own.map((pod) => ({ pod, workload: objectId(workload), isOld: age === 'old' })),
    ),
  )
  const waiting = pods.filter(({ pod }) => scene.nodes.every(({ name }) => name !== pod.node))
  const [extraRoom, askForRoom] = useExtraRoom(cards.length)
  const element = useFittedGrid(scene.nodes.length + unjoined.length, `${topic} ${extraRoom}`, askForRoom)
  return (
    <div ref={element} class="by-node" data-needs={extraRoom} data-topic={topic}>
      <div>
        <div class="key">
          {cards.map((card) => (
            <KeyEntry key={card.id} card={card} />
          ))}
        </div>
        <div class="nodes">
          {scene.nodes.map((node) => (
            <NodeBox key={node.name} {...props} node={node} pods={pods.filter(({ pod }) => pod.node === node.name)} />
          ))}
          {unjoined.map((machine) => (
            <MachineBox key={machine.name} {...machine} />
          ))}
        </div>
        {waiting.length > 0 && (
          <div class="unscheduled shape-node is-tray">
            <span class="detail">{strings.unscheduled}</span>
            <Pods pods={waiting} />
            <PodProblems pods={waiting} />
          </div>
        )}
      </div>
    </div>
  )
}
