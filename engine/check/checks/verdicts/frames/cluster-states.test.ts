import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { pod, readyStatus, worldWith } from '../../fixtures.ts'
import { podStates } from './cluster-states.ts'

const withState = (state: object) => ({ containerStatuses: [{ restartCount: 0, state }] })

test.each([
  [{ phase: 'Succeeded' }, {}, 'completed'],
  [{ phase: 'Succeeded' }, { deletionTimestamp: 'now' }, 'terminating'],
  [{ phase: 'Failed' }, { deletionTimestamp: 'now' }, 'failing'],
  [readyStatus('True'), { deletionTimestamp: 'now' }, 'terminating'],
  [readyStatus('True'), {}, 'ready'],
  [withState({ waiting: { reason: 'ContainerCreating' } }), {}, 'not-ready'],
  [withState({ waiting: { reason: 'CrashLoopBackOff' } }), {}, 'failing'],
  [withState({ terminated: { exitCode: 0 } }), {}, 'not-ready'],
  [withState({ terminated: { exitCode: 1 } }), {}, 'failing'],
])('a Pod with the status %j and the metadata %j is shown as %s', (status, metadata, type) => {
  expect(podStates({ world: worldWith(pod('web', {}, status, metadata)) }).get('web').type).toBe(type)
})

test('a Pod outside the default namespace is labelled with its namespace, and counts the restarts of all containers', () => {
  const status = { initContainerStatuses: [{ restartCount: 1 }], containerStatuses: [{ restartCount: 2 }] }
  const states = podStates({ world: worldWith(pod('shop/web', { nodeName: 'a' }, status), pod('kube-system/dns')) })
  expect([...states]).toMatchObject([['shop/web', { restarts: 3, node: 'a' }]])
})
