/**
 * One run of a check: what it says is done is done, mishaps strike, and after each fact every expectation is looked at. Then everything is
 * mended, and what must be true in the end has time to become so.
 */
import type { Fact } from '../../cluster/fact.ts'
import type { Deed, Shared } from '../../cluster/history.ts'
import { act, stepTold } from '../../cluster/run.ts'
import { isAtPrompt } from '../../cluster/terminal.ts'
import { terminalOf, type World } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import { nextDue } from '../../std/agenda.ts'
import type { Millis } from '../../std/time.ts'
import type { CheckFile, Step } from './check-file.ts'
import type { ObjectRef, Snapshot } from './expression.ts'
import { type Fault, type FaultKind, injectionFacts, recoveryFacts, victimsOf } from './faults.ts'
import { isOpen, type Standing, stands, UNTRIED } from './monitor.ts'

/** Where runs begin: everything that was brought into the cluster is ready. */
export interface InitialState {
  readonly shared: Shared
  readonly world: World
  readonly applied: readonly ObjectRef[]
}

/** A mishap before it is known whom it strikes: that depends on who is there by then. */
export interface Blow {
  readonly after: Millis
  readonly fault: FaultKind
  /** A name, or a number that stands for whoever is there. */
  readonly victim: string | number
  readonly lasts: Millis
}

export type Blows = readonly Blow[]

/** Something that was done, and how long after the beginning. */
export type Done = { readonly at: Millis } & ({ readonly run: string } | Fault)

/** Somebody wrote something, and so long after the beginning. Whoever is struck now has done one half of what they were about. */
export interface Act {
  readonly at: Millis
  readonly by: string
}

interface Running {
  readonly world: World
  readonly standings: readonly Standing[]
  readonly deeds: readonly Deed[]
  readonly done: readonly Done[]
  readonly acts: readonly Act[]
  /** Lines that wait for the prompt. */
  readonly waiting: readonly string[]
  readonly calmSince: Millis | undefined
}

export interface Outcome {
  readonly standings: readonly Standing[]
  readonly done: readonly Done[]
  readonly acts: readonly Act[]
  /** The run as a page can play it. */
  readonly shared: Shared
}

interface Trial {
  readonly check: CheckFile
  readonly beginning: InitialState
}

const TERMINAL = 'main'

const isBroken = ({ standings }: Running): boolean => standings.some(({ broken }) => broken !== undefined)

function look({ check, beginning }: Trial, running: Running): Running {
  const { world, calmSince } = running
  const scene: Snapshot = { world, applied: beginning.applied }
  const standings = running.standings.map((standing, index) => stands(check.expect[index]!, standing, scene, calmSince))
  return { ...running, standings }
}

function doNow(trial: Trial, running: Running, fact: Fact): Running {
  const { world, deeds } = running
  const deed: Deed = { at: world.now, happened: world.happened, fact }
  return look(trial, { ...running, world: act(world, fact), deeds: [...deeds, deed] })
}

/** A controller, a machine, or the program of a Pod. */
function doerOf({ server }: World, fact: Fact): string | undefined {
  if (fact.type !== 'process/woke') return 'client' in fact ? fact.client : 'from' in fact ? fact.from : undefined
  const pod = listObjects(server.store, 'pods').find(({ metadata }) => metadata.uid === fact.pod)
  return pod && `${pod.metadata.namespace}/${pod.metadata.name}`
}

/** Lets the next fact happen, and notes who wrote something with it. */
function goOn(trial: Trial, running: Running): Running {
  const [world, fact] = stepTold(running.world)!
  const hasWritten = world.server.store.revision !== running.world.server.store.revision
  const by = hasWritten ? doerOf(world, fact) : undefined
  const acts = by === undefined ? running.acts : [...running.acts, { at: world.now - trial.beginning.world.now, by }]
  return look(trial, { ...running, world, acts })
}

/** Types the next line when the one before has ended. */
function typeWaiting(trial: Trial, running: Running): Running {
  const [line, ...waiting] = running.waiting
  if (line === undefined || !isAtPrompt(terminalOf(running.world, TERMINAL), running.world.now)) return running
  return doNow(trial, { ...running, waiting }, { type: 'line/entered', terminal: TERMINAL, line })
}

/** Lets time pass under the eyes of every expectation, until one is broken. */
function pass(trial: Trial, running: Running, until: Millis): Running {
  let state = running
  while (!isBroken(state)) {
    state = typeWaiting(trial, state)
    const due = nextDue(state.world.agenda)
    if (due === undefined || due > until)
      return look(trial, { ...state, world: { ...state.world, now: Math.max(state.world.now, until) } })
    state = goOn(trial, state)
  }
  return state
}

