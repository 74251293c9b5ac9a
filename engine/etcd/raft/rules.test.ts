/** One test for each rule of a Raft member. Section numbers are those of "In Search of an Understandable Consensus Algorithm". */
import { describe, expect, test } from 'vitest'
import { getSorted, sortedFrom, sortedKeys, sortedValues } from '../../std/sorted.ts'
import { newMember, restarted } from './member.ts'
import { raft } from './raft.ts'

const THREE = { voters: ['a', 'b', 'c'], learners: [] }
const FIVE = { voters: ['a', 'b', 'c', 'd', 'e'], learners: [] }
const WITH_LEARNER = { voters: ['b', 'c'], learners: ['a'] }

const position = (index, term) => ({ index, term })
const voteRequest = (term, last, more = {}) => ({
  type: 'MsgVote',
  isPreVote: false,
  isTransfer: false,
  term,
  last,
  ...more,
})
const voteResponse = (term, granted, isPreVote = false) => ({ type: 'MsgVoteResp', isPreVote, term, granted })
const append = (term, after, terms = [], committed = 0) => ({
  type: 'MsgApp',
  term,
  after,
  entries: terms.map((term) => ({ term })),
  committed,
})
const appendResponse = (term, accepted, index) => ({ type: 'MsgAppResp', term, accepted, index })
const snapshot = (term, upTo, membership = THREE) => ({ type: 'MsgSnap', term, upTo, membership })
const timeoutNow = (term) => ({ type: 'MsgTimeoutNow', term })

/** Member `a`, whose log has entries of these terms. Each method applies one input, and replaces `effects`. */
function follower(terms = [], fields = {}) {
  const initial = newMember('a', THREE)
  const log = { ...initial.log, entries: sortedFrom(terms.map((term, i) => [i + 1, { term }])) }
  const a = {
    state: { ...initial, term: terms.at(-1) ?? 0, log, ...fields },
    effects: [],
    now: 0,
    step(fact) {
      ;[a.state, a.effects] = raft(a.state, fact, { now: a.now, draw: () => 0.25 })
      return a
    },
    receive: (from, message) => a.step({ type: 'message/arrived', from, message }),
    loseContact: () => a.step({ type: 'contact/lost' }),
    regainContact: () => a.step({ type: 'contact/restored' }),
    timeOut: () => a.step(a.loseContact().effects[0].fact),
    heartbeat: () => a.step({ type: 'heartbeat/due' }),
    propose: (content = {}) => a.step({ type: 'entry/proposed', content }),
    transferTo: (to) => a.step({ type: 'transfer/requested', to }),
    sentTo: (name) => a.effects.filter(({ to }) => to === name).map(({ message }) => message),
    applied: () => a.effects.filter(({ entry }) => entry).map(({ index }) => index),
    terms: () => sortedValues(a.state.log.entries).map(({ term }) => term),
  }
  return a
}

const candidate = (terms = [], fields = {}) => follower(terms, fields).receive('b', timeoutNow(terms.at(-1) ?? 0))

/** The leader of the term after its last entry. */
function leader(terms = [], fields = {}) {
  const a = candidate(terms, fields)
  return a.receive('b', voteResponse(a.state.term, true))
}

describe('terms (5.1)', () => {
  test.each([follower, candidate, leader])('a member adopts a later term, follows, and forgets its vote', (start) => {
    const a = start([1]).receive('b', appendResponse(5, false, 0))
    expect(a.state).toMatchObject({ role: 'follower', term: 5, votedFor: null, leader: null })
  })

  test.each([append(1, position(0, 0), [1]), snapshot(1, position(5, 1))])(
    'a leader of an earlier term is rejected with the current term',
    (message) => {
      const a = follower([2]).receive('b', message)
      expect(a.sentTo('b')).toEqual([appendResponse(2, false, 0)])
      expect(a.state).toEqual(follower([2]).state)
    },
  )

  test('a pre-vote for an earlier term is rejected, and other stale messages are ignored', () => {
    const responses = (message) => follower([2]).receive('b', message).sentTo('b')
    expect(responses(voteRequest(1, position(9, 9), { isPreVote: true }))).toEqual([voteResponse(2, false, true)])
    expect(responses(voteRequest(1, position(9, 9)))).toEqual([])
    expect(responses(voteResponse(1, true, true))).toEqual([])
  })
})

