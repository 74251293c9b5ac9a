/** The cards of the view by application: routes, Services, and workloads with their Pods. */
import type { JSX } from 'preact'
import { useContext } from 'preact/hooks'
import { sum } from '#engine/std/lists.ts'
import { OffersWhy } from '../../session/why.ts'
import { backendsText } from '../../ui/cluster/backend-text.ts'
import { KindIcon } from '../../ui/cluster/KindIcon.tsx'
import { nameIn } from '../../ui/cluster/object-names.ts'
import type { Card, RouteCard, ServiceCard, WorkloadCard } from './graph.ts'
import {
  type Autoscaler,
  drawnPods,
  namespaceIn,
  type ObjectName,
  objectId,
  type PodGroup,
  podId,
  podsOf,
  type Workload,
} from './model.ts'
import { ObjectBox, Title } from './ObjectBox.tsx'
import {
  Clickable,
  HighlightContext,
  MAX_TAB_STOPS,
  MapContext,
  MIN_MILLI_CPU,
  More,
  PodChip,
  Problems,
  Tags,
} from './parts.tsx'
import { countText, fill, type MapStrings } from './strings.ts'
import { hasTag, sharedTags, type Tag } from './topics.ts'

function RouteBox({ card }: { readonly card: RouteCard }): JSX.Element {
  const { strings, tags } = useContext(MapContext)
  const { hosts, backends } = card.route
  const services = useContext(OffersWhy)
    ? backendsText(card.route, strings)
    : backends.map(({ key }) => nameIn(key)).join(', ')
  const label = `${card.kind} ${card.name}, ${hosts.join(', ') || '*'}, ${strings.services}: ${services}`
  return (
    <div class={card.problems.length > 0 ? 'box unhealthy' : 'box'}>
      <Clickable object={card} label={label} className="title route">
        <Title card={card} />
        <span class="detail host">{`${hosts[0] ?? '*'}${hosts.length > 1 ? ` +${hosts.length - 1}` : ''}`}</span>
      </Clickable>
      <Tags tags={tags[card.id]} />
      <Problems object={card} problems={card.problems} />
    </div>
  )
}

/** A workload of another namespace is named with it. */
const accessTags = ({ access = [], key }: ServiceCard, strings: MapStrings): readonly Tag[] =>
  [true, false].flatMap((isAllowed) => {
    const value = access
      .filter((one) => one.isAllowed === isAllowed)
      .map(({ client }) => (namespaceIn(client.key) === namespaceIn(key) ? client.name : client.key))
      .join(', ')
    return value ? [{ field: isAllowed ? strings.allowedFrom : strings.blockedFrom, value, isWarning: !isAllowed }] : []
  })

function ServiceBox({ card }: { readonly card: ServiceCard }): JSX.Element {
  const { strings, tags } = useContext(MapContext)
  const offersWhy = useContext(OffersWhy)
  const { service } = card
  if (!service)
    return (
      <div class="missing-service shape-service is-missing" data-id={card.id}>
        <div class="title">
          <Title card={card} />
        </div>
        <span class="detail">{offersWhy ? strings.doesNotExist : strings.unhealthy}</span>
      </div>
    )
  const type = service.type === 'ClusterIP' ? 'Service' : service.type
  const target = service.type === 'ExternalName' ? '' : `→ ${card.reaches}`
  return (
    <div class={`shape-service${card.problems.length > 0 ? ' is-failing' : ''}`}>
      <Clickable
        object={card}
        label={`Service ${card.name}, ${service.type}, ${service.address}:${service.ports} ${target}`}
        className="title service"
      >
        <Title card={card} caption={service.address === 'None' ? strings.headless : type} />
        <span class="detail aside">{target}</span>
        <span class="detail count">{service.ports && `:${service.ports}`}</span>
      </Clickable>
      <Tags tags={[...(tags[card.id] ?? []), ...accessTags(card, strings)]} />
      <Problems object={card} problems={card.problems} />
    </div>
  )
}

