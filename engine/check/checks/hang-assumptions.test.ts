import { expect, test } from 'vitest'
import { app } from '../../cluster/traffic/graph/fixtures.ts'
import { cluster } from '../../index.ts'
import { hangAssumptions } from './hang-assumptions.ts'

test('only a probe that is assumed to ask the application is listed', () => {
  const probing = (name, ...command) => app(name, { replicas: 2, container: { livenessProbe: { exec: { command } } } })
  const running = cluster({ unknownImages: 'stand-in' })
  running.apply([...probing('asks', '/health.sh'), ...probing('reads', 'cat', '/tmp/ok'), ...app('none')])
  running.advance('30s')
  const assumptions = hangAssumptions(running.world(), { file: 'check.yaml' })
  expect(assumptions.map(({ subject }) => subject)).toEqual(['Deployment default/asks'])
})
