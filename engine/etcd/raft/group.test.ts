/** One test for each rule of the transport, which sends heartbeats and starts timers only when they can change something. */
import { expect, test } from 'vitest'
import { getSorted, setSorted, sortedFrom, sortedValues } from '../../std/sorted.ts'
import { canServe, checkConnectivity, dispatchToMember, leaderFor, propose, readIndex, stepUntilIdle } from './group.ts'
import { newMember, restarted } from './member.ts'

const MEMBERSHIP = { voters: ['a', 'b', 'c'], learners: [] }

/** A network without these links. `b` alone means that the member is down. */
const without = (...cuts) => ({
  now: 0,
  draw: () => 0.5,
  canReach: (one, other) => ![one, other, one + other, other + one].some((link) => cuts.includes(link)),
})

const HEALTHY = without()
const LEADERLESS = sortedFrom(MEMBERSHIP.voters.map((name) => [name, newMember(name, MEMBERSHIP)]))

const campaignFact = (term) => ({ type: 'message/arrived', from: 'c', message: { type: 'MsgTimeoutNow', term } })
const elect = (members, name, network) =>
  stepUntilIdle(members, name, campaignFact(getSorted(members, name).term), network)
const ledByA = () => elect(LEADERLESS, 'a', HEALTHY)[0]
const write = (members, network, content = {}) => propose(members, getSorted(members, 'a'), content, network)
const edit = (members, name, fields) => setSorted(members, name, { ...getSorted(members, name), ...fields })

/** The timers that a check starts: 100 ms is a heartbeat, and 1500 ms an election timeout. */
const timers = (members, network) => checkConnectivity(members, network)[1].map(({ by, delay }) => `${by} ${delay}`)

const serving = (members, network) => MEMBERSHIP.voters.filter((name) => canServe(members, name, network))
const logged = (effects) => effects.filter(({ before }) => before).map(({ by }) => by)

test('a healthy group has no timers', () => {
  expect(timers(ledByA(), HEALTHY)).toEqual([])
})

test('a follower that loses its leader starts one election timer, and a stopped member none', () => {
  expect(timers(ledByA(), without('ab'))).toEqual(['b 1500'])
  expect(timers(ledByA(), without('a'))).toEqual(['b 1500', 'c 1500'])
  expect(timers(checkConnectivity(ledByA(), without('a'))[0], without('a'))).toEqual([])
})

test('a leader without a quorum starts its election timer', () => {
  expect(timers(ledByA(), without('b'))).toEqual([])
  expect(timers(ledByA(), without('b', 'c'))).toEqual(['a 1500'])
})

test('a follower has no contact with a leader that has restarted, leads another term or has removed it', () => {
  const members = ledByA()
  expect(timers(setSorted(members, 'a', restarted(getSorted(members, 'a'))), HEALTHY)).toContain('b 1500')
  expect(timers(edit(members, 'a', { term: 2 }), HEALTHY)).toContain('b 1500')
  expect(timers(edit(members, 'a', { membership: { voters: ['a', 'c'], learners: [] } }), HEALTHY)).toEqual(['b 1500'])
})

test('restored contact ends the election timeout', () => {
  const [cut] = checkConnectivity(ledByA(), without('ab'))
  expect(checkConnectivity(cut, HEALTHY)[0]).toEqual(ledByA())
})

test('without a leader, only voters that reach a quorum start a timer', () => {
  expect(timers(LEADERLESS, without('ab', 'ac'))).toEqual(['b 1500', 'c 1500'])
  const learner = edit(LEADERLESS, 'a', { membership: { voters: ['b', 'c'], learners: ['a'] } })
  expect(timers(learner, HEALTHY)).toEqual(['b 1500', 'c 1500'])
})

test('a removed member stops campaigning only if it reaches the leader', () => {
  const [members] = write(ledByA(), without('b'), { membership: { voters: ['a', 'c'], learners: [] } })
  const removed = edit(members, 'b', { leader: null })
  expect(timers(removed, HEALTHY)).toEqual([])
  expect(timers(removed, without('ab'))).toEqual(['b 1500'])
  expect(timers(edit(ledByA(), 'b', { leader: null }), HEALTHY)).toContain('b 1500')
})

