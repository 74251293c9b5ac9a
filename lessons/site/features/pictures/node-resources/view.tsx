/** Draws stacked bars of requests, limits and usage for each node, against its allocatable CPU and memory. */

import { useState } from 'preact/hooks'
import { Table } from '#shared/table.ts'
import { KindIcon } from '../../../ui/cluster/KindIcon.tsx'
import { tonesOf } from '../../../ui/cluster/workload-tones.ts'
import { Banner } from '../ObjectCard.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import type { Amounts, Measure, NodeLoad, NodeResources, Share } from './data.ts'
import { type ResourceStrings, STRINGS } from './strings.ts'
import '../pictures.css'

type Resource = keyof Amounts

const RESOURCES: readonly Resource[] = ['cpu', 'memory']
const MEASURES: readonly Measure[] = ['requests', 'limits', 'usage']
const MEBIBYTE = 2 ** 20
const MAX_PENDING = 2
/** A bar ends at this multiple of the allocatable amount, however large its total is. */
const MAX_SCALE = 2

function format(resource: Resource, amount: number): string {
  if (amount === 0) return '0'
  if (resource === 'cpu') return amount >= 10_000 ? String(Number((amount / 1000).toFixed(1))) : `${Math.ceil(amount)}m`
  const mebibytes = Math.round(amount / MEBIBYTE)
  return mebibytes < 1024 ? `${mebibytes}Mi` : `${Number((mebibytes / 1024).toFixed(1))}Gi`
}

const totalOf = (shares: readonly Share[], measure: Measure, resource: Resource): number =>
  shares.reduce((sum, share) => sum + share[measure][resource], 0)

const ratioOf = (node: NodeLoad, measure: Measure, resource: Resource, shares = node.shares): number =>
  totalOf(shares, measure, resource) / (node.allocatable[resource] || 1)

/** The same for all nodes, so that their bars can be compared. */
const scaleOf = (nodes: readonly NodeLoad[], resource: Resource): number =>
  Math.min(
    MAX_SCALE,
    Math.max(1, ...nodes.flatMap((node) => MEASURES.map((measure) => ratioOf(node, measure, resource)))),
  )

function colourOf({ workloads }: NodeResources, workload: string): string {
  const index = workloads.findIndex(({ name }) => name === workload)
  if (index < 0) return 'color-mix(in srgb, var(--faint) 60%, var(--panel))'
  const tones = tonesOf(workloads.map(({ name }) => name.replace(/.*[/]/, '')))
  const colour = `var(--app-${tones[index]})`
  return tones.indexOf(tones[index]!) === index ? colour : `color-mix(in srgb, ${colour} 55%, var(--panel))`
}

interface BarProps {
  readonly data: NodeResources
  readonly node: NodeLoad
  readonly resource: Resource
  readonly selected: string | undefined
  readonly strings: ResourceStrings
}

function Bar({ data, node, resource, measure, selected, strings }: BarProps & { readonly measure: Measure }) {
  const scale = scaleOf(data.nodes, resource)
  const counted = node.shares.filter(({ workload }) => selected === undefined || workload === selected)
  const ratio = ratioOf(node, measure, resource, counted)
  return (
    <div class="resource-row">
      <span>{strings[measure]}</span>
      <div class="resource-bar" style={{ '--allocatable': `${100 / scale}%` }}>
        {node.shares
          .filter((share) => share[measure][resource] > 0)
          .map((share) => (
            <i
              key={share.workload}
              class={counted.includes(share) ? '' : 'is-dimmed'}
              title={`${share.workload || strings.system}: ${format(resource, share[measure][resource])}`}
              style={{
                width: `${(100 * ratioOf(node, measure, resource, [share])) / scale}%`,
                background: colourOf(data, share.workload),
              }}
            />
          ))}
      </div>
      <code>{format(resource, totalOf(counted, measure, resource))}</code>
      <code class={ratio > 1 ? 'is-over' : ''}>{`${Math.floor(100 * ratio)}%`}</code>
    </div>
  )
}

const NodeCard = (props: Omit<BarProps, 'resource'>) => (
  <div class="resource-node shape-node">
    <div class="resource-name shape-name">
      <b>
        <KindIcon kind="Node" />
        {props.node.name}
      </b>
      {props.node.pressure.map((condition) => (
        <span key={condition}>{condition}</span>
      ))}
    </div>
    {RESOURCES.map((resource) => (
      <div key={resource}>
        <div class="resource-title">
          <b>{props.strings[resource]}</b>{' '}
          {props.strings.allocatable(format(resource, props.node.allocatable[resource]))}
        </div>
        {MEASURES.map((measure) => (
          <Bar key={measure} {...props} resource={resource} measure={measure} />
        ))}
      </div>
    ))}
  </div>
)

function Pending({ data: { pending }, language }: ViewProps<NodeResources>) {
  const strings = STRINGS[language]
  if (pending.length === 0) return null
  return (
    <Banner tone="warning">
      {pending.slice(0, MAX_PENDING).map(({ name, requests }) => (
        <p key={name}>{strings.pending(name, format('cpu', requests.cpu), format('memory', requests.memory))}</p>
      ))}
      {pending.length > MAX_PENDING && <p>{strings.more(pending.length - MAX_PENDING)}</p>}
    </Banner>
  )
}

function Graphic(props: ViewProps<NodeResources>) {
  const { data, language } = props
  const strings = STRINGS[language]
  const [chosen, setChosen] = useState<string>()
  const legend = [{ name: '', qos: '' }, ...data.workloads]
  const selected = legend.find(({ name }) => name === chosen)?.name
  return (
    <div class="resource-picture">
      <Pending {...props} />
      <div class="resource-legend">
        {legend.map(({ name, qos }) => (
          <button
            key={name}
            type="button"
            aria-pressed={name === selected}
            onClick={() => setChosen(name === selected ? undefined : name)}
          >
            <i style={{ background: colourOf(data, name) }} />
            {name || strings.system}
            {qos && <small>{qos}</small>}
          </button>
        ))}
      </div>
      {data.nodes.map((node) => (
        <NodeCard key={node.name} {...{ data, node, selected, strings }} />
      ))}
      <p class="picture-note">{strings.note}</p>
    </div>
  )
}

function Text(props: ViewProps<NodeResources>) {
  const strings = STRINGS[props.language]
  const rows = props.data.nodes.flatMap(({ name, shares, allocatable }) =>
    RESOURCES.flatMap((resource) => {
      const row = (title: string, counted: readonly Share[]) => [
        name,
        title,
        strings[resource],
        ...MEASURES.map((measure) => format(resource, totalOf(counted, measure, resource))),
      ]
      const total = `${strings.total} (${strings.allocatable(format(resource, allocatable[resource]))})`
      return [...shares.map((share) => row(share.workload || strings.system, [share])), row(total, shares)]
    }),
  )
  return (
    <>
      <Pending {...props} />
      <Table label={strings.title} columns={strings.columns} rows={rows} />
    </>
  )
}

export const view: PictureView<NodeResources> = {
  Graphic,
  Text,
  empty: { en: 'The cluster has no nodes yet.', 'zh-cn': '集群中还没有节点。' },
}
