import { expect, test } from 'vitest'
import type { Pod } from '../../api/types.generated.ts'
import type { NodeInfo } from '../cache/node-info.ts'
import { buildExtendedClaim } from './extended-resources.ts'

const GPU = 'example.com/gpu'

const containerWithGpus = (name: string, count: number, more = {}) => {
  const limits = { [GPU]: String(count) }
  return { name, resources: { requests: { ...limits, cpu: '10m' }, limits }, ...more }
}

const pod: Pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'p', namespace: 'default', uid: '1', resourceVersion: '1', creationTimestamp: '' },
  spec: {
    initContainers: [
      containerWithGpus('i', 2),
      containerWithGpus('j', 4),
      containerWithGpus('s', 1, { restartPolicy: 'Always' }),
      containerWithGpus('k', 1),
    ],
    containers: [containerWithGpus('m', 1), containerWithGpus('n', 2)],
  },
}

const node = (others: object) => ({ allocatable: { others } }) as NodeInfo

/** The expected values were recorded from a real kube-scheduler. */
test('init containers reuse the devices of containers that start later', () => {
  const { claim, mappings } = buildExtendedClaim(pod, new Map([[GPU, 'gpus']]), node({}))!
  const requests = claim.spec.devices!.requests!.map(({ name, exactly }) => [name, exactly!.count])
  expect(requests).toEqual([
    ['container-2-request-1', 1],
    ['container-4-request-1', 1],
    ['container-5-request-1', 2],
  ])
  expect(mappings.map(({ containerName, requestName }) => `${containerName} ${requestName.slice(10, 11)}`)).toEqual([
    's 2',
    'm 4',
    'n 5',
    'i 2',
    'i 4',
    'j 2',
    'j 4',
    'j 5',
    'k 4',
  ])
})

test('a node that has the resource itself needs no driver', () => {
  expect(buildExtendedClaim(pod, new Map([[GPU, 'gpus']]), node({ [GPU]: 8 }))).toBeUndefined()
})
