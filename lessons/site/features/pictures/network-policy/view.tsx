/** Draws a matrix of the connections that NetworkPolicies allow. Selecting a cell shows its egress and ingress decisions. */
import { useState } from 'preact/hooks'
import { Scroll, Table } from '#shared/table.ts'
import { Choice } from '../Choice.tsx'
import { Banner, type Tone } from '../ObjectCard.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import type { Cell, Peer, Reachability, Side } from './data.ts'
import { type PolicyStrings, STRINGS } from './strings.ts'
import '../pictures.css'

const SIGNS = { open: '✓', allowed: '✓', denied: '✕', unenforced: '!' } as const
const TONES: Readonly<Record<Cell['verdict'], Tone>> = {
  open: 'neutral',
  allowed: 'good',
  denied: 'bad',
  unenforced: 'warning',
}

interface Connection {
  readonly id: string
  readonly from: Peer
  readonly to: Peer
  readonly cell: Cell
}

const idOf = (from: Peer, to: Peer): string => `${from.namespace}/${from.name} ${to.namespace}/${to.name}`

const connectionsOf = ({ sources, targets, cells }: Reachability): readonly Connection[] =>
  sources.flatMap((from, row) =>
    targets.flatMap((to, column) => {
      const cell = cells[row]![column]
      return cell ? { id: idOf(from, to), from, to, cell } : []
    }),
  )

function nameOf({ kind, name, namespace }: Peer, strings: PolicyStrings): string {
  if (kind === 'external') return strings.external
  return kind === 'dns' || namespace === 'default' ? name : `${namespace}/${name}`
}

function reasonOf({ policies, allowedBy }: Side, direction: 'egress' | 'ingress', strings: PolicyStrings): string {
  if (allowedBy) return strings.allowedBy(allowedBy.policy, `${direction}[${allowedBy.index}]`)
  return policies.length > 0 ? strings.deniedBy(policies) : strings.notIsolated
}

function PeerName({
  peer: { kind, name, namespace },
  strings,
}: {
  readonly peer: Peer
  readonly strings: PolicyStrings
}) {
  const detail = { pods: namespace === 'default' ? '' : namespace, dns: '53/UDP', external: '' }[kind]
  return (
    <span class={kind === 'external' ? 'policy-peer' : 'policy-peer shape-pod shape-name'}>
      {kind === 'external' ? strings.external : name}
      {detail && <small>{detail}</small>}
    </span>
  )
}

function Decision({
  connection: { from, to, cell },
  strings,
}: {
  readonly connection: Connection
  readonly strings: PolicyStrings
}) {
  const ends = [
    ['egress', from],
    ['ingress', to],
  ] as const
  return (
    <div class="policy-decision" aria-live="polite">
      <p>
        <b>{`${nameOf(from, strings)} → ${nameOf(to, strings)}`}</b>
        {` · ${cell.port} · ${strings.verdicts[cell.verdict]}`}
      </p>
      {ends.map(([direction, peer]) => {
        const side = cell[direction]
        return (
          <Banner key={direction} tone={side.allowedBy ? 'good' : side.isAllowed ? 'neutral' : 'bad'}>
            <b>{`${side.isAllowed ? '✓' : '✕'} ${strings[direction](nameOf(peer, strings))}`}</b>{' '}
            <code>{peer.kind === 'external' ? peer.name : peer.labels}</code>
            <p>{reasonOf(side, direction, strings)}</p>
            {side.allowedBy && <pre>{side.allowedBy.yaml}</pre>}
          </Banner>
        )
      })}
    </div>
  )
}

function Notices({ data, language }: ViewProps<Reachability>) {
  const strings = STRINGS[language]
  return (
    <>
      {!data.hasPolicies && <Banner tone="neutral">{strings.noPolicies}</Banner>}
      {data.cells.flat().some((cell) => cell?.verdict === 'unenforced') && (
        <Banner tone="warning">{strings.notEnforced}</Banner>
      )}
      {data.omitted > 0 && <Banner tone="neutral">{strings.omitted(data.omitted)}</Banner>}
    </>
  )
}

/** Estimates in pixels, for the layout of network-policy.css. */
const CHARACTER_WIDTH = 6.6
const HEADING_MARGIN = 15
const MIN_CELL_WIDTH = 29
const MIN_WIDTH_FOR_TWO_PANES = 640

