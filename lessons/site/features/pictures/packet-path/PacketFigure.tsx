/** The packet path in a figure: the map of the cluster, and below it the packet's addresses or its size. */
import { ControllerBox } from '../ControllerBox.tsx'
import { hostOf, type Moment, showsTunnel } from './journey.ts'
import { kernelRulesOf } from './kernel-rules.ts'
import { MapDrawing } from './MapDrawing.tsx'
import type { NetworkMap, Sizes } from './network-map.ts'
import type { Header } from './steps.ts'
import type { PacketStrings } from './strings.ts'

interface PartProps {
  readonly map: NetworkMap
  readonly stage: number
  readonly strings: PacketStrings
}

function Address({ endpoint, map, strings }: PartProps & { readonly endpoint: string }) {
  const address = hostOf(endpoint)
  const owner = map.owners[address] ?? (address === map.outside ? strings.client : strings.map.unowned)
  return (
    <>
      {address} <small>{map.clusterIPs.includes(address) ? strings.map.clusterIP : owner}</small>
    </>
  )
}

/** An address that was replaced stays in view, next to its replacement. */
const Addresses = ({
  header,
  sent = header,
  ...props
}: PartProps & { readonly header: Header; readonly sent?: Header }) => (
  <dl>
    {(['source', 'destination'] as const).map((field) => (
      <div key={field}>
        <dt>{props.strings.map[field]}</dt>
        {hostOf(sent[field]) === hostOf(header[field]) ? (
          <dd>
            <Address endpoint={header[field]} {...props} />
          </dd>
        ) : (
          <dd>
            <del>
              <Address endpoint={sent[field]} {...props} />
            </del>
            {' → '}
            <ins>
              <Address endpoint={header[field]} {...props} />
            </ins>
          </dd>
        )}
      </div>
    ))}
  </dl>
)

const playedOf = ({ map, stage }: PartProps): readonly Moment[] => map.moments.slice(0, stage + 1)

/** The outer header keeps its place before it is added, and stays readable after it is removed. */
function Packet(props: PartProps) {
  const { map, strings } = props
  const played = playedOf(props)
  const { header, isReply, tunnel } = played.at(-1)!
  const last = played.findLast((moment) => moment.tunnel)?.tunnel
  const mac = map.published?.annotations.find(({ key }) => key === 'VtepMAC')?.published
  const inner = (
    <div class="packet-card">
      <b>{isReply ? strings.reply : strings.packet}</b>
      <Addresses header={header} sent={played.findLast(({ event }) => event === 'sent')?.header ?? header} {...props} />
      {mac && <p class="packet-mac">{`${strings.map.mac} ${last ? mac : '–'}`}</p>}
    </div>
  )
  if (!showsTunnel(map.focus)) return inner
  return (
    <div class={`packet-wrapper${tunnel ? ' is-present' : ''}`}>
      <div>
        <b>{last ? `${strings.outer} · ${tunnel ? last.name : strings.map.removed}` : strings.map.noOuter}</b>
        {last && <Addresses header={last.outer} {...props} />}
      </div>
      {inner}
    </div>
  )
}

function Conntrack(props: PartProps) {
  const { map, strings } = props
  const translated = playedOf(props).find(({ changes }) => changes.includes('DNAT'))
  const pair = translated && [map.moments[0]!, translated].map(({ header }) => hostOf(header.destination))
  return (
    <p class="packet-note">
      {strings.map.remembered} <code>{pair?.join(' ⇄ ') ?? '–'}</code>
    </p>
  )
}

const Annotations = ({ map: { published }, strings }: PartProps) =>
  published ? (
    <div class="packet-annotations">
      <b>{published.node}</b>
      <b>{strings.map.annotation}</b>
      <b>{strings.map.actual}</b>
      {published.annotations.map((one) => [
        <span key="key">{one.key}</span>,
        <span key="published" class={one.published === one.actual ? '' : 'is-wrong'}>
          {one.published === one.actual ? one.published : `${one.published} ≠`}
        </span>,
        <span key="actual">{one.actual}</span>,
      ])}
    </div>
  ) : null

/** The share of the bar's track that the MTU of the node network takes. */
const MTU_SHARE = 0.92

function SizeBar({ sizes, strings }: { readonly sizes: Sizes; readonly strings: PacketStrings }) {
  const { packet, overhead, networkMtu, podMtu } = sizes
  const widthOf = (bytes: number) => ({ width: `${(100 * MTU_SHARE * bytes) / networkMtu}%` })
  return (
    <div class={`packet-size${packet + overhead > networkMtu ? ' is-too-large' : ''}`}>
      <p class="packet-size-limit" style={widthOf(networkMtu)}>
        {strings.map.networkMtu(networkMtu)}
      </p>
      <div class="packet-size-bar">
        <i class="is-outer" style={widthOf(overhead)} />
        <i style={widthOf(packet)}>{strings.map.bytes(packet)}</i>
      </div>
      <p>
        {strings.map.total(overhead, packet)} · {strings.map.podMtu(podMtu)}
      </p>
    </div>
  )
}

function KernelRules({ map, stage, strings }: PartProps) {
  const rules = kernelRulesOf(map, stage).map(([name, count]) => ({
    ...strings.kernelRules[name],
    applies: count > 0,
    isBad: name === 'drop',
    status: count > 0 ? `×${count}` : '',
  }))
  return rules.length === 0 ? null : (
    <div class="control-loop">
      <ControllerBox name={strings.kernel} rules={rules} />
    </div>
  )
}

/** The request stays in view while its reply travels. The reply has its place from the start, so that nothing moves. */
function Packets(props: PartProps) {
  const lastOfRequest = playedOf(props).findLastIndex(({ isReply }) => !isReply)
  return (
    <>
      <Packet {...props} stage={lastOfRequest} />
      {props.map.moments.some(({ isReply }) => isReply) && (
        <div style={{ visibility: props.stage > lastOfRequest ? 'visible' : 'hidden' }}>
          <Packet {...props} />
        </div>
      )}
    </>
  )
}

export function PacketFigure({ width, ...props }: PartProps & { readonly width: number }) {
  const { map, strings } = props
  const route = map.focus === 'backend' && map.route
  return (
    <div class="packet-figure">
      <MapDrawing width={width} {...props} />
      {map.sizes && <SizeBar sizes={map.sizes} strings={strings} />}
      {!map.sizes && map.connections === 1 && <Packets {...props} />}
      {map.focus === 'rules' && map.moments.some(({ isReply }) => isReply) && <Conntrack {...props} />}
      {route && (
        <p class="packet-note">
          {strings.map.route} <code>{route}</code>
        </p>
      )}
      <Annotations {...props} />
      <KernelRules {...props} />
    </div>
  )
}
