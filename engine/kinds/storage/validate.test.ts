import { expect, test } from 'vitest'
import type { FieldError } from '../../api/field-error.ts'
import type { CSINode, CSIStorageCapacity, VolumeAttachment } from '../../api/types.generated.ts'
import { validateAttachmentUpdate, validateCapacity, validateDriver, validateNodeDriversUpdate } from './validate.ts'
import '../../parts/index.ts'

/** Formats errors without the invalid value. */
const messagesOf = (errors: readonly FieldError[]) =>
  errors.map(({ field, message }) => `${field}: ${message.replace(/^(Invalid value: .*|Too long): /, '')}`)
const metadata = { name: 'one.example.com', uid: '', resourceVersion: '', creationTimestamp: '' }
const apiVersion = 'storage.k8s.io/v1'

test('a token request must expire in between ten minutes and 2^32 seconds', () => {
  const errorsFor = (expirationSeconds: number) =>
    messagesOf(
      validateDriver({
        apiVersion,
        kind: 'CSIDriver',
        metadata,
        spec: { tokenRequests: [{ audience: '', expirationSeconds }] },
      }),
    )
  expect(errorsFor(600)).toEqual([])
  expect(errorsFor(599)).toEqual([
    'spec.tokenRequests[0].expirationSeconds: may not specify a duration less than 10 minutes',
  ])
  expect(errorsFor(2 ** 32 + 1)).toEqual([
    'spec.tokenRequests[0].expirationSeconds: may not specify a duration larger than 2^32 seconds',
  ])
})

test('only allocatable is mutable in a CSINode driver', () => {
  const node = (nodeID: string, count: number): CSINode => ({
    apiVersion,
    kind: 'CSINode',
    metadata,
    spec: { drivers: [{ name: 'd.example.com', nodeID, allocatable: { count } }] },
  })
  expect(validateNodeDriversUpdate(node('n', 6), node('n', 5))).toEqual([])
  expect(messagesOf(validateNodeDriversUpdate(node('m', 5), node('n', 5)))).toEqual([
    'spec.drivers: field is immutable',
  ])
  expect(messagesOf(validateNodeDriversUpdate(node('n'.repeat(257), 5), node('n', 5)))).toContain(
    'spec.drivers[0].nodeID: must be 256 characters or less',
  )
})

test('an attach error has a bounded message and error code', () => {
  const failed = (message: string, errorCode: number): VolumeAttachment => ({
    apiVersion,
    kind: 'VolumeAttachment',
    metadata,
    spec: { attacher: '', nodeName: '', source: {} },
    status: { attached: false, attachError: { message, errorCode } },
  })
  const old = failed('', 0)
  expect(validateAttachmentUpdate(failed('no such disk', 5), old, 'status')).toEqual([])
  expect(messagesOf(validateAttachmentUpdate(failed('x'.repeat(1025), -1), old, 'status'))).toEqual([
    'status.attachError.message: may not be more than 1024 bytes',
    'status.attachError.errorCode: must be between 0 and 2147483647, inclusive',
  ])
})

test('capacity must not be negative, and maximumVolumeSize is not validated', () => {
  const storageCapacity: CSIStorageCapacity = {
    apiVersion,
    kind: 'CSIStorageCapacity',
    metadata,
    storageClassName: 'fast',
    capacity: '-1',
    maximumVolumeSize: '-1',
  }
  expect(messagesOf(validateCapacity(storageCapacity))).toEqual(['capacity: must be greater than or equal to 0'])
})
