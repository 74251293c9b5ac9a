import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { cluster } from '../../../../index.ts'
import { overloadedNodeCause } from './obstacles.ts'

const LOGS = { name: 'logs', image: 'busybox', command: ['sleep', '3600'] }
const WORKER = { name: 'worker', image: 'busybox', command: ['sh', '-c', 'while true; do :; done'] }

test('an overloaded node is blamed on the container that uses the most CPU, in whichever Pod it is', () => {
  const running = cluster({ nodes: 1 })
  for (const [name, containers] of Object.entries({ api: [LOGS], batch: [LOGS, WORKER] }))
    running.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers } })
  running.advance('20s')
  const workloads = [running.get('pod', 'api'), running.get('pod', 'batch')]
  const crash = { step: { fault: 'NodeCrash', target: 'node-1' }, before: running.world(), isOverload: true }
  expect(overloadedNodeCause({ actions: [crash], workloads })).toMatchObject({
    object: { name: 'batch' },
    field: ['spec', 'containers', 1, 'resources', 'requests', 'cpu'],
  })
})
