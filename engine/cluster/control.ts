/**
 * Runs controllers: delivers watch events, lets workers take keys from the workqueue and compute plans, and sends each
 * plan's requests in order. Other facts, including a crash, can occur between any two steps.
 */
import type { Key, KubeObject } from '../api/object.ts'
import { isFailure, type Status } from '../api/status.ts'
import { indexRules } from '../apiserver/indexes.ts'
import type { Response, User } from '../apiserver/request.ts'
import type { Command, Controller } from '../client/controller.ts'
import { grainOf } from '../client/grain.ts'
import {
  addWork,
  beginWork,
  controllerUser,
  deliver,
  failWork,
  filledIn,
  filledNote,
  finishWork,
  type Informed,
  idleWorkers,
  knowOwnWrites,
  newsFor,
  nextStep,
  overwriting,
  type Plan,
  refusalOf,
  type Step,
} from '../client/informed.ts'
import { filled, mostAtOnce, waitFor, withoutTokens } from '../client/rate-limit.ts'
import { controllers } from '../controllers/index.ts'
import { schedule } from '../std/agenda.ts'
import { part } from '../std/part.ts'
import { getSorted, hasSorted, setSorted } from '../std/sorted.ts'
import { visitDifferences } from '../std/sorted-differences.ts'
import type { Millis } from '../std/time.ts'
import { sendNews } from './announce.ts'
import type { ControllerFact, Fact } from './fact.ts'
import { isDying, loseRequest, survive } from './faults/losses.ts'
import { requestLatency } from './latency.ts'
import { ask, record, type Speaker } from './send.ts'
import { atOf, controllerOfWorld, storeOf, type World, withController } from './world.ts'

const network = part<typeof import('./traffic.ts')>('network')

const BY_NAME: ReadonlyMap<string, Controller> = new Map(controllers.map((controller) => [controller.name, controller]))

const definitionOf = (name: string): Controller => {
  const controller = BY_NAME.get(name)
  if (!controller) throw new Error(`unknown controller: ${name}`)
  return controller
}

const API_SERVER: User = { name: 'system:apiserver', groups: ['system:masters'] }

const speakers = new Map<string, Speaker>()

/** A controller's client identity, cached on first use. */
function speakerOf(client: string): Speaker {
  const known = speakers.get(client)
  if (known) return known
  const { name, identity = name, ofServer, inCloud, eventSource = identity } = definitionOf(client)
  const program = ofServer ? 'kube-apiserver' : inCloud ? name : 'kube-controller-manager'
  const user = ofServer ? API_SERVER : controllerUser(identity)
  const speaker: Speaker = { user, userAgent: program, source: { component: eventSource, program } }
  speakers.set(client, speaker)
  return speaker
}

/** A command can run under another ServiceAccount, because one controller may model several upstream ones. */
function speakerFor(client: string, { as }: { readonly as?: string }): Speaker {
  const own = speakerOf(client)
  return as === undefined ? own : { ...own, user: controllerUser(as) }
}

export const later = (world: World, delay: Millis, fact: Fact): World => ({
  ...world,
  agenda: schedule(world.agenda, world.now + delay, fact),
})

/** Stores the controller's state and schedules its idle workers, after the facts already due at this instant. */
function wakeWorkers(world: World, client: string, informed: Informed): World {
  const idle = idleWorkers(informed, definitionOf(client))
  if (idle <= 0) return withController(world, client, informed)
  let { agenda } = world
  for (let worker = 0; worker < idle; worker++) agenda = schedule(agenda, world.now, { type: 'key/taken', client })
  const woken = { ...informed, wakening: informed.wakening + idle }
  return { ...world, agenda, controllers: setSorted(world.controllers, client, woken) }
}

function onDelivered(world: World, client: string): World {
  const informed = controllerOfWorld(world, client)
  if (hasSorted(world.faults.stalled, client)) return withController(world, client, { ...informed, delivering: false })
  const { endpointBatch } = world.controllerSettings
  const told = deliver(informed, definitionOf(client), endpointBatch > 0, storeOf(world), atOf(world))
  return wakeWorkers(gathering(world, client, informed, told), client, told)
}

/** Schedules each newly batched key for the end of the endpoint batch period. */
function gathering(world: World, client: string, before: Informed, after: Informed): World {
  let next = world
  const { endpointBatch } = world.controllerSettings
  visitDifferences(before.gathering, after.gathering, (key) => {
    next = later(next, endpointBatch, { type: 'key/due', client, key })
  })
  return next
}

function onTaken(world: World, client: string): World {
  const informed = controllerOfWorld(world, client)
  const definition = definitionOf(client)
  const plain = atOf(world)
  const at = definition.asksBeyond ? { ...plain, answerTo: network().answering(world, speakerOf(client).user) } : plain
  const begun = beginWork(informed, definition, storeOf(world), indexRules, at)
  if (begun) return goOn(world, client, begun.client, begun.key, { commands: begun.plan, next: 0 })
  return withController(world, client, { ...informed, wakening: informed.wakening - 1 })
}

function hasAsks({ commands, next }: Plan): boolean {
  for (let index = next; index < commands.length; index++) if (commands[index]!.do === 'ask') return true
  return false
}