describe('elections (5.2)', () => {
  test('the election timeout is between one and two seconds, by a random draw', () => {
    expect(follower().loseContact().effects).toMatchObject([{ delay: 1250 }])
  })

  test('a follower that times out requests pre-votes for the next term, and keeps its own', () => {
    const a = follower([1], { leader: 'b' }).timeOut()
    expect(a.state).toMatchObject({ role: 'pre-candidate', term: 1, votedFor: null, leader: null })
    expect(a.effects.map(({ to }) => to)).toEqual(['b', 'c'])
    expect(a.sentTo('b')).toEqual([voteRequest(2, position(1, 1), { isPreVote: true })])
  })

  test('contact with the leader cancels the election timeout', () => {
    const a = follower([1], { leader: 'b' })
    const [{ fact }] = a.loseContact().effects
    expect(a.regainContact().step(fact).state).toMatchObject({ role: 'follower', leader: 'b' })
  })

  test('with a quorum of pre-votes, a member increases its term and votes for itself', () => {
    const a = follower([1])
      .timeOut()
      .receive('b', voteResponse(2, true, true))
    expect(a.state).toMatchObject({ role: 'candidate', term: 2, votedFor: 'a' })
    expect(a.sentTo('c')).toEqual([voteRequest(2, position(1, 1))])
  })

  test('a pre-candidate adopts the later term of a rejection', () => {
    const a = follower([1])
      .timeOut()
      .receive('b', voteResponse(4, false, true))
    expect(a.state).toMatchObject({ role: 'follower', term: 4 })
  })

  test('a candidate leads once a majority has voted for it, and counts each voter once', () => {
    const a = candidate([], { membership: FIVE })
    expect(a.receive('b', voteResponse(1, true)).receive('b', voteResponse(1, true)).state.role).toBe('candidate')
    expect(a.receive('c', voteResponse(1, true)).state).toMatchObject({ role: 'leader', leader: 'a' })
  })

  test('a candidate gives up once a majority is out of reach', () => {
    const a = candidate([], { membership: FIVE })
    expect(a.receive('b', voteResponse(1, false)).receive('c', voteResponse(1, false)).state.role).toBe('candidate')
    expect(a.receive('d', voteResponse(1, false)).state).toMatchObject({ role: 'follower', term: 1, votedFor: 'a' })
  })

  test('votes and pre-votes count only in their own phase', () => {
    expect(candidate().receive('b', voteResponse(1, true, true)).state).toEqual(candidate().state)
    expect(follower([1]).timeOut().receive('b', voteResponse(1, true)).state.role).toBe('pre-candidate')
    expect(leader().receive('c', voteResponse(1, true)).state).toEqual(leader().state)
  })

  test('a vote of a later term does not count', () => {
    expect(candidate().receive('b', voteResponse(2, true)).state).toMatchObject({ role: 'follower', term: 2 })
  })

  test('a single voter elects itself and commits', () => {
    const a = follower([], { membership: { voters: ['a'], learners: [] } }).timeOut()
    expect(a.state).toMatchObject({ role: 'leader', term: 1, committed: 1 })
  })

  test.each([append(1, position(0, 0)), snapshot(1, position(1, 1))])(
    'a candidate follows the leader of its term',
    (message) => {
      expect(candidate().receive('b', message).state).toMatchObject({ role: 'follower', leader: 'b', votedFor: 'a' })
    },
  )

  test('a member votes for one candidate in a term, also after a restart', () => {
    const a = follower()
    const votesFor = (name) => a.receive(name, voteRequest(1, position(0, 0))).sentTo(name)[0].granted
    expect([votesFor('b'), votesFor('c'), votesFor('b')]).toEqual([true, false, true])
    a.state = restarted(a.state)
    expect([votesFor('c'), votesFor('b')]).toEqual([false, true])
  })

  test('a member that knows the leader of a term does not vote in it', () => {
    const a = follower([1], { leader: 'b' }).receive('c', voteRequest(1, position(1, 1)))
    expect(a.sentTo('c')).toEqual([voteResponse(1, false)])
    expect(a.state.votedFor).toBeNull()
  })

  test('a pre-vote changes nothing, and is granted after a vote only for a later term', () => {
    const a = follower([1], { votedFor: 'b' })
    const preVote = (term, last) => a.receive('c', voteRequest(term, last, { isPreVote: true })).sentTo('c')
    expect(preVote(2, position(1, 1))).toEqual([voteResponse(2, true, true)])
    expect(preVote(1, position(1, 1))).toEqual([voteResponse(1, false, true)])
    expect(preVote(2, position(0, 0))).toEqual([voteResponse(1, false, true)])
    expect(a.state).toMatchObject({ term: 1, votedFor: 'b' })
  })

  test.each([
    ['a later last term and a shorter log', position(1, 3), true],
    ['an earlier last term and a longer log', position(9, 1), false],
    ['the same last term and a shorter log', position(1, 2), false],
    ['the same log', position(2, 2), true],
    ['the same last term and a longer log', position(3, 2), true],
  ])('a vote needs an up-to-date log (5.4.1): %s', (_log, last, granted) => {
    expect(follower([1, 2]).receive('b', voteRequest(4, last)).sentTo('b')).toEqual([voteResponse(4, granted)])
  })

  test('a member ignores candidates until it has not heard from its leader for an election timeout', () => {
    const request = voteRequest(2, position(1, 1))
    const a = follower([1], { leader: 'b' })
    a.now = 5000
    expect(a.receive('c', request).effects).toEqual([])
    a.loseContact().now += 999
    expect(a.receive('c', request).effects).toEqual([])
    a.now += 1
    expect(a.receive('c', request).sentTo('c')).toEqual([voteResponse(2, true)])
  })

  test('a member follows the leader of a later term at once', () => {
    const a = follower([1], { leader: 'b' }).receive('c', append(2, position(1, 1)))
    expect(a.state).toMatchObject({ leader: 'c', term: 2 })
  })

  test('a leader that has lost its quorum steps down, and does not campaign at once', () => {
    const a = leader().timeOut()
    expect(a.state).toMatchObject({ role: 'follower', leader: null, term: 1 })
    expect(a.effects).toEqual([])
  })

  test('a learner never campaigns', () => {
    expect(follower([], { membership: WITH_LEARNER }).timeOut().state.role).toBe('follower')
    expect(candidate([], { membership: WITH_LEARNER }).state.role).toBe('follower')
  })
})

