import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { alwaysYaml, runTrafficCheck } from '../traffic/fixtures.ts'
import { isRunning, PINNED, valuesOf, ZONE_CRASH } from './fixtures.ts'

test('one zone fails at a time, and an expectation holds if only some zones reach it', () => {
  const web = isRunning('app=web')
  const expected = `[{always: "${isRunning('app')}"}, {when: "!(${web})", then: "${web}"}]`
  const result = runTrafficCheck({ ...ZONE_CRASH, expect: expected }, PINNED)
  expect(result).toMatchObject({ verdicts: ['held', 'held'], text: '' })
  expect(valuesOf(result, 1)).toEqual(['zone a: not reached', 'zone b: held', 'zone c: not reached'])
})

test('steps share their value, and each value starts from the same cluster', () => {
  const steps = `[{forEach: node, run: kubectl label node $node a=b}, {forEach: node, run: 'kubectl get nodes -l a=b | grep $node'}]`
  const result = runTrafficCheck({ steps, expect: alwaysYaml("nodes.labelled('a=b').size() <= 1") })
  expect(valuesOf(result)).toEqual(['node-1: held', 'node-2: held', 'node-3: held'])
})

test('a step that fails for one value is an error', () => {
  const { verdicts, text } = runTrafficCheck({
    steps: '[{forEach: node, run: test $node != node-2}]',
    expect: alwaysYaml('true'),
  })
  expect(verdicts).toEqual(['undecided'])
  expect(text).toMatch(/step 1 failed.*For node-2/s)
})

test.each([
  ['forEach: zone, fault: NodeCrash', 'no node has a zone'],
  ['forEach: zone, fault: PodDeletion', 'hits a Pod'],
  ['forEach: node, fault: NodeCrash, target: $node', 'already makes each node the target'],
  ['forEach: node, run: kubectl cordon $NODE', 'does not use $node'],
  ['forEach: node, wait: ready', 'needs "run" or "fault"'],
])('{%s} is an error', (step, words) => {
  const { verdicts, text } = runTrafficCheck({
    nodes: '[{count: 1}]',
    steps: `[{${step}}]`,
    expect: alwaysYaml('true'),
  })
  expect(verdicts).not.toContain('held')
  expect(text).toContain(words)
})