// ---- what happens when ----

/** What is yet to happen, and how long after the beginning. */
type Planned = { readonly at: Millis } & (
  | { readonly run: string }
  | Fault
  | { readonly blow: Blow }
  | { readonly ends: Fault }
)

const typing = (trial: Trial, running: Running, line: string): Running =>
  typeWaiting(trial, { ...running, waiting: [...running.waiting, line] })

/** Lines wait for the prompt; whatever else happens does not. */
const suffer = (trial: Trial, running: Running, facts: readonly Fact[]): Running =>
  facts.reduce(
    (state, fact) => (fact.type === 'line/entered' ? typing(trial, state, fact.line) : doNow(trial, state, fact)),
    running,
  )

function struck(world: World, { fault, victim, lasts }: Blow): Fault | undefined {
  if (typeof victim === 'string') return { fault, on: victim, lasts }
  const victims = victimsOf(world, fault)
  return victims.length === 0 ? undefined : { fault, on: victims[victim % victims.length]!, lasts }
}

const inOrder = (planned: readonly Planned[]): readonly Planned[] =>
  [...planned].sort((one, other) => one.at - other.at)

interface Plan {
  readonly running: Running
  readonly left: readonly Planned[]
}

function begins(trial: Trial, { running, left }: Plan, at: Millis, mishap: Fault): Plan {
  const noted = { ...running, done: [...running.done, { at, ...mishap }] }
  return {
    running: suffer(trial, noted, injectionFacts(running.world, mishap)),
    left: inOrder([...left, { at: at + mishap.lasts, ends: mishap }]),
  }
}

function happen(trial: Trial, plan: Plan, planned: Planned): Plan {
  const { running, left } = plan
  const { at } = planned
  if ('ends' in planned) return { left, running: suffer(trial, running, recoveryFacts(planned.ends)) }
  if ('run' in planned) {
    const noted = { ...running, done: [...running.done, { at, run: planned.run }] }
    return { left, running: typing(trial, noted, planned.run) }
  }
  if ('fault' in planned) return begins(trial, plan, at, planned)
  const mishap = struck(running.world, planned.blow)
  return mishap ? begins(trial, plan, at, mishap) : plan
}

function plannedSteps(steps: readonly Step[]): readonly Planned[] {
  let at = 0
  return steps.map(({ after, ...what }) => {
    at += after
    return { at, ...what }
  })
}

/** One after another, so far apart; what would begin too late does not. */
function plannedBlows(blows: Blows, { faults, lasts }: CheckFile): readonly Planned[] {
  let at = -(faults?.apart ?? 0)
  return blows
    .map((blow) => {
      const begins = at + (faults?.apart ?? 0) + blow.after
      at = begins + blow.lasts
      return { at: begins, blow }
    })
    .filter((planned) => planned.at <= lasts)
}

// ---- the run ----

const LOOK_EVERY: Millis = 1000

const mayChange = ({ check }: Trial, { standings }: Running): boolean =>
  standings.some((standing, index) => isOpen(check.expect[index]!, standing))

/** Everything is mended; what must be true in the end may take its time. */
function recover(trial: Trial, disturbed: Running): Running {
  const calm = doNow(trial, { ...disturbed, calmSince: disturbed.world.now }, { type: 'calm/restored' })
  let running = calm
  while (!isBroken(running) && mayChange(trial, running)) running = pass(trial, running, running.world.now + LOOK_EVERY)
  return running
}

/** One run with these blows, or with none. */
export function tryOnce(check: CheckFile, beginning: InitialState, blows: Blows): Outcome {
  const trial: Trial = { check, beginning }
  const { world, shared } = beginning
  let plan: Plan = {
    running: {
      world,
      standings: check.expect.map(() => UNTRIED),
      deeds: [],
      done: [],
      acts: [],
      waiting: [],
      calmSince: undefined,
    },
    left: inOrder([...plannedSteps(check.steps), ...plannedBlows(blows, check)]),
  }
  for (let [next, ...left] = plan.left; next !== undefined; [next, ...left] = plan.left) {
    const running = pass(trial, plan.running, world.now + next.at)
    plan = isBroken(running) ? { running, left: [] } : happen(trial, { running, left }, next)
  }
  const lasted = pass(trial, plan.running, world.now + check.lasts)
  const { standings, deeds, done, acts, world: last } = isBroken(lasted) ? lasted : recover(trial, lasted)
  return { standings, done, acts, shared: { ...shared, deeds: [...shared.deeds, ...deeds], until: last.now } }
}
