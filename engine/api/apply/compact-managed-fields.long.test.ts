import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { KubeObject } from '../object.ts'
import { zeroValueOf } from '../zero-value.ts'
import {
  compactAfterCreatorUpdate,
  compactAfterStatusUpdate,
  compactCreatorEntries,
  expandManagedFields,
} from './compact-managed-fields.ts'
import { type Entries, managedAfterUpdate } from './managed-fields.ts'
import { ownedShape } from './shape.ts'

const shape = ownedShape('core.v1.Pod')

/** Random status changes. A condition's content depends on the step that last changed it. */
const changes = fc.record(
  {
    phase: fc.constantFrom('Pending', 'Running', 'Failed'),
    message: fc.constantFrom('a', 'b'),
    conditions: fc.subarray(['Ready', 'Initialized', 'PodScheduled']),
    podIPs: fc.constantFrom([{ ip: '10.0.0.1' }], [{ ip: '10.0.0.2' }]),
    note: fc.constantFrom('1', '2'),
    resources: fc.record({ requests: fc.dictionary(fc.constantFrom('cpu', 'memory'), fc.constant('1')) }),
  },
  { requiredKeys: [] },
)

type Changes = typeof changes extends fc.Arbitrary<infer Value> ? Value : never
type Condition = { readonly type: string; readonly lastTransitionTime: string; readonly reason?: string }

function changed(
  { conditions: old = [], ...before }: Changed,
  { conditions = [], ...now }: Changes,
  at: number,
): Changed {
  const kept = old.filter(({ type }) => !conditions.includes(type))
  const updated = conditions.map((type) => ({
    type,
    lastTransitionTime: String(at),
    ...(at % 2 > 0 && { reason: 'Odd' }),
  }))
  return { ...before, ...now, conditions: [...kept, ...updated] }
}

type Changed = Omit<Changes, 'conditions'> & { readonly conditions?: readonly Condition[] }

const BOUND: Changed = { phase: 'Pending', conditions: [{ type: 'PodScheduled', lastTransitionTime: '0' }] }

const creator: Entries = [
  { manager: 'creator', operation: 'Update', apiVersion: 'v1', time: '0', fieldsV1: { 'f:spec': { 'f:a': {} } } },
]

/** A status writer may also set an annotation. */
const podWith = ({ note, ...status }: Changed): KubeObject =>
  JSON.parse(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', annotations: { note } }, status }))

const kubelet = { manager: 'kubelet', operation: 'Update', apiVersion: 'v1', subresource: 'status' } as const

test('compact entries expand to the full managedFields', () => {
  let compactCount = 0
  fc.assert(
    fc.property(fc.array(changes, { minLength: 1, maxLength: 6 }), (all) => {
      const statuses = [BOUND]
      for (const [index, one] of all.entries()) statuses.push(changed(statuses.at(-1)!, one, index + 1))
      const pods = statuses.map(podWith)
      let expanded = creator
      let compact = creator
      for (const [index, updated] of pods.slice(1).entries()) {
        const versions = { old: pods[index]!, updated, shape }
        const time = String(Math.ceil(index / 2))
        expanded = managedAfterUpdate(expanded, versions, kubelet, time, undefined)
        compact =
          compactAfterStatusUpdate(compact, versions, kubelet, time) ??
          managedAfterUpdate(expandManagedFields(compact, versions.old, shape), versions, kubelet, time, undefined)
        expect(expandManagedFields(compact, updated, shape)).toEqual(expanded)
        compactCount += compact.filter(({ since }) => since).length
      }
    }),
    { numRuns: 500 },
  )
  expect(compactCount).toBeGreaterThan(500)
})

const SLICE = 'discovery.v1.EndpointSlice'

const slices = fc.record(
  {
    annotations: fc.dictionary(fc.constantFrom('a', 'b'), fc.constantFrom('1', '2'), { minKeys: 1 }),
    endpoints: fc.constantFrom(null, [], [{ addresses: ['10.0.0.1'] }], [{ addresses: ['10.0.0.2'] }]),
    ports: fc.constantFrom([{ port: 80 }], [{ port: 81 }]),
  },
  { requiredKeys: ['endpoints'] },
)

test('the sole manager of an object owns all its fields', () => {
  const controller = { manager: 'controller', operation: 'Update', apiVersion: 'discovery.k8s.io/v1' } as const
  const sliceShape = ownedShape(SLICE)
  const empty = zeroValueOf(SLICE)
  let compactCount = 0
  fc.assert(
    fc.property(fc.array(slices, { minLength: 1, maxLength: 6 }), (all) => {
      let old: KubeObject | undefined
      let expanded: Entries = []
      let compact: Entries = []
      for (const [index, { annotations, ...fields }] of all.entries()) {
        const identity = { name: 'a', uid: '', resourceVersion: '', creationTimestamp: '' }
        const metadata = { ...identity, labels: { of: 'web' }, ...(annotations && { annotations }) }
        const updated = {
          apiVersion: 'discovery.k8s.io/v1',
          kind: 'EndpointSlice',
          metadata,
          addressType: 'IPv4',
          ...fields,
        }
        const time = String(Math.ceil(index / 2))
        expanded = managedAfterUpdate(
          expanded,
          { old: old ?? empty, updated, shape: sliceShape },
          controller,
          time,
          undefined,
        )
        const versions = old && { old, updated, shape: sliceShape }
        compact = versions
          ? (compactAfterCreatorUpdate(compact, versions, controller, time) ??
            managedAfterUpdate(
              expandManagedFields(compact, versions.old, sliceShape),
              versions,
              controller,
              time,
              undefined,
            ))
          : compactCreatorEntries(empty, controller, time)
        expect(expandManagedFields(compact, updated, sliceShape)).toEqual(expanded)
        compactCount += compact.filter(({ since }) => since).length
        old = updated
      }
    }),
    { numRuns: 500 },
  )
  expect(compactCount).toBeGreaterThan(500)
})
