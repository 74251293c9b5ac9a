/**
 * Checks Raft's five safety properties under partitions, crashes, message loss, delays and membership changes. Two
 * faulty members show that violations are detected.
 */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Agenda, emptyAgenda, nextDue, schedule, takeNext, upcoming } from '../../std/agenda.ts'
import { drawForSeed } from '../../std/draw.ts'
import { getSorted, setSorted, sortedFrom, sortedKeys, sortedValues } from '../../std/sorted.ts'
import { checkConnectivity, dispatchToMember, type MemberEffect, type Members, type RaftNetwork } from './group.ts'
import { type Entry, lastIndex, termAt } from './log.ts'
import { allMembersOf, type Member, newMember, type RaftFact, restarted } from './member.ts'

const NAMES = ['a', 'b', 'c', 'd', 'e']

/** Resolves to the leader at the time of the action. */
const LEADER = 'the leader'

interface Due {
  readonly to: string
  readonly fact: RaftFact
  /** Set for messages. Other facts are timers, which a crash cancels. */
  readonly from?: string
  readonly life: number
}

type Action =
  | { readonly do: 'propose' | 'crash' | 'start' | 'restart' | 'transfer' | 'change'; readonly who: string }
  | { readonly do: 'cut' | 'heal'; readonly who: string; readonly other: string }
  | { readonly do: 'wait'; readonly millis: number }

/** Transforms a member on restart, to inject a bug. */
type RestartHook = (member: Member) => Member

interface Simulation {
  members: Members
  agenda: Agenda<Due>
  now: number
  down: Set<string>
  cut: Set<string>
  /** Start counts, used to discard timers from before a restart. */
  lives: Record<string, number>
  loses: boolean
  leaders: Map<number, string>
  /** Applied entries by index, as JSON. */
  applied: Map<number, string>
  proposals: number
}

const draw = drawForSeed(1)
const linkOf = (one: string, other: string): string => [one, other].sort().join()

const networkOf = (sim: Simulation): RaftNetwork => ({
  now: sim.now,
  draw,
  canReach: (one, other) => !sim.down.has(one) && !sim.down.has(other) && !sim.cut.has(linkOf(one, other)),
})

function applyEffects(sim: Simulation, effects: readonly MemberEffect[]): void {
  for (const [i, effect] of effects.entries()) {
    if (effect.kind === 'after') {
      const due = { to: effect.by, fact: effect.fact, life: sim.lives[effect.by]! }
      sim.agenda = schedule(sim.agenda, sim.now + effect.delay, due)
    } else if (effect.kind === 'send') {
      const chance = draw('wire', sim.now, i, effect.by, effect.to)
      if (!networkOf(sim).canReach(effect.by, effect.to) || (sim.loses && chance < 0.1)) continue
      const delay = 1 + Math.floor(chance * (sim.loses && chance > 0.8 ? 2000 : 5))
      const fact: RaftFact = { type: 'message/arrived', from: effect.by, message: effect.message }
      sim.agenda = schedule(sim.agenda, sim.now + delay, { to: effect.to, from: effect.by, fact, life: 0 })
    } else if (effect.kind === 'apply') {
      const previous = sim.applied.get(effect.index)
      const entry = JSON.stringify(effect.entry)
      expect(entry, 'state machine safety').toBe(previous ?? entry)
      sim.applied.set(effect.index, entry)
    }
  }
}

function check(sim: Simulation, before: Members): void {
  const members = sortedValues(sim.members)
  for (const member of members) {
    if (member.role !== 'leader') continue
    expect(sim.leaders.get(member.term) ?? member.name, 'election safety').toBe(member.name)
    const earlier = getSorted(before, member.name)!
    if (earlier.role === 'leader' && earlier.term === member.term) {
      const last = lastIndex(earlier.log)
      expect(termAt(member.log, last), 'leader append-only').toBe(termAt(earlier.log, last))
      expect(lastIndex(member.log)).toBeGreaterThanOrEqual(last)
    }
    if (!sim.leaders.has(member.term))
      for (const [index, entry] of sim.applied)
        if (index > member.log.snapshot.index)
          expect(JSON.stringify(getSorted(member.log.entries, index)), 'leader completeness').toBe(entry)
    sim.leaders.set(member.term, member.name)
  }
}

