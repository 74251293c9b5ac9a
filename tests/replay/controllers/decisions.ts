/**
 * Replays what real autoscalers decided: the same Pods, the same measurements, the same autoscaler, and all that it wrote in its first five
 * seconds must be what ours writes, in the same order. Nobody acts on its target, so the Pods stay as they are.
 */
import { readFileSync } from 'node:fs'
import { type KubeObject, keyOf } from '../../../engine/api/object.ts'
import { isFailure } from '../../../engine/api/status.ts'
import type { HorizontalPodAutoscaler } from '../../../engine/api/types.generated.ts'
import { handle } from '../../../engine/apiserver/handle.ts'
import { indexRules } from '../../../engine/apiserver/indexes.ts'
import { type ApiServer, newApiServer } from '../../../engine/apiserver/server.ts'
import type { Command, EventSpec } from '../../../engine/client/controller.ts'
import { controllerUser, requestOf } from '../../../engine/client/informer.ts'
import { viewOf } from '../../../engine/client/view.ts'
import { autoscalerWithSyncPeriod } from '../../../engine/controllers/podautoscaler/controller.ts'
import { changesSince, emptyStore, put } from '../../../engine/etcd/store.ts'
import { hours, type Millis, seconds, timestamp } from '../../../engine/std/time.ts'
import type { ReplayedItem } from '../replay.ts'
import { difference } from './compare.ts'
import { type Table, withMeasurements } from './measurements.ts'

/** Pods that are alike. */
interface Group {
  readonly n: number
  readonly use: string | null
  readonly cpu: string | null
  readonly memory_use?: string
  readonly ready?: boolean
  /** Seconds ago. */
  readonly started?: number | null
  readonly ready_for?: number
  readonly phase?: string
  readonly deleting?: boolean
  readonly side?: { readonly cpu: string; readonly use: string }
}

interface Written {
  readonly t: number
  readonly scaled?: number
  readonly status?: unknown
}

interface Decision {
  readonly id: string
  readonly current: number
  readonly pods: readonly Group[]
  readonly table: Table
  readonly hpa: HorizontalPodAutoscaler['spec']
  readonly then: readonly Written[]
  readonly events: readonly Pick<EventSpec, 'type' | 'reason' | 'message'>[]
}

const NAMESPACE = 'demo'
const BEGIN: Millis = hours(1)
const LOOKED_FOR: Millis = seconds(5)
const PERIOD: Millis = seconds(1)
/** Under load a look took up to this much longer. */
const LATE: Millis = 500

const named = (name: string, namespace?: string) => ({
  name,
  uid: `uid-${name}`,
  resourceVersion: '1',
  creationTimestamp: timestamp(BEGIN),
  ...(namespace && { namespace }),
})

const WIDGETS = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: named('widgets.example.com'),
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'widgets', singular: 'widget', kind: 'Widget', listKind: 'WidgetList' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        subresources: {
          status: {},
          scale: {
            specReplicasPath: '.spec.replicas',
            statusReplicasPath: '.status.replicas',
            labelSelectorPath: '.status.selector',
          },
        },
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
  status: {
    acceptedNames: { plural: 'widgets', singular: 'widget', kind: 'Widget', listKind: 'WidgetList' },
    conditions: ['NamesAccepted', 'Established'].map((type) => ({ type, status: 'True' })),
    storedVersions: ['v1'],
  },
}

const widget = (replicas: number) => ({
  apiVersion: 'example.com/v1',
  kind: 'Widget',
  metadata: { ...named('w', NAMESPACE), generation: 1 },
  spec: { replicas },
  status: { replicas, selector: 'app=p' },
})

const USUAL_AGE = 1200

const containerOf = (name: string, cpu: string | null) => ({
  name,
  image: 'app:1',
  resources: cpu === null ? {} : { requests: { cpu, memory: '100Mi' } },
})

function podOf(group: Group, number: number) {
  const { cpu, side, started = USUAL_AGE, ready = true, phase = 'Running', deleting } = group
  const ago = (count: number): string => timestamp(BEGIN - seconds(count))
  const since = ago(group.ready_for ?? (started || USUAL_AGE) - 1)
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...named(`p-${number}`, NAMESPACE),
      labels: { app: 'p' },
      ...(deleting && { deletionTimestamp: timestamp(BEGIN), finalizers: ['example.com/hold'] }),
    },
    spec: { containers: [containerOf('c', cpu), ...(side ? [containerOf('side', side.cpu)] : [])] },
    status: {
      phase,
      conditions: [{ type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: since }],
      ...(started !== null && { startTime: ago(started) }),
    },
  }
}

const used = ({ use, memory_use = '50Mi', side }: Group) => ({
  c: { cpu: use!, memory: memory_use },
  ...(side && { side: { cpu: side.use, memory: '1Mi' } }),
})

/** Each Pod with the group that it is of. */
const podsOf = ({ pods }: Decision) =>
  pods.flatMap((group) => Array.from({ length: group.n }, () => group)).map((group, number) => ({ group, number }))

const tableOf = (decision: Decision): Table => ({
  pods: Object.fromEntries(
    podsOf(decision).flatMap(({ group, number }) => (group.use === null ? [] : [[`p-${number}`, used(group)]])),
  ),
  ...decision.table,
})