test.each([{ committed: 0 }, { leader: null }, { term: 0 }])('a follower with %j gets a heartbeat', (fields) => {
  expect(timers(edit(ledByA(), 'b', fields), HEALTHY)).toContain('a 100')
  expect(timers(edit(ledByA(), 'b', fields), without('b'))).toEqual([])
})

test('unacknowledged entries get a heartbeat, one at a time, until the followers have caught up', () => {
  const [members] = write(ledByA(), without('b', 'c'))
  const [scheduled, [heartbeat]] = checkConnectivity(members, HEALTHY)
  expect(heartbeat).toMatchObject({ by: 'a', delay: 100 })
  expect(timers(scheduled, HEALTHY)).toEqual([])
  const [lost] = stepUntilIdle(scheduled, 'a', heartbeat.fact, without('b', 'c'))
  expect(timers(lost, HEALTHY)).toEqual(['a 100'])
  const [delivered] = stepUntilIdle(scheduled, 'a', heartbeat.fact, HEALTHY)
  expect(sortedValues(delivered).map(({ committed }) => committed)).toEqual([2, 2, 2])
})

test('a stopped member handles nothing', () => {
  expect(dispatchToMember(LEADERLESS, 'a', campaignFact(0), without('a'))).toEqual([LEADERLESS, []])
})

test('a proposal is committed only with a quorum', () => {
  expect(write(ledByA(), without('b'))[2]).toBe(true)
  expect(write(ledByA(), without('b', 'c'))[2]).toBe(false)
})

test('a member serves requests only through a reachable leader that has a quorum', () => {
  expect(serving(ledByA(), HEALTHY)).toEqual(['a', 'b', 'c'])
  expect(serving(ledByA(), without('ab'))).toEqual(['a', 'c'])
  expect(serving(ledByA(), without('b', 'c'))).toEqual([])
  expect(serving(LEADERLESS, HEALTHY)).toEqual([])
  expect(leaderFor(edit(ledByA(), 'a', { role: 'follower' }), 'b', HEALTHY)).toBeUndefined()
})

test('a leader serves nothing until it has committed an entry of its term', () => {
  expect(serving(edit(ledByA(), 'a', { committed: 0 }), HEALTHY)).toEqual([])
})

test('a leader serves nothing once it reaches one of its followers in a later term', () => {
  const members = edit(ledByA(), 'b', { term: 2 })
  expect(serving(members, HEALTHY)).toEqual([])
  expect(serving(members, without('ab'))).toEqual(['a', 'c'])
  const stranger = { ...newMember('x', MEMBERSHIP), term: 2 }
  expect(serving(setSorted(ledByA(), 'x', stranger), HEALTHY)).toEqual(['a', 'b', 'c'])
})

test('a linearizable read makes the member catch up, and changes nothing if it need not or cannot', () => {
  const [members] = write(ledByA(), without('b'))
  expect(getSorted(readIndex(members, 'b', HEALTHY)[0], 'b').committed).toBe(2)
  expect(readIndex(members, 'c', HEALTHY)[0]).toBe(members)
  expect(readIndex(members, 'b', without('ab'))[0]).toBe(members)
})

test('etcd logs votes and changes of role, leader or term, but not ordinary writes', () => {
  // The campaign, two votes, two responses, and two followers that learn of the leader.
  expect(logged(elect(LEADERLESS, 'a', HEALTHY)[1])).toEqual(['a', 'b', 'c', 'a', 'a', 'b', 'c'])
  expect(logged(write(ledByA(), HEALTHY)[1])).toEqual([])
  expect(logged(write(edit(ledByA(), 'b', { term: 0 }), HEALTHY)[1])).toEqual(['b'])
  expect(logged(write(edit(ledByA(), 'b', { role: 'pre-candidate' }), HEALTHY)[1])).toEqual(['b'])
})

test('etcd logs the replacement of an uncommitted entry', () => {
  const [isolated] = write(ledByA(), without('ab', 'ac'))
  const [elected] = elect(isolated, 'b', without('a'))
  const members = edit(elected, 'a', { ...restarted(getSorted(elected, 'a')), term: 2, leader: 'b' })
  expect(logged(readIndex(members, 'a', HEALTHY)[1])).toEqual(['a'])
})
