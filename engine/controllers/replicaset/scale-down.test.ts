import { expect, test } from 'vitest'
import type { Pod } from '../../api/types.generated.ts'
import { drawForSeed } from '../../std/draw.ts'
import { seconds, timestamp } from '../../std/time.ts'
import { getPodsToDelete } from './scale-down.ts'

interface Traits {
  readonly node?: string
  readonly ready?: number
  readonly cost?: string
  readonly created?: number
  readonly restarts?: number
}

const pod = (name: string, { node = 'node-1', ready, cost, created = 0, restarts = 0 }: Traits): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    name,
    uid: name,
    resourceVersion: '1',
    creationTimestamp: timestamp(seconds(created)),
    ...(cost !== undefined && { annotations: { 'controller.kubernetes.io/pod-deletion-cost': cost } }),
  },
  spec: { ...(node && { nodeName: node }), containers: [{ name: 'c' }] },
  status: {
    phase: node ? 'Running' : 'Pending',
    conditions: [
      ready === undefined
        ? { type: 'Ready', status: 'False' }
        : { type: 'Ready', status: 'True', lastTransitionTime: timestamp(seconds(ready)) },
    ],
    containerStatuses: [{ name: 'c', restartCount: restarts }],
  },
})

const NOW = seconds(10_000)

const first = (pods: readonly Pod[], related: readonly Pod[] = []): string | undefined =>
  getPodsToDelete(pods, related, 1, NOW, drawForSeed(1))[0]?.metadata.name

test('unscheduled Pods are deleted first, then unready ones, then ready ones', () => {
  const pods = [pod('ready', { ready: 1 }), pod('unready', {}), pod('unassigned', { node: '' })]
  expect(first(pods)).toBe('unassigned')
  expect(first(pods.slice(0, 2))).toBe('unready')
})

test('a lower deletion cost is deleted first, but readiness takes precedence', () => {
  expect(first([pod('dear', { ready: 1, cost: '5' }), pod('cheap', { ready: 1, cost: '-5' })])).toBe('cheap')
  expect(first([pod('ready', { ready: 1, cost: '-100' }), pod('unready', { cost: '100' })])).toBe('unready')
})

test('Pods on nodes with more related Pods are deleted first', () => {
  const pods = [pod('alone', { node: 'node-2', ready: 9000 }), pod('crowded', { node: 'node-1', ready: 1 })]
  const related = [...pods, pod('neighbour', { node: 'node-1', ready: 1 })]
  expect(first(pods, related)).toBe('crowded')
  expect(first(pods)).toBe('alone')
})

test('ages are compared on a logarithmic scale', () => {
  expect(first([pod('a-old', { ready: 1 }), pod('b-young', { ready: 9_990 })])).toBe('b-young')
  expect(first([pod('b', { ready: 2 }), pod('a', { ready: 1 })])).toBe('a')
})

test('among Pods of equal age, the one with more restarts is deleted first', () => {
  expect(first([pod('steady', { ready: 1 }), pod('flapping', { ready: 1, restarts: 3 })])).toBe('flapping')
})
