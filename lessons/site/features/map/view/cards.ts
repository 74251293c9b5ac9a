/** The boxes of routes, Services, workloads and the objects of a topic. */
import { unique } from '#engine/std/lists.ts'
import type { Box, Line } from '../../../../shared/drawing/model.ts'
import { shortPodName } from '../../../../shared/drawing/short-pod-name.ts'
import type { Card, ObjectCard, RouteCard, ServiceCard, WorkloadCard } from '../graph.ts'
import { type Autoscaler, namespaceIn, objectId, type PodGroup, podsOf } from '../model.ts'
import { countText, fill, symptomText } from '../strings.ts'
import type { MapContext } from './context.ts'
import { phrase, problemLines, tagLines } from './lines.ts'
import { showsOwnSymptom } from './pods.ts'

/** The short names of kubectl. */
const CAPTIONS = new Map([
  ['CertificateSigningRequest', 'CSR'],
  ['CustomResourceDefinition', 'CRD'],
  ['HorizontalPodAutoscaler', 'HPA'],
  ['PersistentVolume', 'PV'],
  ['PersistentVolumeClaim', 'PVC'],
  ['PodDisruptionBudget', 'PDB'],
])

const WAITING_STATES = /^(Pending|Terminating|Released|Lost|Failed|Denied)/i

const missing = (context: MapContext): Partial<Box> => ({
  tone: 'gone',
  isSelectable: false,
  lines: problemLines(context, [context.strings.doesNotExist]),
})

const firstOf = (names: readonly string[]): string =>
  phrase([names[0], names.length > 1 && `+${names.length - 1}`], ' ')

const routeDetails = ({ route }: RouteCard): Partial<Box> => ({ status: firstOf(route.hosts) || undefined })

/** A workload of another namespace is named with it. */
function accessLines(context: MapContext, { access = [], key }: ServiceCard): readonly Line[] {
  const { allowedFrom, blockedFrom } = context.strings
  return [true, false].flatMap((isAllowed) => {
    const value = access
      .filter((tried) => tried.isAllowed === isAllowed)
      .map(({ client }) => (namespaceIn(client.key) === namespaceIn(key) ? client.name : client.key))
      .join(', ')
    return value
      ? tagLines(context, [{ field: isAllowed ? allowedFrom : blockedFrom, value, isWarning: !isAllowed }])
      : []
  })
}

function serviceDetails(context: MapContext, card: ServiceCard): Partial<Box> {
  const { service, reaches } = card
  if (!service) return missing(context)
  const type = service.type === 'ClusterIP' ? undefined : service.type
  return {
    name: `Service ${card.name}`,
    caption: service.address === 'None' ? context.strings.headless : type,
    fullName: `${service.key}, ${service.address}:${service.ports}`,
    status: reaches ? `→ ${shortPodName(reaches)}` : undefined,
    lines: accessLines(context, card),
  }
}

function objectDetails(context: MapContext, { name, state, presence }: ObjectCard): Partial<Box> {
  if (presence === 'missing') return missing(context)
  return {
    // Of a UID in a name, the first part is enough.
    name: name.replace(/(-[\da-f]{4}){4}[\da-f]{8}$/, '…'),
    status: state,
    tone: WAITING_STATES.test(state ?? '') ? 'warning' : 'normal',
    isSelectable: presence === 'stored',
  }
}

const autoscalerText = ({ min, max, cpu, targetCpu }: Autoscaler): string =>
  phrase([`HPA ${min}–${max}`, targetCpu !== undefined && `CPU ${cpu ?? '?'}%/${targetCpu}%`])

/** It names its owner and its autoscaler, unless the topic draws them. */
function workloadDetails({ strings, tags, topic, colours }: MapContext, { id, workload }: WorkloadCard): Partial<Box> {
  const { owner, autoscaler, groups, desired } = workload
  const newest = groups.find(({ age }) => age === 'new')
  // kubectl counts a Pod as up to date even if it never runs, and then a stuck rollout looks complete.
  const newlyReady = newest?.pods.filter(({ health }) => health === 'ready') ?? []
  const claims = unique(podsOf(workload).flatMap((pod) => pod.claims.map(({ name }) => name)))
  const texts = [
    newest && fill(strings.newReadyCount, { count: Math.min(newlyReady.length, desired), desired }),
    owner && !tags[objectId(owner)] && `${strings.ownedBy} ${owner.kind} ${owner.name}`,
    autoscaler && !tags[objectId(autoscaler)] && autoscalerText(autoscaler),
    !topic && claims.length > 0 && `PVC ${firstOf(claims)}`,
  ]
  const lines = texts.flatMap((text) => (text ? { text } : []))
  return { status: countText(workload, strings), colour: colours.get(id), lines }
}

function cardDetails(context: MapContext, card: Card): Partial<Box> {
  if (card.type === 'route') return routeDetails(card)
  if (card.type === 'service') return serviceDetails(context, card)
  return card.type === 'object' ? objectDetails(context, card) : workloadDetails(context, card)
}

/** The map names its main namespace once, and a Service is in that of the Pods below it. */
function namespaceLines({ namespaces, strings, wires }: MapContext, { id, key }: Card): readonly Line[] {
  const namespace = namespaceIn(key)
  const isKnown = namespace === namespaces[0] || wires.some(({ from, type }) => from === id && type === 'endpoints')
  return isKnown || !namespace ? [] : [{ text: `${strings.namespace} ${namespace}`, wraps: true }]
}

function unsaidProblems(context: MapContext, card: Card): readonly string[] {
  if (card.type !== 'workload') return card.problems
  const { symptoms } = card.workload
  const shown = podsOf(card.workload).filter((pod) => showsOwnSymptom(context, pod))
  const said = symptoms
    .filter(({ type, detail }) => type === 'status' && shown.some(({ symptom }) => symptom!.detail === detail))
    .map((symptom) => symptomText(symptom, context.strings))
  return card.problems.filter((problem) => !said.includes(problem))
}

export function cardBox(context: MapContext, card: Card, tags = context.tags[card.id]): Box {
  const { id, kind, key, name, problems } = card
  const { lines = [], ...details } = cardDetails(context, card)
  return {
    id,
    kind,
    name,
    caption: CAPTIONS.get(kind) ?? kind,
    fullName: key,
    isSelectable: true,
    ...details,
    ...(problems.length > 0 && { tone: 'bad' }),
    lines: [
      ...namespaceLines(context, card),
      ...tagLines(context, tags),
      ...lines,
      ...problemLines(context, unsaidProblems(context, card)),
    ],
  }
}

/** The card of a Deployment's ReplicaSet, or of a CronJob's Job. The end of its name tells it from its siblings. */
export function groupBox({ colours, strings }: MapContext, { owner, age }: PodGroup): Box {
  const { kind, key, name } = owner!
  const id = objectId(owner!)
  return {
    id,
    kind,
    name: kind,
    fullName: key,
    status: phrase([name.slice(name.lastIndexOf('-') + 1), age === 'old' && strings.old]),
    colour: colours.get(id),
    isSelectable: true,
  }
}
