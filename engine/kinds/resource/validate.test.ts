import { expect, test } from 'vitest'
import type { DeviceClaim, ResourceClaim, ResourceSlice, ResourceSliceSpec } from '../../api/types.generated.ts'
import { validateSlice, validateSliceUpdate } from './resource-slice.ts'
import { validateClaim, validateClaimUpdate } from './validate.ts'
import '../../parts/index.ts'

const claim = (devices: DeviceClaim): ResourceClaim => ({
  apiVersion: 'resource.k8s.io/v1',
  kind: 'ResourceClaim',
  metadata: { name: 'c', uid: '', resourceVersion: '', creationTimestamp: '' },
  spec: { devices },
})

const slice = (spec: Partial<ResourceSliceSpec>): ResourceSlice => ({
  apiVersion: 'resource.k8s.io/v1',
  kind: 'ResourceSlice',
  metadata: { name: 's', uid: '', resourceVersion: '', creationTimestamp: '' },
  spec: { driver: 'gpu.example.com', pool: { name: 'p', generation: 1, resourceSliceCount: 1 }, ...spec },
})

const fields = (errors: readonly { readonly field: string }[]): readonly string[] => errors.map(({ field }) => field)

const gpuRequest = { name: 'gpu', exactly: { deviceClassName: 'big', allocationMode: 'ExactCount', count: 1 } } as const

test.each<[string, DeviceClaim, readonly string[]]>([
  ['a request needs exactly or firstAvailable', { requests: [{ name: 'gpu' }] }, ['spec.devices.requests[0]']],
  ['no two requests share a name', { requests: [gpuRequest, gpuRequest] }, ['spec.devices.requests[1]']],
  [
    'constraints must refer to existing requests',
    { requests: [gpuRequest], constraints: [{ requests: ['gpu', 'nic'], matchAttribute: 'a.example.com/numa' }] },
    ['spec.devices.constraints[0].requests[1]'],
  ],
  [
    'an attribute is named with its domain',
    { requests: [gpuRequest], constraints: [{ matchAttribute: 'numa' }] },
    ['spec.devices.constraints[0].matchAttribute'],
  ],
  [
    'opaque parameters must be an object',
    { requests: [gpuRequest], config: [{ opaque: { driver: 'gpu.example.com', parameters: [1] } }] },
    ['spec.devices.config[0].opaque.parameters'],
  ],
])('%s', (_name, devices, expected) => {
  expect(fields(validateClaim(claim(devices)))).toEqual(expected)
})

test('the spec is immutable, and reservations need an allocation', () => {
  const old = claim({ requests: [gpuRequest] })
  expect(fields(validateClaimUpdate(claim({}), old, ''))).toEqual(['spec'])
  const reserved = { ...old, status: { reservedFor: [{ resource: 'pods', name: 'p', uid: 'u' }] } }
  expect(fields(validateClaimUpdate(reserved, old, 'status'))).toEqual(['status.reservedFor'])
})

test.each<[string, Partial<ResourceSliceSpec>, readonly string[]]>([
  ['a node selection is required', {}, ['spec']],
  ['only one node selection is allowed', { nodeName: 'n', allNodes: true }, ['spec']],
  [
    'an attribute has one value',
    { nodeName: 'n', devices: [{ name: 'd', attributes: { model: { string: 'a', int: 1 } } }] },
    ['spec.devices[0].attributes[model]'],
  ],
  [
    'a device can select nodes only with perDeviceNodeSelection',
    { nodeName: 'n', devices: [{ name: 'd', nodeName: 'm' }] },
    ['spec.devices[0]'],
  ],
])('%s', (_name, spec, expected) => {
  expect(fields(validateSlice(slice(spec)))).toEqual(expected)
})

test('driver and nodeName are immutable', () => {
  const old = slice({ nodeName: 'n' })
  const moved = slice({ nodeName: 'm', driver: 'other.example.com' })
  expect(fields(validateSliceUpdate(moved, old))).toEqual(['spec.driver', 'spec.nodeName'])
})
