import { expect, test } from 'vitest'
import { runCommand } from '#engine/check/deploy/apply/start.ts'
import { beginHistory } from '#engine/cluster/history.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { membersOf } from '../../ui/cluster/etcd-members.ts'
import { voteCountsOf } from './election.ts'
import '#engine/parts/index.ts'

test('after the leader fails, the others elect one of them in the next term, and its own vote stays in the old term', () => {
  const start = beginHistory('three-control-planes', 1, presetWorld('three-control-planes', 1)!)
  const old = membersOf(start.world)!.find(({ role }) => role === 'leads')!
  const members = membersOf([`poweroff ${old.name}`, 'sleep 5'].reduce(runCommand, start).world)!
  const leader = members.find(({ role }) => role === 'leads')!
  const voters = members.map(({ name }) => name).filter((name) => name !== old.name)
  expect(voteCountsOf(members)).toEqual([{ term: old.term + 1, candidate: leader.name, voters, quorum: 2 }])
  expect(members.find(({ role }) => role === 'off')).toMatchObject({ term: old.term, votedFor: old.name })
})
