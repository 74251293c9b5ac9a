/** The linearizability check, and shrunk plans that once violated a property of the control plane. */
import '../../parts/index.ts'
import { describe, expect, test } from 'vitest'
import type { ClientOperation, ControlPlaneEvent } from '../../cluster/control-plane/state.ts'
import { presetWorld } from '../../cluster/presets/presets.ts'
import { indexProperties } from '../../search/property.ts'
import { ALL_PROPERTIES } from '../all.ts'
import { runPlan } from '../search.ts'
import { linearizabilityError } from './linearizability.ts'

/** `w1` is an acknowledged write of 1, `t1` one that timed out, `f1` one that failed, and `r1` a read that returned 1. */
const historyOf = (text: string): ClientOperation[] =>
  text.split(' ').map(([kind, value]) => ({
    verb: kind === 'r' ? 'read' : 'write',
    value: Number(value),
    outcome: kind === 't' ? 'timeout' : kind === 'f' ? 'failed' : 'ok',
  }))

describe('linearizability', () => {
  test.each(['r0 w1 r1 w2 r2', 'w1 t2 r1', 'w1 t2 r2', 't1 w2 r2 r1', 't1 t2 r2 r1'])('accepts %s', (text) => {
    expect(linearizabilityError(historyOf(text))).toBeUndefined()
  })
  test.each([
    ['a lost write', 'w1 r0'],
    ['a stale read', 'w1 w2 r1'],
    ['a failed write that took effect', 'f1 r1'],
    ['a read from the future', 'r1 t1'],
    ['a write that timed out and was undone', 'w1 t2 r2 r1'],
    ['a write that timed out and took effect twice', 't1 r1 w2 r1'],
  ])('rejects %s', (_name, text) => {
    expect(linearizabilityError(historyOf(text))).toMatch(/^a read returned/)
  })
})

const MEMBERS = ['control-plane-1', 'control-plane-2', 'control-plane-3']

const client = (operations: number, interval: number, members?: readonly string[]) =>
  ({ type: 'client/called', ...(members && { members }), operations, interval }) as const

function run(seed: number, ...steps: readonly (readonly [after: number, event: ControlPlaneEvent])[]) {
  const plan = steps.map(([after, event]) => ({ after, fact: { type: 'control-plane/event', event } as const }))
  return runPlan(indexProperties(ALL_PROPERTIES), presetWorld('three-control-planes', seed)!, plan)
}

describe('regressions', () => {
  test('a follower catches up after a short partition before it serves a read', () => {
    const follower = { component: 'etcd', machine: 'control-plane-2' } as const
    const { violations, covered } = run(
      0,
      [0, client(24, 150)],
      [0, client(23, 1500, MEMBERS)],
      [58, { type: 'member/isolated', ...follower, duration: 776, client: client(10, 5, MEMBERS) }],
      [3000, client(1, 0)],
    )
    expect(violations).toEqual([])
    expect(covered).toContain('reads and acknowledged writes through etcd are linearizable')
  })

  test('a leader that was replaced during a partition accepts no write afterwards', () => {
    const { violations, covered } = run(
      1,
      [52, { type: 'member/isolated', component: 'etcd', duration: 1162, client: client(4, 5) }],
      [400, { type: 'member/isolated', component: 'kube-controller-manager', duration: 810, client: client(2, 5) }],
      [800, { type: 'member/killed', component: 'etcd', machine: 'control-plane-3' }],
    )
    expect(violations).toEqual([])
    expect(covered).toContain('etcd elects at most one leader in a term')
  })
})