/** Sends the plan's next requests. Their rate limiter tokens are reserved now, so later requests wait behind them. */
function onItsWay(world: World, client: string, informed: Informed, key: Key, plan: Plan): World {
  const { rate } = world.controllerSettings
  const bucket = filled(informed.bucket, rate, world.now)
  const asks = nextStep(plan, mostAtOnce(bucket, rate, grainOf(world.machines.size)))[0].asks.length
  const due = world.now + waitFor(bucket, rate, asks) + requestLatency(atOf(world), client)
  const agenda = schedule(world.agenda, due, { type: 'request/arrived', client, key, asks })
  const paid = { ...informed, bucket: withoutTokens(bucket, asks), plans: setSorted(informed.plans, key, plan) }
  return { ...world, agenda, controllers: setSorted(world.controllers, client, paid) }
}

/** Sends the plan's next request, or finishes the plan if no requests remain. */
function goOn(world: World, client: string, informed: Informed, key: Key, plan: Plan): World {
  if (hasAsks(plan)) return onItsWay(world, client, informed, key, plan)
  const left = plan.commands.slice(plan.next)
  if (left.length === 0) return wakeWorkers(world, client, finishWork(informed, key))
  const start = withController(world, client, informed)
  const done = left.reduce((state, command) => withoutRequest(state, client, key, command), start)
  if (left.some((command) => command.do === 'retry')) return giveUp(done, client, key)
  return wakeWorkers(done, client, finishWork(controllerOfWorld(done, client), key))
}

function withoutRequest(world: World, client: string, key: Key, command: Command): World {
  if (command.do === 'record') return record(world, speakerFor(client, command), command)
  return command.do === 'lookAgain' ? lookAgain(world, client, key, command.after) : world
}

const lookAgain = (world: World, client: string, key: Key, after: Millis): World =>
  after > 0
    ? later(world, after, { type: 'key/due', client, key })
    : withController(world, client, addWork(controllerOfWorld(world, client), key))

const onDue = (world: World, client: string, key: Key): World =>
  wakeWorkers(world, client, addWork(controllerOfWorld(world, client), key))

type AskCommand = Step['asks'][number]
type RequestArrived = Extract<ControllerFact, { type: 'request/arrived' }>

/** While watch events are in flight, a controller still sees the results of its own writes. */
function knowing(before: World, after: World, client: string): World {
  const informed = controllerOfWorld(after, client)
  if (!informed.behind || after.server === before.server) return after
  return withController(after, client, knowOwnWrites(informed, newsFor(storeOf(before), storeOf(after))))
}

function carryOut(world: World, client: string, command: AskCommand): readonly [World, Status | undefined] {
  if (isDying(world, client)) return [world, LOST]
  const speaker = speakerFor(client, command)
  const lost = loseRequest(world, client)
  if (lost && !lost.answer) return [lost.world, LOST]
  const start = lost?.world ?? world
  const [answered, response]: readonly [World, Response] = command.beyond
    ? network().askProvider(start, command.ask)
    : ask(start, speaker, command.ask)
  const asked = survive(answered, client)
  if (lost) return [sendNews(asked, client, storeOf(start)), LOST]
  const refused = refusalOf(command, response.body)
  if (isFailure(response.body)) {
    const note = refused && command.onRefusal && filledNote(command.onRefusal, refused.message ?? '')
    return [note ? record(asked, speaker, note) : asked, refused]
  }
  const known = knowing(start, asked, client)
  const note = command.onSuccess && filledNote(command.onSuccess, nameIn(response))
  return [note ? record(known, speaker, note) : known, undefined]
}

/** The name of the returned object, which the server may have generated. */
const nameIn = ({ body }: Response): string => ('metadata' in body && (body as KubeObject).metadata.name) || ''

/** The error that a client sees when no response arrives. */
const LOST: Status = {
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Failure',
  reason: 'Timeout',
  message: 'the connection was lost',
  code: 504,
}

/** The plan that remains after an error; undefined if the key must be requeued. */
function afterRefusal(world: World, command: AskCommand, { message = '' }: Status, rest: Plan): Plan | undefined {
  if (command.insists)
    return { commands: [...overwriting(command, storeOf(world)), ...rest.commands.slice(rest.next)], next: 0 }
  return command.otherwise && { commands: filledIn(command.otherwise, message), next: 0 }
}

function onArrived(world: World, { client, key, asks }: RequestArrived): World {
  const plan = getSorted(controllerOfWorld(world, client).plans, key)
  if (!plan) return world
  const [step, rest] = nextStep(plan, asks)
  let state = step.records.reduce((reached, note) => record(reached, speakerFor(client, note), note), world)
  if (step.lookAgain !== undefined) state = lookAgain(state, client, key, step.lookAgain)
  let next: Plan | undefined = rest
  for (const command of step.asks) {
    const [reached, refused] = carryOut(state, client, command)
    state = reached
    if (refused && next === rest) next = afterRefusal(state, command, refused, rest)
  }
  return next ? goOn(state, client, controllerOfWorld(state, client), key, next) : giveUp(state, client, key)
}

function giveUp(world: World, client: string, key: Key): World {
  const [failed, delay] = failWork(controllerOfWorld(world, client), key)
  return wakeWorkers(later(world, delay, { type: 'key/due', client, key }), client, failed)
}

export function onControllerFact(world: World, fact: ControllerFact): World {
  if (hasSorted(world.faults.down, fact.client)) return world
  switch (fact.type) {
    case 'changes/delivered':
      return onDelivered(world, fact.client)
    case 'key/taken':
      return onTaken(world, fact.client)
    case 'key/due':
      return onDue(world, fact.client, fact.key)
    case 'request/arrived':
      return onArrived(world, fact)
  }
}