describe('log replication (5.3)', () => {
  test('a new leader appends an empty entry, and sends it with the position before it', () => {
    const a = leader([1, 1])
    expect(a.terms()).toEqual([1, 1, 2])
    expect(a.effects.map(({ to }) => to)).toEqual(['b', 'c'])
    expect(a.sentTo('c')).toEqual([append(2, position(2, 1), [2])])
  })

  test('a leader sends each entry once, without waiting for responses', () => {
    const a = leader().propose()
    expect(a.sentTo('b')).toEqual([append(1, position(1, 1), [1])])
    expect(a.heartbeat().sentTo('b')).toEqual([append(1, position(2, 1))])
  })

  test('only a leader accepts proposals, transfers and responses, and sends heartbeats', () => {
    for (const a of [
      follower().propose(),
      follower().transferTo('b'),
      follower().receive('b', appendResponse(0, true, 1)),
      follower().heartbeat(),
    ])
      expect([a.state, a.effects]).toEqual([follower().state, []])
  })

  test('a leader commits what a majority stores, applies it in order, and tells every follower', () => {
    const a = leader().propose().propose()
    expect(a.state.committed).toBe(0)
    expect(a.receive('b', appendResponse(1, true, 2)).applied()).toEqual([1, 2])
    expect(a.sentTo('c')).toEqual([append(1, position(3, 1), [], 2)])
    expect(a.receive('c', appendResponse(1, true, 2)).effects).toEqual([])
  })

  test('a leader does not commit an entry of an earlier term by counting replicas (5.4.2)', () => {
    const a = leader([1, 2])
    expect(a.receive('b', appendResponse(3, true, 2)).state.committed).toBe(0)
    expect(a.receive('b', appendResponse(3, true, 3)).applied()).toEqual([1, 2, 3])
  })

  test('a learner receives entries, but does not count towards the majority', () => {
    const a = leader([], { membership: { ...THREE, learners: ['d'] } })
    expect(a.sentTo('d')).toEqual([append(1, position(0, 0), [1])])
    expect(a.receive('d', appendResponse(1, true, 1)).state.committed).toBe(0)
  })

  test('a leader ignores responses from strangers', () => {
    expect(leader().receive('x', appendResponse(1, true, 1)).state).toEqual(leader().state)
  })

  test('after a rejection, a leader resends from the hint, but nothing that was acknowledged', () => {
    const a = leader([1, 1, 1])
    expect(a.receive('b', appendResponse(2, false, 1)).sentTo('b')).toEqual([append(2, position(1, 1), [1, 1, 2])])
    a.receive('b', appendResponse(2, true, 3))
    expect(a.receive('b', appendResponse(2, false, 1)).sentTo('b')).toEqual([append(2, position(3, 1), [2])])
  })

  test('a follower rejects entries whose predecessor it lacks, and hints at where the logs may match', () => {
    const hint = (terms, after) =>
      follower(terms)
        .receive('b', append(5, after, [5]))
        .sentTo('b')
    expect(hint([1], position(4, 2))).toEqual([appendResponse(5, false, 1)])
    expect(hint([1, 1, 1], position(3, 2))).toEqual([appendResponse(5, false, 2)])
    expect(hint([1, 2, 3, 3, 3], position(5, 2))).toEqual([appendResponse(5, false, 2)])
  })

  test('a follower deletes a conflicting entry and all that follow it', () => {
    const a = follower([1, 1, 2, 2]).receive('b', append(3, position(1, 1), [1, 3]))
    expect(a.terms()).toEqual([1, 1, 3])
    expect(a.sentTo('b')).toEqual([appendResponse(3, true, 3)])
  })

  test('a repeated message deletes nothing', () => {
    expect(
      follower([1, 1, 1])
        .receive('b', append(1, position(0, 0), [1]))
        .terms(),
    ).toEqual([1, 1, 1])
  })

  test('a follower commits only as far as its log is known to match', () => {
    expect(
      follower([1, 1, 1])
        .receive('b', append(2, position(1, 1), [1], 9))
        .applied(),
    ).toEqual([1, 2])
  })

  test('a follower answers entries before its commit index with that index', () => {
    const a = follower([1, 1, 1], { committed: 3 }).receive('b', append(1, position(1, 1)))
    expect(a.sentTo('b')).toEqual([appendResponse(1, true, 3)])
  })
})

