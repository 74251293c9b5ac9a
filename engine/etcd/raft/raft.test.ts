/**
 * Checks Raft's five safety properties under partitions, crashes, message loss, delays and membership changes. Two
 * faulty members show that violations are detected.
 */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Agenda, emptyAgenda, nextDue, schedule, takeNext, upcoming } from '../../std/agenda.ts'
import { drawing } from '../../std/draw.ts'
import { getSorted, setSorted, sortedFrom, sortedKeys, sortedValues } from '../../std/sorted.ts'
import { happenTo, listen, type Members, type Ordered, type Wires } from './group.ts'
import { type Entry, lastIndex, termAt } from './log.ts'
import { everyoneIn, type Member, newMember, type RaftFact, restarted } from './member.ts'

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

type Deed =
  | { readonly do: 'propose' | 'crash' | 'start' | 'restart' | 'transfer' | 'change'; readonly who: string }
  | { readonly do: 'cut' | 'mend'; readonly who: string; readonly other: string }
  | { readonly do: 'wait'; readonly millis: number }

/** Transforms a member on restart, to inject a bug. */
type Rebirth = (member: Member) => Member

interface Play {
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

const draw = drawing(1)
const linkOf = (one: string, other: string): string => [one, other].sort().join()

const wiresOf = (play: Play): Wires => ({
  now: play.now,
  draw,
  hears: (one, other) => !play.down.has(one) && !play.down.has(other) && !play.cut.has(linkOf(one, other)),
})

function obey(play: Play, orders: readonly Ordered[]): void {
  for (const [i, order] of orders.entries()) {
    if (order.do === 'after') {
      const due = { to: order.by, fact: order.fact, life: play.lives[order.by]! }
      play.agenda = schedule(play.agenda, play.now + order.delay, due)
    } else if (order.do === 'send') {
      const chance = draw('wire', play.now, i, order.by, order.to)
      if (!wiresOf(play).hears(order.by, order.to) || (play.loses && chance < 0.1)) continue
      const delay = 1 + Math.floor(chance * (play.loses && chance > 0.8 ? 2000 : 5))
      const fact: RaftFact = { type: 'message/arrived', from: order.by, message: order.message }
      play.agenda = schedule(play.agenda, play.now + delay, { to: order.to, from: order.by, fact, life: 0 })
    } else if (order.do === 'apply') {
      const known = play.applied.get(order.index)
      const said = JSON.stringify(order.entry)
      expect(said, 'state machine safety').toBe(known ?? said)
      play.applied.set(order.index, said)
    }
  }
}

function check(play: Play, before: Members): void {
  const members = sortedValues(play.members)
  for (const member of members) {
    if (member.role !== 'leader') continue
    expect(play.leaders.get(member.term) ?? member.name, 'election safety').toBe(member.name)
    const earlier = getSorted(before, member.name)!
    if (earlier.role === 'leader' && earlier.term === member.term) {
      const last = lastIndex(earlier.log)
      expect(termAt(member.log, last), 'leader append-only').toBe(termAt(earlier.log, last))
      expect(lastIndex(member.log)).toBeGreaterThanOrEqual(last)
    }
    if (!play.leaders.has(member.term))
      for (const [index, entry] of play.applied)
        if (index > member.log.snapshot.index)
          expect(JSON.stringify(getSorted(member.log.entries, index)), 'leader completeness').toBe(entry)
    play.leaders.set(member.term, member.name)
  }
}

const entriesOf = ({ log }: Member, upTo: number, after: number): string =>
  JSON.stringify(sortedValues(log.entries, after + 1, upTo + 1))

function checkLogs(play: Play): void {
  const members = sortedValues(play.members)
  for (const one of members)
    for (const other of members) {
      let index = Math.min(lastIndex(one.log), lastIndex(other.log))
      const after = Math.max(one.log.snapshot.index, other.log.snapshot.index)
      while (index > after && termAt(one.log, index) !== termAt(other.log, index)) index--
      if (index > after) expect(entriesOf(one, index, after), 'log matching').toBe(entriesOf(other, index, after))
    }
}

function happens(play: Play, [members, orders]: readonly [Members, readonly Ordered[]]): void {
  const before = play.members
  play.members = members
  obey(play, orders)
  check(play, before)
}

function wait(play: Play, millis: number): void {
  const until = play.now + millis
  for (let due = nextDue(play.agenda); due !== undefined && due <= until; due = nextDue(play.agenda)) {
    const { item, rest } = takeNext(play.agenda)!
    play.agenda = rest
    play.now = due
    const isLost =
      item.from === undefined ? item.life !== play.lives[item.to] : !wiresOf(play).hears(item.from, item.to)
    if (!isLost) happens(play, happenTo(play.members, item.to, item.fact, wiresOf(play)))
  }
  play.now = until
}

/** Removes a voter, adds a learner or promotes a learner. */
function changed({ voters, learners }: Member['membership'], who: string): Entry['membership'] {
  if (learners.includes(who)) return { voters: [...voters, who], learners: learners.filter((name) => name !== who) }
  if (!voters.includes(who)) return { voters, learners: [...learners, who] }
  return voters.length > 1 ? { voters: voters.filter((name) => name !== who), learners } : undefined
}

const resolved = (play: Play, deed: Deed): Deed =>
  'who' in deed && deed.who === LEADER
    ? { ...deed, who: sortedValues(play.members).find(({ role }) => role === 'leader')?.name ?? NAMES[0]! }
    : deed

function carryOut(play: Play, wanted: Deed, reborn: Rebirth): void {
  const { members } = play
  const deed = resolved(play, wanted)
  const tell = (fact: RaftFact) => {
    for (const name of sortedKeys(members)) happens(play, happenTo(play.members, name, fact, wiresOf(play)))
  }
  if (deed.do === 'wait') return wait(play, deed.millis)
  if (deed.do === 'propose') return tell({ type: 'entry/proposed', content: { data: play.proposals++ } })
  if (deed.do === 'transfer') return tell({ type: 'transfer/asked', to: deed.who })
  if (deed.do === 'change') {
    const leader = sortedValues(members).find(({ role }) => role === 'leader')
    const membership = leader && changed(leader.membership, deed.who)
    if (membership)
      happens(play, happenTo(members, leader.name, { type: 'entry/proposed', content: { membership } }, wiresOf(play)))
    return
  }
  if (deed.do === 'crash' || deed.do === 'restart') play.down.add(deed.who)
  if (deed.do !== 'crash' && 'who' in deed && play.down.delete(deed.who)) {
    play.lives[deed.who]!++
    play.members = setSorted(members, deed.who, reborn(restarted(getSorted(members, deed.who)!)))
  }
  if (deed.do === 'cut' && deed.who !== deed.other) play.cut.add(linkOf(deed.who, deed.other))
  if (deed.do === 'mend') play.cut.delete(linkOf(deed.who, deed.other))
  happens(play, listen(play.members, wiresOf(play)))
}

const begin = (size: number): Play => {
  const voters = NAMES.slice(0, size)
  const play: Play = {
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
  happens(play, listen(play.members, wiresOf(play)))
  return play
}

const deeds = (size: number): fc.Arbitrary<Deed> => {
  const who = fc.constantFrom(LEADER, ...NAMES.slice(0, size))
  return fc.oneof(
    { weight: 6, arbitrary: fc.record({ do: fc.constant('propose' as const), who }) },
    {
      weight: 2,
      arbitrary: fc.record({ do: fc.constantFrom('crash' as const, 'transfer' as const, 'change' as const), who }),
    },
    { weight: 4, arbitrary: fc.record({ do: fc.constantFrom('start' as const, 'restart' as const), who }) },
    { weight: 4, arbitrary: fc.record({ do: fc.constantFrom('cut' as const, 'mend' as const), who, other: who }) },
    {
      weight: 8,
      arbitrary: fc.record({
        do: fc.constant('wait' as const),
        millis: fc.oneof(fc.nat(10), fc.integer({ min: 1000, max: 4000 })),
      }),
    },
  )
}

function playOut(size: number, plan: readonly Deed[], reborn: Rebirth = (member) => member): Play {
  const play = begin(size)
  play.loses = true
  for (const deed of plan) {
    carryOut(play, deed, reborn)
    checkLogs(play)
  }
  return play
}

const plans = (size: number) => fc.array(deeds(size), { minLength: 10, maxLength: 60, size: 'max' })

test.each([3, 4, 5])('%i members keep the five safety properties and converge after faults end', (size) => {
  let [elections, committed] = [0, 0]
  fc.assert(
    fc.property(plans(size), (plan) => {
      const play = playOut(size, plan)
      elections += play.leaders.size
      committed += play.applied.size
      play.loses = false
      play.cut.clear()
      for (const name of sortedKeys(play.members)) carryOut(play, { do: 'start', who: name }, (member) => member)
      wait(play, 30_000)
      const leader = sortedValues(play.members).find(({ role }) => role === 'leader')
      expect(leader, 'a leader exists').toBeDefined()
      for (const name of everyoneIn(leader!.membership))
        expect(getSorted(play.members, name)!.committed).toBe(lastIndex(leader!.log))
      const ticking = upcoming(play.agenda).filter(([, { to }]) => everyoneIn(leader!.membership).includes(to))
      expect(ticking, 'no timers remain').toEqual([])
    }),
    { numRuns: 40, seed: 1 },
  )
  expect(elections).toBeGreaterThan(40)
  expect(committed).toBeGreaterThan(100)
})

const RULE_BREAKERS: readonly (readonly [string, Rebirth])[] = [
  ['takes itself for a majority', (member) => ({ ...member, membership: { voters: [member.name], learners: [] } })],
  ['loses its log', (member) => ({ ...member, log: newMember('', member.membership).log, committed: 0 })],
]

test.each(RULE_BREAKERS)('a member that %s on restart is detected', (_what, reborn) => {
  const found = fc.check(
    fc.property(plans(3), (plan) => void playOut(3, plan, reborn)),
    { numRuns: 1000, seed: 1 },
  )
  expect(found.failed).toBe(true)
})
