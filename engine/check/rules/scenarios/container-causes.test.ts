import { expect, test } from 'vitest'
import { container, deployment, factsOf, serving } from '../fixtures.ts'
import { causeOfSymptom, stallOf } from './fixtures.ts'
import '../../../parts/index.ts'

function shutdownOf(shape) {
  const stall = stallOf({ objects: [deployment(shape)] })
  return factsOf(causeOfSymptom(stall, { type: 'stopped', port: 80 }), 'preStop', 'at', 'isSigtermKnown')
}

test.each([
  [
    'no grace period',
    { podSpec: { terminationGracePeriodSeconds: 0 } },
    { preStop: 'no-time', at: 'spec.template.spec.terminationGracePeriodSeconds' },
  ],
  [
    'no hook in the container that has the port',
    { podSpec: { containers: [container({ name: 'proxy', ...serving(90) }), container(serving(80))] } },
    { preStop: 'none', at: 'spec.template.spec.containers.1.lifecycle' },
  ],
  [
    'a short sleep',
    { main: { lifecycle: { preStop: { sleep: { seconds: 1 } } } } },
    { preStop: 'sleep', at: 'spec.template.spec.containers.0.lifecycle.preStop' },
  ],
  [
    'a command as its hook',
    { main: { lifecycle: { preStop: { exec: { command: ['drain'] } } } } },
    { preStop: 'runs-in-image', at: 'spec.template.spec.containers.0.lifecycle.preStop' },
  ],
])('a Pod stops listening too early with %s', (_title, input, expected) => {
  expect(shutdownOf(input)).toEqual(expected)
})
