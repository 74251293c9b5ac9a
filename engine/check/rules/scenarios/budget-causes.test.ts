import { expect, test } from 'vitest'
import { budget, deployment, factsOf, named, selecting } from '../fixtures.ts'
import { causeOfSymptom, stallOf } from './fixtures.ts'
import '../../../parts/index.ts'

const NODE = { type: 'node', name: 'node-1', nodes: ['node-1'] }

function causeOf({ budgets = [], evicted = 0 }) {
  const stall = stallOf({ objects: [deployment(), ...budgets] })
  const track = { ...stall.track, pods: stall.track.pods.slice(evicted) }
  const found = causeOfSymptom({ ...stall, track }, { type: 'eviction-refused', pod: track.pods[0], domain: NODE })
  return found && factsOf(found, 'type', 'at')
}

test.each([
  [
    'two budgets',
    { budgets: [budget(), named('copy', budget())] },
    { type: 'overlapping-budgets', at: 'spec.selector' },
  ],
  [
    'maxUnavailable 0',
    { budgets: [budget({ maxUnavailable: 0 })] },
    { type: 'strict-budget', at: 'spec.maxUnavailable' },
  ],
  [
    'minAvailable beside a budget of other Pods',
    { budgets: [budget({ minAvailable: 2 }), named('db', budget({ selector: selecting('db') }))] },
    { type: 'strict-budget', at: 'spec.minAvailable' },
  ],
  ['an evicted Pod that is not replaced', { evicted: 1 }, { type: 'replacements-not-ready', at: 'spec.template.spec' }],
  ['no fault of the workload', {}, undefined],
])('the cause of a refused eviction with %s', (_title, input, expected) => {
  expect(causeOf(input)).toEqual(expected)
})