/** Whether the matrix is wider than its pane unless the column headings are turned. */
function isCrowded({ targets }: Reachability, width: number): boolean {
  const headings = targets.map(({ kind, name, namespace }) =>
    kind === 'pods' ? Math.max(name.length, namespace === 'default' ? 0 : namespace.length) : 'External'.length,
  )
  const columns = [Math.max(...headings), ...headings].map((length) =>
    Math.max(MIN_CELL_WIDTH, length * CHARACTER_WIDTH + HEADING_MARGIN),
  )
  return columns.reduce((sum, column) => sum + column) > (width < MIN_WIDTH_FOR_TWO_PANES ? width : width * 0.58)
}

interface MatrixProps {
  readonly data: Reachability
  readonly strings: PolicyStrings
  readonly selected: Connection | undefined
  readonly select: (id: string) => void
}

const Matrix = ({ data, strings, selected, select }: MatrixProps) => (
  <table class="verdict-grid">
    <thead>
      <tr>
        <td>{strings.corner}</td>
        {data.targets.map((peer) => (
          <th key={idOf(peer, peer)} scope="col" class={peer === selected?.to ? 'is-selected' : ''}>
            <PeerName peer={peer} strings={strings} />
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {data.sources.map((from, row) => (
        <tr key={idOf(from, from)}>
          <th scope="row" class={from === selected?.from ? 'is-selected' : ''}>
            <PeerName peer={from} strings={strings} />
          </th>
          {data.targets.map((to, column) => {
            const cell = data.cells[row]![column]
            return (
              <td key={idOf(from, to)}>
                {cell && (
                  <button
                    type="button"
                    class={`verdict-cell tone-${TONES[cell.verdict]}`}
                    aria-label={`${nameOf(from, strings)} → ${nameOf(to, strings)}: ${strings.verdicts[cell.verdict]}`}
                    aria-pressed={idOf(from, to) === selected?.id}
                    onClick={() => select(idOf(from, to))}
                  >
                    {SIGNS[cell.verdict]}
                  </button>
                )}
              </td>
            )
          })}
        </tr>
      ))}
    </tbody>
  </table>
)

function Graphic(props: ViewProps<Reachability>) {
  const { data, language, width } = props
  const strings = STRINGS[language]
  const [chosen, select] = useState<string>()
  const all = connectionsOf(data)
  const selected =
    all.find(({ id }) => id === chosen) ??
    all.find(({ cell }) => cell.verdict === 'allowed') ??
    all.find(({ cell }) => cell.verdict !== 'open') ??
    all[0]
  const verdicts = (Object.keys(SIGNS) as Cell['verdict'][]).filter((one) =>
    all.some(({ cell }) => cell.verdict === one),
  )
  return (
    <div
      class={`policy-picture${isCrowded(data, width) ? ' is-crowded' : ''}`}
      style={{ '--rows': data.sources.length }}
    >
      <div class="policy-panes">
        <Scroll label={strings.title}>
          <Matrix {...{ data, strings, selected, select }} />
        </Scroll>
        <div class="policy-side">
          <Notices {...props} />
          <p class="picture-note policy-legend">
            {verdicts.map((verdict) => (
              <span key={verdict}>
                <i class={`verdict-cell tone-${TONES[verdict]}`} aria-hidden="true">
                  {SIGNS[verdict]}
                </i>
                {strings.verdicts[verdict]}
              </span>
            ))}
          </p>
          {selected && <Decision connection={selected} strings={strings} />}
        </div>
      </div>
    </div>
  )
}

function Text(props: ViewProps<Reachability>) {
  const strings = STRINGS[props.language]
  const rows = connectionsOf(props.data).map(({ from, to, cell }) => [
    nameOf(from, strings),
    `${nameOf(to, strings)} ${cell.port}`,
    strings.verdicts[cell.verdict],
    reasonOf(cell.egress, 'egress', strings),
    reasonOf(cell.ingress, 'ingress', strings),
  ])
  return (
    <>
      <Notices {...props} />
      <Table label={strings.title} columns={strings.columns} rows={rows} />
    </>
  )
}

const Controls = ({ data, language, setOptions }: ViewProps<Reachability | undefined>) =>
  data ? (
    <Choice
      label={STRINGS[language].port}
      value={data.port}
      choices={data.ports}
      onChange={(port) => setOptions({ port })}
    />
  ) : null

export const view: PictureView<Reachability> = {
  Graphic,
  Text,
  Controls,
  empty: {
    en: 'Run some Pods to see which of them may connect to each other.',
    'zh-cn': '运行一些 Pod，即可查看它们之间允许哪些连接。',
  },
  emptyCommand: 'kubectl apply -f web.yaml',
}
