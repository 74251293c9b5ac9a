/** Draws the steps of a packet on a line (the rail) that runs down one box and up the next. */
import { changesOf } from './StepDetail.tsx'
import { isVeth, type Step } from './steps.ts'
import type { PacketStrings } from './strings.ts'

interface RailProps {
  readonly steps: readonly Step[]
  readonly current: number
  readonly isReply: boolean
  /** The packet does not get beyond the last step. */
  readonly isStopped: boolean
  readonly strings: PacketStrings
  readonly select: (index: number) => void
}

/** The indexes of the steps, in one group for each visit to a machine. */
function visitsOf(steps: readonly Step[]): readonly (readonly number[])[] {
  const visits: number[][] = []
  steps.forEach((step, index) => {
    if (steps[index - 1]?.node === step.node) visits.at(-1)!.push(index)
    else visits.push([index])
  })
  return visits
}

const Packet = ({ step }: { readonly step: Step }) => (
  <i class="packet-mover" aria-hidden="true">
    <i class={step.tunnel ? 'packet-marker is-tunnel' : 'packet-marker'} />
  </i>
)

function Stop({ index, steps, current, isReply, isStopped, strings, select }: RailProps & { readonly index: number }) {
  const step = steps[index]!
  const isEnd = isStopped && index === steps.length - 1
  const isCurrent = index === current
  const classes = [
    'packet-step',
    `is-${step.kind}`,
    index <= current && 'is-passed',
    step.tunnel && 'is-tunnel',
    isEnd && 'is-end',
  ]
  const changes = changesOf(step, isReply)
  return (
    <li class={classes.filter(Boolean).join(' ')}>
      <button
        type="button"
        class={step.kind === 'pod' ? 'packet-stop shape-pod shape-name' : 'packet-stop'}
        aria-current={isCurrent ? 'step' : undefined}
        onClick={() => select(index)}
      >
        <span class="packet-step-title">{step.title}</span>
        {changes.map((change) => (
          <span key={change} class={`packet-tag is-${change}`}>
            {strings.tags[change]}
          </span>
        ))}
        {isEnd && <span class="packet-tag is-stop">{strings.stop}</span>}
      </button>
      {isCurrent && <Packet step={step} />}
    </li>
  )
}

interface MachineProps extends RailProps {
  readonly visit: readonly number[]
  readonly isUpward: boolean
  /** The node's outline surrounds the whole rail instead. */
  readonly isOneNode?: boolean
}

const nodeShape = (isOneNode: boolean): string => (isOneNode ? '' : ' shape-node')

function Machine({ visit, isUpward, isOneNode = false, ...props }: MachineProps) {
  const { node } = props.steps[visit[0]!]!
  return (
    <div class={`packet-machine${node ? nodeShape(isOneNode) : ' is-outside'}${isUpward ? ' is-upward' : ''}`}>
      <b class="shape-name">{node || props.strings.outside}</b>
      <ol>
        {visit.map((index) => (
          <Stop key={index} index={index} {...props} />
        ))}
      </ol>
    </div>
  )
}

/** A path from a Pod to a Pod of the same node turns before the receiver's veth pair, so that both Pods are at the top. */
function turnOf(steps: readonly Step[]): number | undefined {
  const turn = steps.findLastIndex(isVeth)
  const isBetweenPods = steps[0]?.kind === 'pod' && steps.at(-1)?.kind === 'pod'
  return isBetweenPods && turn > 1 && steps.every(({ node }) => node === steps[0]!.node) ? turn : undefined
}

interface WireProps extends RailProps {
  /** The index of the first step after the wire. */
  readonly next: number
}

function Wire({ steps, current, isReply, strings, next }: WireProps) {
  const step = steps[next]!
  const between = [step.node !== steps[next - 1]!.node && strings.network, step.tunnel && `· ${step.tunnel.name}`]
  const label = [isReply && '←', ...between, !isReply && '→']
  const classes = ['packet-wire', current >= next && 'is-passed', step.tunnel && 'is-tunnel']
  return (
    <div class={classes.filter(Boolean).join(' ')}>
      <span>{label.filter(Boolean).join(' ')}</span>
    </div>
  )
}

/** An external client is above the nodes. A reply runs from right to left, so that each node stays where it was. */
export function Rail(props: RailProps) {
  const { steps, isReply } = props
  const all = visitsOf(steps)
  const outside = all.find((visit) => steps[visit[0]!]!.node === '')
  const visits = all.filter((visit) => visit !== outside)
  const turn = turnOf(steps)
  const legs = turn ? [visits[0]!.slice(0, turn), visits[0]!.slice(turn)] : visits
  const isOneNode = turn !== undefined
  const classes = [
    'packet-rail',
    isReply && 'is-reply',
    legs.length > 1 && 'is-crossing',
    isOneNode && 'is-one-node shape-node',
  ]
  return (
    <div class={classes.filter(Boolean).join(' ')} style={{ '--visits': legs.length }}>
      {outside && <Machine visit={outside} isUpward={false} {...props} />}
      <div class="packet-machines">
        {legs.map((visit, at) => (
          <Machine key={at} visit={visit} isUpward={at > 0} isOneNode={isOneNode} {...props} />
        ))}
      </div>
      {legs[1] && <Wire {...props} next={legs[1][0]!} />}
    </div>
  )
}
