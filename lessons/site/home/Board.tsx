/** The picture of the live cluster: a client, a Service, and nodes with their Pods. Pods and nodes are buttons. */
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import {
  BOARD_HEIGHT,
  CLIENT,
  curveTo,
  NODE_TOP,
  NODE_WIDTH,
  nodeMiddle,
  type PlacedPod,
  placePods,
  SERVICE,
} from './layout.ts'
import type { Action, DemoFrame, DemoNode } from './protocol.ts'
import { drawRequest } from './request-dots.ts'
import type { HomeStrings } from './strings.ts'
import { prefersReducedMotion } from './use-demo.ts'

interface Shared {
  readonly strings: HomeStrings
  readonly perform: (action: Action) => void
}

function PodButton({ placed: { pod, x, y, width }, strings, perform }: Shared & { readonly placed: PlacedPod }) {
  const button = useRef<HTMLButtonElement>(null)
  // A Pod that is removed while it has the focus passes it to the button that deletes the next one.
  useLayoutEffect(() => {
    const element = button.current!
    return () => {
      if (element === document.activeElement)
        element.closest('.live')?.querySelector<HTMLElement>('.live-actions button')?.focus({ preventScroll: true })
    }
  }, [])
  const health = strings.health[pod.health]
  return (
    <button
      ref={button}
      type="button"
      class={`live-pod is-${pod.health}`}
      data-tag={pod.tag}
      style={{ left: `${x}%`, top: y, width: `${width}%` }}
      title={strings.deletePod(pod.name)}
      aria-disabled={pod.health === 'leaving'}
      onClick={() => perform({ type: 'delete', pod: pod.name })}
    >
      <span class="visually-hidden">{`${strings.deletePod(pod.name)} (${pod.node}, nginx:${pod.tag}, ${health})`}</span>
      <b aria-hidden="true">
        <span class="if-roomy">Pod </span>
        {pod.name.slice(-5)}
      </b>
      <span class="live-tag" aria-hidden="true">
        <span class="if-roomy">nginx:</span>
        {pod.tag}
      </span>
      <small aria-hidden="true">{pod.health === 'ready' && pod.served > 0 ? `✓ ${pod.served}` : health}</small>
    </button>
  )
}

function NodeBox({ node, index, strings, perform }: Shared & { readonly node: DemoNode; readonly index: number }) {
  const { name, isCut, isReady } = node
  const status = isReady ? 'Ready' : 'NotReady'
  const label = isCut ? strings.reconnect(name) : strings.disconnect(name)
  return (
    <div
      class={`live-node${isCut ? ' is-cut' : ''}`}
      style={{ left: `${nodeMiddle(index)}%`, top: NODE_TOP, width: `${NODE_WIDTH}%` }}
    >
      <button
        type="button"
        title={label}
        onClick={() => perform(isCut ? { type: 'reconnect' } : { type: 'disconnect', node: name })}
      >
        <span class="visually-hidden">{label} </span>
        <b aria-hidden="true">{name}</b>
        <small class={isReady ? undefined : 'is-bad'}>{status}</small>
      </button>
    </div>
  )
}

function Wires({ pods, cutNode }: { readonly pods: readonly PlacedPod[]; readonly cutNode: string | undefined }) {
  return (
    <svg viewBox={`0 0 100 ${BOARD_HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
      <path d={`M${CLIENT.x} ${CLIENT.y}V${SERVICE.y}`} />
      {pods.map((placed) => (
        <path
          key={placed.pod.name}
          class={placed.pod.isEndpoint ? (placed.pod.node === cutNode ? 'is-cut' : undefined) : 'is-unused'}
          d={`M${[...curveTo(placed), placed].map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`}
        />
      ))}
    </svg>
  )
}

const clockText = (seconds: number): string => `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`

export function Board({ frame, ...shared }: Shared & { readonly frame: DemoFrame }) {
  const { strings } = shared
  const dots = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!prefersReducedMotion()) drawRequest(dots.current!, frame)
  }, [frame])
  const pods = placePods(frame)
  return (
    <div class="live-board" style={{ height: BOARD_HEIGHT }}>
      <Wires pods={pods} cutNode={frame.nodes.find(({ isCut }) => isCut)?.name} />
      <div class="live-dots" ref={dots} aria-hidden="true" />
      <div class="live-client">{strings.client}</div>
      <div class="live-service" style={{ top: SERVICE.y }}>
        <b>Service web</b>
        <small>{strings.endpoints(frame.pods.filter(({ isEndpoint }) => isEndpoint).length)}</small>
      </div>
      {frame.speed > 1 && (
        <div class="live-clock">
          <b>{strings.fast(frame.speed)}</b>
          {strings.sinceCut(clockText(frame.secondsCut))}
        </div>
      )}
      {frame.nodes.map((node, index) => (
        <NodeBox key={node.name} node={node} index={index} {...shared} />
      ))}
      <div>
        {pods.map((placed) => (
          <PodButton key={placed.pod.name} placed={placed} {...shared} />
        ))}
      </div>
      {frame.phase === 'steady' && (
        <div class="live-hint" style={{ left: `${pods[0]!.x}%`, top: pods[0]!.y }} aria-hidden="true">
          {strings.hint}
        </div>
      )}
    </div>
  )
}