const entriesOf = ({ log }: Member, upTo: number, after: number): string =>
  JSON.stringify(sortedValues(log.entries, after + 1, upTo + 1))

function checkLogs(sim: Simulation): void {
  const members = sortedValues(sim.members)
  for (const one of members)
    for (const other of members) {
      let index = Math.min(lastIndex(one.log), lastIndex(other.log))
      const after = Math.max(one.log.snapshot.index, other.log.snapshot.index)
      while (index > after && termAt(one.log, index) !== termAt(other.log, index)) index--
      if (index > after) expect(entriesOf(one, index, after), 'log matching').toBe(entriesOf(other, index, after))
    }
}

function applyResult(sim: Simulation, [members, effects]: readonly [Members, readonly MemberEffect[]]): void {
  const before = sim.members
  sim.members = members
  applyEffects(sim, effects)
  check(sim, before)
}

function wait(sim: Simulation, millis: number): void {
  const until = sim.now + millis
  for (let due = nextDue(sim.agenda); due !== undefined && due <= until; due = nextDue(sim.agenda)) {
    const { item, rest } = takeNext(sim.agenda)!
    sim.agenda = rest
    sim.now = due
    const isLost =
      item.from === undefined ? item.life !== sim.lives[item.to] : !networkOf(sim).canReach(item.from, item.to)
    if (!isLost) applyResult(sim, dispatchToMember(sim.members, item.to, item.fact, networkOf(sim)))
  }
  sim.now = until
}

/** Removes a voter, adds a learner or promotes a learner. */
function changed({ voters, learners }: Member['membership'], member: string): Entry['membership'] {
  if (learners.includes(member))
    return { voters: [...voters, member], learners: learners.filter((name) => name !== member) }
  if (!voters.includes(member)) return { voters, learners: [...learners, member] }
  return voters.length > 1 ? { voters: voters.filter((name) => name !== member), learners } : undefined
}

const resolved = (sim: Simulation, action: Action): Action =>
  'who' in action && action.who === LEADER
    ? { ...action, who: sortedValues(sim.members).find(({ role }) => role === 'leader')?.name ?? NAMES[0]! }
    : action

function perform(sim: Simulation, planned: Action, onRestart: RestartHook): void {
  const { members } = sim
  const action = resolved(sim, planned)
  const tell = (fact: RaftFact) => {
    for (const name of sortedKeys(members)) applyResult(sim, dispatchToMember(sim.members, name, fact, networkOf(sim)))
  }
  if (action.do === 'wait') return wait(sim, action.millis)
  if (action.do === 'propose') return tell({ type: 'entry/proposed', content: { data: sim.proposals++ } })
  if (action.do === 'transfer') return tell({ type: 'transfer/requested', to: action.who })
  if (action.do === 'change') {
    const leader = sortedValues(members).find(({ role }) => role === 'leader')
    const membership = leader && changed(leader.membership, action.who)
    if (membership)
      applyResult(
        sim,
        dispatchToMember(members, leader.name, { type: 'entry/proposed', content: { membership } }, networkOf(sim)),
      )
    return
  }
  if (action.do === 'crash' || action.do === 'restart') sim.down.add(action.who)
  if (action.do !== 'crash' && 'who' in action && sim.down.delete(action.who)) {
    sim.lives[action.who]!++
    sim.members = setSorted(members, action.who, onRestart(restarted(getSorted(members, action.who)!)))
  }
  if (action.do === 'cut' && action.who !== action.other) sim.cut.add(linkOf(action.who, action.other))
  if (action.do === 'heal') sim.cut.delete(linkOf(action.who, action.other))
  applyResult(sim, checkConnectivity(sim.members, networkOf(sim)))
}

