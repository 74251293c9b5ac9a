/**
 * Draws the CPU requests of each node and each namespace as bars of one scale, in one colour for each namespace.
 * `Graphic` draws the result of data.ts, and `Text` lists it as a table.
 */

import { sum } from '#engine/std/lists.ts'
import { Table } from '#shared/table.ts'
import { KindIcon } from '../../../ui/cluster/KindIcon.tsx'
import { Arrow, ObjectCard } from '../ObjectCard.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import { CpuBar, QUOTA_HEADROOM, type Segment } from './CpuBar.tsx'
import type { Block, NamespaceUse, NodeUse, Quotas, Replicas } from './data.ts'
import { type QuotaStrings, STRINGS } from './strings.ts'
import '../pictures.css'

const COLOURS = 3

const totalOf = (parts: readonly { readonly cpu: number }[]): number => sum(parts.map(({ cpu }) => cpu))

const colourOf = ({ namespaces }: Quotas, namespace: string): string =>
  `tone-${namespaces.findIndex(({ name }) => name === namespace) % COLOURS}`

const segmentOf = (data: Quotas, { cpu, namespace, health, placement }: Block): Segment => ({
  cpu,
  look: `shape-pod ${colourOf(data, namespace)} is-${health} is-${placement}`,
})

const scaleOf = ({ nodes, namespaces }: Quotas): number =>
  Math.max(
    ...nodes.map(({ allocatable }) => allocatable),
    ...namespaces.map(({ blocks, quota }) => Math.max(totalOf(blocks), (quota?.hard ?? 0) * QUOTA_HEADROOM)),
  )

const countsOf = ({ blocks }: NamespaceUse, strings: QuotaStrings) =>
  [...new Set(blocks.map(({ placement }) => placement))].map((placement) => ({
    placement,
    text: strings.counts[placement](blocks.filter((block) => block.placement === placement).length),
  }))

const blocksOn = ({ namespaces }: Quotas, node: NodeUse): readonly Block[] =>
  namespaces.flatMap(({ blocks }) => blocks).filter((block) => block.node === node.name)

const reservedOn = (data: Quotas, node: NodeUse, strings: QuotaStrings): string =>
  strings.reserved(node.system + totalOf(blocksOn(data, node)), node.allocatable)

interface PartProps {
  readonly data: Quotas
  readonly strings: QuotaStrings
}

function NodeRow({ data, strings, node }: PartProps & { readonly node: NodeUse }) {
  const system = node.system > 0 ? [{ cpu: node.system, look: 'cpu-system', label: strings.system }] : []
  const segments = [...system, ...blocksOn(data, node).map((block) => segmentOf(data, block))]
  return (
    <div class="quotas-row shape-node">
      <p>
        <span>
          <KindIcon kind="Node" />
          {strings.node} <b class="shape-name">{node.name}</b>
        </span>
        <span>{reservedOn(data, node, strings)}</span>
      </p>
      <CpuBar segments={segments} scale={scaleOf(data)} />
    </div>
  )
}

const Owners = ({ set, strings }: { readonly set: Replicas; readonly strings: QuotaStrings }) => (
  <div class="quotas-owners">
    {set.deployment && (
      <>
        <ObjectCard kind="Deployment" name={set.deployment} tone="good" status={strings.accepted}>
          replicas: {set.desired}
        </ObjectCard>
        <Arrow />
      </>
    )}
    <ObjectCard
      kind="ReplicaSet"
      name={set.name}
      tone={set.failure ? 'bad' : 'good'}
      status={set.failure && `✕ ${set.failure.reason}`}
    >
      {strings.created(set.created, set.desired)}
    </ObjectCard>
    <Arrow />
  </div>
)

function NamespaceRow({ data, strings, namespace }: PartProps & { readonly namespace: NamespaceUse }) {
  const { name, quota, blocks, replicaSets } = namespace
  return (
    <div class={`quotas-row quotas-namespace ${colourOf(data, name)}`}>
      <p>
        <span>
          {strings.namespace} <b class="shape-name">{name}</b>
        </span>
        <span>
          {countsOf(namespace, strings).map(({ placement, text }) => (
            <span key={placement} class={`quotas-count is-${placement}`}>
              {text}
            </span>
          ))}
        </span>
      </p>
      {replicaSets.map((set) => (
        <Owners key={set.name} set={set} strings={strings} />
      ))}
      <CpuBar
        segments={blocks.map((block) => segmentOf(data, block))}
        scale={scaleOf(data)}
        quota={quota && { hard: quota.hard, label: strings.quota(quota.hard) }}
      />
    </div>
  )
}

const Graphic = ({ data, language }: ViewProps<Quotas>) => (
  <div class="quotas-picture">
    {data.namespaces.map((namespace) => (
      <NamespaceRow key={namespace.name} data={data} strings={STRINGS[language]} namespace={namespace} />
    ))}
    {data.nodes.map((node) => (
      <NodeRow key={node.name} data={data} strings={STRINGS[language]} node={node} />
    ))}
  </div>
)

function Text({ data, language }: ViewProps<Quotas>) {
  const strings = STRINGS[language]
  const rows = data.namespaces.map((namespace) => [
    namespace.name,
    namespace.quota ? `${namespace.quota.hard}m` : strings.none,
    `${totalOf(namespace.blocks.filter(({ placement }) => placement !== 'rejected'))}m`,
    countsOf(namespace, strings)
      .map(({ text }) => text)
      .join(', '),
  ])
  const lines = [
    ...data.nodes.map((node) => `${node.name}: ${reservedOn(data, node, strings)}`),
    ...data.namespaces
      .flatMap(({ replicaSets }) => replicaSets)
      .map(
        ({ name, created, desired, failure }) =>
          `ReplicaSet ${name}: ${strings.created(created, desired)}. ${failure?.message ?? ''}`,
      ),
  ]
  return (
    <>
      <Table label={strings.title} columns={strings.columns} rows={rows} />
      {lines.map((line, index) => (
        <p key={index}>{line}</p>
      ))}
    </>
  )
}

export const view: PictureView<Quotas> = {
  Graphic,
  Text,
  empty: {
    en: 'Create a Pod or a quota. The CPU requests of each namespace appear here.',
    'zh-cn': '创建 Pod 或配额后，这里会显示各命名空间的 CPU 请求。',
  },
  emptyCommand: 'kubectl create quota compute --hard=requests.cpu=600m',
}
