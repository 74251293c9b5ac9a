import '../../../parts/index.ts'
import { expect, test } from 'vitest'
import { runBriefly, workload } from '../exhaustive-fixtures.ts'
import { checkWith } from '../fixtures.ts'

const MAPS = ['a', 'b'].map((name) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, labels: { team: 'shop', on: '0' } },
}))
const set = (name, value) => ({ run: `kubectl label configmap ${name} on=${value} --overwrite` })
const ON = "object.metadata.labels.on == '1'"
const OVERLAPPING = [set('a', 1), set('b', 1), set('a', 0), set('b', 0)]
const IN_TURN = [set('a', 1), set('a', 0), set('b', 1), set('b', 0)]
const LIMITED = { when: ON, ...Object.fromEntries([['then', `!(${ON})`]]) }

test.each([
  [{ ...LIMITED, within: '25s' }, OVERLAPPING, 'held'],
  [{ ...LIMITED, within: '15s' }, OVERLAPPING, 'broken'],
  [{ ...LIMITED, within: '15s' }, [], 'not reached'],
  [{ eventually: ON, after: 'deployed' }, IN_TURN, 'held'],
  [{ eventually: ON, after: 'deployed' }, [set('a', 1)], 'broken'],
  [{ stable: ON, after: 'deployed' }, IN_TURN, 'broken'],
  [{ sometimes: ON }, IN_TURN, 'held'],
  [{ sometimes: ON }, [set('a', 1)], 'not reached'],
  [{ steady: 'int(object.metadata.labels.on)', maxReversals: 1 }, IN_TURN, 'held'],
  [{ steady: 'int(object.metadata.labels.on)' }, IN_TURN, 'broken'],
  [{ never: ON }, [], 'held'],
  [{ never: ON }, [set('b', 1)], 'broken'],
  [{ never: ON, forEach: 'secrets' }, [], 'not reached'],
  [{ always: 'true', forEach: 'zone' }, [], 'not reached'],
])('for each item, %j with the steps %j is %s', (expectation, steps, verdict) => {
  const { expectations } = runBriefly(
    { steps, expect: [{ forEach: "configmaps.labelled('team=shop')", ...expectation }] },
    MAPS,
  )
  expect(expectations[0].verdict).toBe(verdict)
})

test.each([
  [2, 'held'],
  [1, 'broken'],
])('a workload selects its own Pods: with %i replicas, the rule is %s', (replicas, verdict) => {
  const rule = { forEach: 'workload', always: 'pods.labelled(object).ready().size() >= 2' }
  expect(
    runBriefly({ expect: [rule] }, [...workload('web'), ...workload('db', { kind: 'StatefulSet', replicas })])
      .expectations[0].verdict,
  ).toBe(verdict)
})

test.each([
  ['forEach: pods.size(), always: "true"', 'expected a list'],
  ['forEach: deployments, always: object.spec.replica > 1', "undefined field 'replica'"],
  ['forEach: workload, never: has(object.spec.template.spec.hostPid)', "undefined field 'hostPid'"],
  ['forEach: pods, always: {kind: Pod}', 'partial object cannot'],
])('%s is invalid', (fields, message) => {
  expect(() => checkWith(`expect: [{${fields}}]`)).toThrow(message)
})