describe('membership changes and leadership transfer', () => {
  const FOUR = { ...THREE, learners: ['d'] }

  test('only one membership change may be pending, while other entries go on', () => {
    const a = leader().propose({ membership: FOUR })
    expect(a.propose({ membership: FIVE }).terms()).toHaveLength(2)
    expect(a.propose().terms()).toHaveLength(3)
    a.receive('b', appendResponse(1, true, 2))
    expect(a.propose({ membership: FIVE }).terms()).toHaveLength(4)
  })

  test('a change takes effect when it is committed, and the leader then probes the new member', () => {
    const a = leader().propose({ membership: FOUR })
    expect(a.state.membership).toEqual(THREE)
    expect(a.receive('b', appendResponse(1, true, 2)).state).toMatchObject({ membership: FOUR, role: 'leader' })
    expect(a.sentTo('d')).toEqual([append(1, position(2, 1), [], 2)])
    expect(getSorted(a.state.progress, 'b').match).toBe(2)
  })

  test('a leader that is no longer a voter steps down', () => {
    const a = leader()
      .propose({ membership: WITH_LEARNER })
      .receive('b', appendResponse(1, true, 2))
    expect(a.state.role).toBe('follower')
  })

  test('a follower that applies a change keeps its leader, and tracks no other member', () => {
    const message = { ...append(1, position(0, 0), [], 1), entries: [{ term: 1, membership: WITH_LEARNER }] }
    const { state } = follower().receive('b', message)
    expect([state.membership, state.leader, state.progress.size]).toEqual([WITH_LEARNER, 'b', 0])
  })

  test('a leader tells the transferee to campaign once, when it has caught up', () => {
    const a = leader()
    expect(a.transferTo('b').effects).toEqual([])
    expect(a.receive('b', appendResponse(1, true, 1)).sentTo('b')).toContainEqual(timeoutNow(1))
    expect(a.receive('b', appendResponse(1, true, 1)).effects).toEqual([])
    expect(a.transferTo('b').sentTo('b')).toEqual([timeoutNow(1)])
  })

  test('a transfer to a stranger is ignored', () => {
    expect(leader().transferTo('x').state).toEqual(leader().state)
  })

  test('the transferee skips the pre-vote, and gets votes from members that still hear the leader', () => {
    const [request] = candidate([1]).sentTo('c')
    expect(request).toEqual(voteRequest(2, position(1, 1), { isTransfer: true }))
    expect(follower([1], { leader: 'b' }).receive('c', request).sentTo('c')).toEqual([voteResponse(2, true)])
  })
})