function serverFor(decision: Decision): ApiServer {
  const scaler = {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: named('h', NAMESPACE),
    spec: decision.hpa,
    status: { desiredReplicas: 0, currentMetrics: null },
  }
  const pods = podsOf(decision).map(({ group, number }) => ['pods', podOf(group, number)] as const)
  const objects = [
    ['customresourcedefinitions.apiextensions.k8s.io', WIDGETS],
    ['widgets.example.com', widget(decision.current)],
    ...pods,
    ['horizontalpodautoscalers.autoscaling', scaler],
  ] as readonly (readonly [string, KubeObject])[]
  const store = objects.reduce(
    (state, [resource, object]) => put(state, indexRules, resource, keyOf(object), object)[0],
    emptyStore(),
  )
  return { ...newApiServer(), store }
}

interface Course {
  server: ApiServer
  memory: unknown
  readonly written: Omit<Written, 't'>[]
  readonly said: EventSpec[]
}

type Scaled = KubeObject & { readonly spec: { readonly replicas: number }; readonly status?: unknown }

const writtenIn = (server: ApiServer, since: number): readonly Omit<Written, 't'>[] =>
  (changesSince(server.store, since) ?? []).map(({ resource, after }) => {
    const { spec, status } = after as Scaled
    return resource.startsWith('widgets') ? { scaled: spec.replicas } : { status }
  })

const USER = { ...controllerUser('horizontal-pod-autoscaler'), groups: ['system:masters'] }

function carryOut(course: Course, command: Command, now: Millis): void {
  if (command.do === 'remember') course.memory = command.value
  if (command.do === 'record') course.said.push(command)
  if (command.do !== 'ask') return
  const before = course.server.store.revision
  const request = requestOf(command.ask, USER, 'kube-controller-manager')
  const [server, { body }] = handle(course.server, request, { now, draw: () => 0.5 })
  if (isFailure(body)) throw new Error(`${command.ask.verb} ${command.ask.resource}: ${body.message}`)
  course.server = server
  course.written.push(...writtenIn(server, before))
  if (command.onSuccess) course.said.push(command.onSuccess)
}

/** Looks when the real one did: its writes tell, and where there were none it looked all the same. */
function nextLook(last: Millis | undefined, next: Written | undefined): Millis {
  const told = next && seconds(next.t)
  if (last === undefined) return told ?? PERIOD
  const due = last + PERIOD
  return told !== undefined && told < due + PERIOD ? Math.max(told, due) : due
}

const withoutTime = ({ t: _, ...written }: Written): Omit<Written, 't'> => written

const TIME = /"T([+-]\d+)"/g

const withTimes = <T>(value: T): T =>
  JSON.parse(
    JSON.stringify(value).replace(TIME, (_, second: string) =>
      JSON.stringify(timestamp(BEGIN + seconds(Number(second)))),
    ),
  ) as T

/** Looks for as long as the recorder watched, and on if not everything has been written by then. */
function played(decision: Decision): Course {
  const { then: recorded } = decision
  const controller = withMeasurements(autoscalerWithSyncPeriod(PERIOD), () => tableOf(decision))
  const course: Course = { server: serverFor(decision), memory: { due: 0 }, written: [], said: [] }
  const isOver = (at: Millis): boolean =>
    at > 2 * LOOKED_FOR || (at + LATE > LOOKED_FOR && course.written.length >= recorded.length)
  for (let at = nextLook(undefined, recorded[0]); !isOver(at); at = nextLook(at, recorded[course.written.length])) {
    const now = BEGIN + at
    const view = viewOf(course.server.store, { now, draw: () => 0.5 })
    for (const command of controller.reconcile(view, `${NAMESPACE}/h`, course.memory)) carryOut(course, command, now)
  }
  return course
}

function differenceIn(decision: Decision): string | undefined {
  const recorded = withTimes(decision.then)
  const { written, said } = played(decision)
  // What came at the very end may not have been written down any more.
  const isCut = seconds(recorded.at(-1)?.t ?? 0) + PERIOD + LATE > LOOKED_FOR
  const count = isCut ? recorded.length : Math.max(recorded.length, written.length)
  for (let index = 0; index < count; index++) {
    const theirs = recorded[index]
    const found = difference(written[index], theirs && withoutTime(theirs), `write ${index + 1}`)
    if (found) return found
  }
  const isSaid = ({ type, reason, message }: Decision['events'][number]): boolean =>
    said.some((note) => note.type === type && note.reason === reason && note.message === message)
  const unsaid = decision.events.find((event) => !isSaid(event))
  return unsaid && `did not say ${unsaid.reason}: ${unsaid.message}`
}

export function* replayDecisions(path: string): Generator<ReplayedItem> {
  for (const line of readFileSync(path, 'utf8').split('\n').filter(Boolean)) {
    const decision = JSON.parse(line) as Decision
    const found = differenceIn(decision)
    const item = { id: decision.id, area: 'hpa-decisions' }
    yield found === undefined ? { ...item, agrees: true } : { ...item, agrees: false, difference: found }
  }
}