const MAX_PLACEHOLDERS = 12

interface GroupProps {
  readonly card: WorkloadCard
  readonly group: PodGroup
}

function Group({ card, group: { owner, age, image, pods, missing } }: GroupProps): JSX.Element {
  const { strings, tags } = useContext(MapContext)
  const drawn = drawnPods(pods, (pod) => pod)
  const suffix = owner?.name.slice(owner.name.lastIndexOf('-') + 1)
  const hasOwnImage = card.workload.groups.some((other) => other.image !== image)
  const ofPods = pods.map(({ key }) => tags[podId(key)] ?? [])
  const shared = age && tags[card.id] ? sharedTags(ofPods) : tags[card.id]
  const own = shared?.filter((tag) => !hasTag(tags[card.id], tag) && !(hasOwnImage && tag.value.endsWith(image)))
  const revision = age && (
    <span class={`revision ${age}`}>
      <b>{strings[age]}</b> {hasOwnImage ? image : suffix}
    </span>
  )
  return (
    <div class="group">
      {owner ? (
        <Clickable
          object={owner}
          label={[`${owner.kind} ${owner.name}`, age && strings[age], image].filter(Boolean).join(', ')}
          className="set"
        >
          <span class="kind">{owner.kind}</span>
          {revision || <span class="suffix">{suffix}</span>}
        </Clickable>
      ) : (
        revision && <span class="set">{revision}</span>
      )}
      <Tags tags={own} />
      <div class="pods">
        {drawn.map((pod, at) => (
          <PodChip
            key={pod.key}
            pod={pod}
            shared={shared}
            isOld={age === 'old'}
            isSkipped={at > 0 && pods.length > MAX_TAB_STOPS}
            namesNode
          />
        ))}
        <More count={pods.length - drawn.length} />
        {Array.from({ length: Math.min(missing, MAX_PLACEHOLDERS) }, (_, at) => (
          <span key={at} class="slot shape-pod is-missing" />
        ))}
      </div>
    </div>
  )
}

function AutoscalerBadge({ autoscaler }: { readonly autoscaler: Autoscaler }): JSX.Element {
  const { min, max, cpu, targetCpu } = autoscaler
  const load = targetCpu === undefined ? '' : ` · CPU ${cpu ?? '?'}%/${targetCpu}%`
  const isHigh = cpu !== undefined && targetCpu !== undefined && cpu > targetCpu
  return (
    <Clickable
      object={autoscaler}
      label={`${autoscaler.kind} ${autoscaler.name}, ${min}–${max}${load}`}
      className={isHigh ? 'attached high' : 'attached'}
    >
      <KindIcon kind={autoscaler.kind} /> {`HPA ${min}–${max}${load}`}
    </Clickable>
  )
}

const MAX_CLAIMS = 3

/** The owner, the autoscaler, the use of CPU and the claims of a workload, unless the topic gives them cards. */
function Attachments({ workload }: { readonly workload: Workload }): JSX.Element | null {
  const { strings, tags, topic } = useContext(MapContext)
  const withoutCard = <Name extends ObjectName>(one: Name | undefined) =>
    one && !tags[objectId(one)] ? one : undefined
  const owner = withoutCard(workload.owner)
  const autoscaler = withoutCard(workload.autoscaler)
  const pods = podsOf(workload)
  const claims =
    topic === 'volumes'
      ? []
      : [...new Map(pods.flatMap((pod) => pod.claims.map((one) => [`${pod.namespace}/${one.name}`, one])))]
  const isBusy = pods.some(({ milliCpu }) => milliCpu >= MIN_MILLI_CPU)
  if (!owner && !autoscaler && claims.length === 0 && !isBusy) return null
  return (
    <div class="attachments">
      {owner && (
        <Clickable object={owner} label={`${owner.kind} ${owner.name}`} className="attached tag is-link">
          <KindIcon kind={owner.kind} /> {`${strings.ownedBy} ${owner.kind} ${owner.name}`}
        </Clickable>
      )}
      {autoscaler && <AutoscalerBadge autoscaler={autoscaler} />}
      {claims.slice(0, MAX_CLAIMS).map(([key, { name, isBound }]) => (
        <Clickable
          key={key}
          object={{ resource: 'persistentvolumeclaims', key }}
          label={`PersistentVolumeClaim ${name}, ${isBound ? 'Bound' : 'Pending'}`}
          className={isBound ? 'attached claim' : 'attached claim unbound'}
        >
          <KindIcon kind="PersistentVolumeClaim" /> {isBound ? name : `${name} · Pending`}
        </Clickable>
      ))}
      <More count={claims.length - MAX_CLAIMS} />
      {isBusy && <span class="attached">CPU {sum(pods.map(({ milliCpu }) => milliCpu))}m</span>}
    </div>
  )
}