const begin = (size: number): Simulation => {
  const voters = NAMES.slice(0, size)
  const sim: Simulation = {
    members: sortedFrom(voters.map((name) => [name, newMember(name, { voters, learners: [] }, 20)] as const)),
    agenda: emptyAgenda(),
    now: 0,
    down: new Set(),
    cut: new Set(),
    lives: Object.fromEntries(voters.map((name) => [name, 1])),
    loses: false,
    leaders: new Map(),
    applied: new Map(),
    proposals: 0,
  }
  applyResult(sim, checkConnectivity(sim.members, networkOf(sim)))
  return sim
}

const actions = (size: number): fc.Arbitrary<Action> => {
  const member = fc.constantFrom(LEADER, ...NAMES.slice(0, size))
  return fc.oneof(
    { weight: 6, arbitrary: fc.record({ do: fc.constant('propose' as const), who: member }) },
    {
      weight: 2,
      arbitrary: fc.record({
        do: fc.constantFrom('crash' as const, 'transfer' as const, 'change' as const),
        who: member,
      }),
    },
    { weight: 4, arbitrary: fc.record({ do: fc.constantFrom('start' as const, 'restart' as const), who: member }) },
    {
      weight: 4,
      arbitrary: fc.record({ do: fc.constantFrom('cut' as const, 'heal' as const), who: member, other: member }),
    },
    {
      weight: 8,
      arbitrary: fc.record({
        do: fc.constant('wait' as const),
        millis: fc.oneof(fc.nat(10), fc.integer({ min: 1000, max: 4000 })),
      }),
    },
  )
}

function simulate(size: number, plan: readonly Action[], onRestart: RestartHook = (member) => member): Simulation {
  const sim = begin(size)
  sim.loses = true
  for (const action of plan) {
    perform(sim, action, onRestart)
    checkLogs(sim)
  }
  return sim
}

const plans = (size: number) => fc.array(actions(size), { minLength: 10, maxLength: 60, size: 'max' })

test.each([3, 4, 5])('%i members keep the five safety properties and converge after faults end', (size) => {
  let elections = 0
  let committed = 0
  fc.assert(
    fc.property(plans(size), (plan) => {
      const sim = simulate(size, plan)
      elections += sim.leaders.size
      committed += sim.applied.size
      sim.loses = false
      sim.cut.clear()
      for (const name of sortedKeys(sim.members)) perform(sim, { do: 'start', who: name }, (member) => member)
      wait(sim, 30_000)
      const leader = sortedValues(sim.members).find(({ role }) => role === 'leader')
      expect(leader, 'a leader exists').toBeDefined()
      for (const name of allMembersOf(leader!.membership))
        expect(getSorted(sim.members, name)!.committed).toBe(lastIndex(leader!.log))
      const ticking = upcoming(sim.agenda).filter(([, { to }]) => allMembersOf(leader!.membership).includes(to))
      expect(ticking, 'no timers remain').toEqual([])
    }),
    { numRuns: 40, seed: 1 },
  )
  expect(elections).toBeGreaterThan(40)
  expect(committed).toBeGreaterThan(100)
})

const FAULTY_MEMBERS: readonly (readonly [string, RestartHook])[] = [
  ['takes itself for a majority', (member) => ({ ...member, membership: { voters: [member.name], learners: [] } })],
  ['loses its log', (member) => ({ ...member, log: newMember('', member.membership).log, committed: 0 })],
]

test.each(FAULTY_MEMBERS)('a member that %s on restart is detected', (_what, onRestart) => {
  const found = fc.check(
    fc.property(plans(3), (plan) => void simulate(3, plan, onRestart)),
    { numRuns: 1000, seed: 1 },
  )
  expect(found.failed).toBe(true)
})
