/** The picture of a figure's cluster: its clients, its Service, and nodes with their Pods. `TextTwin` says the same in words. */
import type { JSX } from 'preact'
import { KindIcon } from '../../../ui/cluster/KindIcon.tsx'
import { serviceNameOf } from '../file/figure.ts'
import { boxStyle, ComponentCard, MemberCard, NodeBox, ObjectBox, PodCard } from './Cards.tsx'
import {
  type Layout,
  layoutOf,
  type Point,
  wireBetween,
  wireFromClient,
  wireToCard,
  wireToDisk,
  wireToService,
} from './layout.ts'
import { RequestDots } from './RequestDots.tsx'
import { clientName, serviceExists, serviceStateText, type ViewProps } from './wording.ts'

interface PartProps extends ViewProps {
  readonly layout: Layout
}

const pathOf = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`

const wireClass = (isFailing: boolean): string => (isFailing ? 'shape-wire is-failing' : 'shape-wire')

/** Links neighbouring etcd members. A link to a stopped member is broken. */
function MemberLinks({ frame, layout: { cards } }: Pick<PartProps, 'frame' | 'layout'>): JSX.Element {
  const members = frame.components.filter(({ component }) => component === 'etcd')
  const links = members.slice(1).map((right, index) => {
    const left = members[index]!
    const isBroken = left.state === 'stopped' || right.state === 'stopped'
    const points = wireBetween(cards.get(left.name)!, cards.get(right.name)!)
    return <path key={right.name} class={wireClass(isBroken)} d={pathOf(points)} />
  })
  return <>{links}</>
}

function Wires({ figure, frame, layout }: PartProps): JSX.Element {
  const { service, cards } = layout
  const apiServers = frame.components.filter(
    ({ component, state }) => component === 'kube-apiserver' && state === 'serving',
  )
  const fromClients = figure.clients.map((client, index) => {
    const box = layout.clients[index]!
    if (client.service) return <path key={client.name} class="shape-wire" d={pathOf(wireToService(box, service!))} />
    const { target = '', isFailing } = frame.clients[index]!
    const targets = apiServers.some(({ name }) => name === target) ? apiServers.map(({ name }) => name) : [target]
    return (
      <path
        key={client.name}
        class={wireClass(isFailing)}
        d={targets.map((name) => pathOf(wireFromClient(layout, box, cards.get(name)))).join('')}
      />
    )
  })
  const toEndpoints = frame.pods
    .filter(({ isEndpoint }) => isEndpoint)
    .map(({ name, node, isFailing }) => {
      const isLost = frame.nodes.some((one) => one.name === node && one.fault)
      return (
        <path
          key={name}
          class={wireClass(isFailing ?? isLost)}
          d={pathOf(wireToCard(layout, service!, cards.get(name)))}
        />
      )
    })
  const toDisks = (frame.objects ?? []).flatMap((objects, entry) =>
    objects.flatMap(({ usedBy }, index) =>
      usedBy.flatMap((pod) =>
        cards.has(pod) ? pathOf(wireToDisk(cards.get(pod)!, layout.objects[entry]![index]!)) : [],
      ),
    ),
  )
  return (
    <svg viewBox={`0 0 100 ${layout.height}`} preserveAspectRatio="none" aria-hidden="true">
      {fromClients}
      {toEndpoints}
      <MemberLinks frame={frame} layout={layout} />
      {toDisks.length > 0 && <path class="shape-mount" d={toDisks.join('')} />}
    </svg>
  )
}

function Clients(props: PartProps): JSX.Element {
  const { figure, frame, layout } = props
  const boxes = figure.clients.map(({ name, show, service }, index) => {
    const { x, width, height } = layout.clients[index]!
    const client = frame.clients[index]!
    // Behind a Service, single requests fail, and the box would flicker.
    const isFailing = client.isFailing && (show === 'response' || !service)
    return (
      <div
        key={name}
        class={`live-client${isFailing ? ' is-failing' : ''}`}
        style={{ left: `${x}%`, maxWidth: `${width}%`, height }}
      >
        <b>
          <KindIcon kind="Client" />
          {clientName(props, index)}
        </b>
        {show && <small>{show === 'address' ? `→ ${client.address}` : client.response}</small>}
      </div>
    )
  })
  return <>{boxes}</>
}

/** The frames around the Pods: the entries of `show.groups`, or else the nodes. */
function Areas(props: PartProps): JSX.Element {
  const { figure, frame, layout, translate } = props
  const groups = figure.show.groups.map(({ label, pods }, index) => (
    <div key={pods} class="live-node shape-node" style={boxStyle(layout.nodes[index]!)}>
      <b>{translate(label)}</b>
    </div>
  ))
  if (groups.length > 0) return <>{groups}</>
  const nodes = frame.nodes.map((node, index) => (
    <NodeBox key={node.name} {...props} node={node} box={layout.nodes[index]!} />
  ))
  return <>{nodes}</>
}

function serviceClass(props: ViewProps): string {
  if (!serviceExists(props)) return 'shape-service is-missing'
  return props.frame.measures.endpoints === 0 ? 'shape-service is-failing' : 'shape-service'
}

export function Board(props: ViewProps): JSX.Element {
  const { figure, frame, strings } = props
  const layout = layoutOf(figure, frame)
  const { service, tray, cards } = layout
  // In the order of their names, so that no Pod moves in the DOM and loses its transition.
  const pods = frame.pods.filter(({ name }) => cards.has(name)).toSorted((a, b) => (a.name < b.name ? -1 : 1))
  const members = frame.members.filter(({ name }) => cards.has(name))
  return (
    <div class="live-board" style={{ height: layout.height }} aria-hidden="true">
      <Wires {...props} layout={layout} />
      <RequestDots {...props} layout={layout} />
      <Clients {...props} layout={layout} />
      {service && (
        <div class={`live-service ${serviceClass(props)}`} style={{ top: service.y, height: service.height }}>
          <b>
            <KindIcon kind="Service" />
            Service <span class="shape-name">{serviceNameOf(figure)}</span>
          </b>
          <small>{serviceStateText(props)}</small>
        </div>
      )}
      <Areas {...props} layout={layout} />
      {tray && (
        <div class="live-tray shape-node is-tray" style={boxStyle(tray)}>
          <small>{strings.unscheduled}</small>
        </div>
      )}
      {layout.objects.flatMap((boxes, entry) =>
        boxes.map((box, index) => {
          const object = frame.objects?.[entry]?.[index]
          return <ObjectBox key={`${entry} ${object?.name}`} {...props} entry={entry} object={object} box={box} />
        }),
      )}
      <div>
        {pods.map((pod) => (
          <PodCard key={pod.name} {...props} pod={pod} box={cards.get(pod.name)!} />
        ))}
        {frame.components.map((component) => (
          <ComponentCard key={component.name} {...props} component={component} box={cards.get(component.name)!} />
        ))}
        {members.map((member) => (
          <MemberCard key={member.name} {...props} member={member} box={cards.get(member.name)!} />
        ))}
      </div>
    </div>
  )
}