/** The numbers of columns that the Pods may stand in. They follow the desired number of Pods, so they stay the same during a rollout. */
function columnsStyle(workload: Workload): string {
  const count = Math.max(1, workload.desired, Math.floor(podsOf(workload).length / 2))
  const columns = (ratio: number): number => Math.min(count, 12, Math.ceil(Math.sqrt(count * ratio)))
  return `--few: ${columns(1 / 3)}; --some: ${columns(1)}; --many: ${columns(4)}`
}

function WorkloadBox({ card }: { readonly card: WorkloadCard }): JSX.Element {
  const { strings, tags } = useContext(MapContext)
  const { related } = useContext(HighlightContext)
  const { workload, problems } = card
  const count = countText(workload, strings)
  const newest = workload.groups.find(({ age }) => age === 'new')
  const updated =
    newest &&
    fill(strings.updatedCount, { count: Math.min(newest.pods.length, workload.desired), desired: workload.desired })
  const calls = card.calls.length > 0 ? `, ${strings.calls} ${card.calls.join(', ')}` : ''
  const state = `${problems.length > 0 ? ' unhealthy' : ''}${related.has(card.id) ? ' related' : ''}`
  return (
    <div class={`box workload${state}`} style={columnsStyle(workload)}>
      <Clickable object={card} label={`${card.kind} ${card.name}, ${count}${calls}`} className="title">
        <Title card={card} />
        <span class="detail aside">{count}</span>
        {updated && <span class="detail count state">{updated}</span>}
      </Clickable>
      <Tags tags={tags[card.id]} />
      <div class="groups">
        {workload.groups.map((group) => (
          <Group key={group.id} card={card} group={group} />
        ))}
      </div>
      <Attachments workload={workload} />
      <Problems object={card} problems={problems} pod={card.failingCaller} />
    </div>
  )
}

/** A Pod without a controller has no box around it. */
const BarePod = ({ card }: { readonly card: WorkloadCard }): JSX.Element => (
  <div class="bare">
    <PodChip pod={podsOf(card.workload)[0]!} namesNode />
    <Attachments workload={card.workload} />
    <Problems object={card} problems={card.problems} />
  </div>
)

function boxOf(card: Card): JSX.Element {
  if (card.type === 'route') return <RouteBox card={card} />
  if (card.type === 'service') return <ServiceBox card={card} />
  if (card.type === 'object') return <ObjectBox card={card} />
  return card.kind === 'Pod' ? <BarePod card={card} /> : <WorkloadBox card={card} />
}

interface CardBoxProps {
  readonly card: Card
  /** It is not in the first of its frame's namespaces. */
  readonly namesNamespace: boolean
}

export const CardBox = ({ card, namesNamespace }: CardBoxProps): JSX.Element => (
  <>
    {boxOf(card)}
    {namesNamespace && card.type !== 'service' && namespaceIn(card.key) && (
      <span class="detail">
        <KindIcon kind="Namespace" /> {namespaceIn(card.key)}
      </span>
    )}
  </>
)