describe('log compaction (7)', () => {
  const indexesAfterCommit = (length, committed) => {
    const a = follower(Array(length).fill(1), { snapshotCount: 4 })
    return sortedKeys(a.receive('b', append(1, position(length, 1), [], committed)).state.log.entries)
  }

  test('a log of one and a half snapshot counts is compacted, except for half a count of committed entries', () => {
    expect(indexesAfterCommit(5, 5)).toEqual([1, 2, 3, 4, 5])
    expect(indexesAfterCommit(6, 6)).toEqual([5, 6])
    expect(indexesAfterCommit(6, 1)).toEqual([1, 2, 3, 4, 5, 6])
  })

  test('a leader sends a snapshot to a follower that needs compacted entries', () => {
    const a = leader([1, 1, 1, 1, 1], { snapshotCount: 4 })
      .receive('b', appendResponse(2, true, 6))
      .propose()
    expect(a.receive('c', appendResponse(2, false, 1)).sentTo('c')).toEqual([snapshot(2, position(6, 2))])
    expect(a.receive('c', appendResponse(2, true, 6)).sentTo('c')).toEqual([append(2, position(6, 2), [2], 6)])
  })

  test('a snapshot replaces a conflicting log, the commit index and the membership', () => {
    const a = follower([1, 1, 1]).receive('b', snapshot(2, position(2, 2), FIVE))
    expect(a.state).toMatchObject({ committed: 2, membership: FIVE, log: { snapshot: position(2, 2) } })
    expect(a.terms()).toEqual([])
    expect(a.effects).toMatchObject([{ index: 2 }, { message: appendResponse(2, true, 2) }])
  })

  test('the entries after a matching snapshot are kept', () => {
    expect(
      follower([1, 1, 2])
        .receive('b', snapshot(2, position(2, 1)))
        .terms(),
    ).toEqual([2])
  })

  test('a snapshot of committed entries is only acknowledged', () => {
    const a = follower([1, 1], { committed: 2 }).receive('b', snapshot(1, position(2, 1)))
    expect(a.terms()).toEqual([1, 1])
    expect(a.effects).toMatchObject([{ message: appendResponse(1, true, 2) }])
  })
})
