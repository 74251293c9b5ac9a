/** A missing controller gets the same notice from the server, from kubefold's kubectl and from the checker. */
import { describe, expect, test } from 'vitest'
import { answerHttp } from '../../engine/cluster/api-endpoint.ts'
import { cluster } from '../../engine/index.ts'
import { checkDocuments } from '../../tests/helpers/check-fixtures.ts'
import { withMissingControllerWarnings } from './missing-controllers.ts'

interface Manifest {
  readonly apiVersion: string
  readonly kind: string
  readonly spec: object
}

const started = cluster({ nodes: 1 })

const textOf = (manifest: Manifest): string => JSON.stringify({ ...manifest, metadata: { name: 'a' } })

function serverWarnings(manifest: Manifest, accept = 'application/json'): unknown {
  const path = `/apis/${manifest.apiVersion}/${manifest.kind.toLowerCase()}s`
  const headers = { 'content-type': 'application/json', accept }
  const request = { method: 'POST', path, headers, body: textOf(manifest) }
  const user = { name: 'admin', groups: ['system:masters'] }
  const [, response] = answerHttp(started.world(), { type: 'http/arrived', request, user })
  expect(response.code).toBe(201)
  return withMissingControllerWarnings(request, response).headers.Warning
}

const taintRule = (effect: string): Manifest => ({
  apiVersion: 'resource.k8s.io/v1',
  kind: 'DeviceTaintRule',
  spec: { deviceSelector: {}, taint: { key: 'a', effect } },
})

const MIGRATION: Manifest = {
  apiVersion: 'storagemigration.k8s.io/v1',
  kind: 'StorageVersionMigration',
  spec: { resource: { group: '', resource: 'secrets' } },
}

const SLICE: Manifest = {
  apiVersion: 'resource.k8s.io/v1',
  kind: 'ResourceSlice',
  spec: {
    driver: 'example.com',
    allNodes: true,
    pool: { name: 'a', generation: 1, resourceSliceCount: 1 },
    devices: [{ name: 'a', taints: [{ key: 'a', effect: 'NoExecute' }] }],
  },
}

describe.each([
  ['no object is rewritten', MIGRATION],
  ['the Pods that use it are not evicted', taintRule('NoExecute')],
  ['the status does not count the Pods', taintRule('None')],
  ['are not evicted', SLICE],
])('the notice "%s"', (effect, manifest) => {
  test.each(['application/json', 'application/vnd.kubernetes.protobuf'])('reaches a client of %s', (accept) => {
    expect(serverWarnings(manifest, accept)).toEqual([expect.stringContaining(effect)])
  })

  test('reaches the shell', () => {
    expect(started.fork().run(`echo '${textOf(manifest)}' | kubectl apply -f -`).err).toContain(effect)
  })

  test('is an assumption of the checker, and no finding', () => {
    const { assumptions, findings } = checkDocuments([textOf(manifest)])
    expect(assumptions).toContainEqual(expect.objectContaining({ message: expect.stringContaining(effect) }))
    expect(findings).toEqual([])
  })
})

test('a NoSchedule rule is modelled, so it gets no warning', () => {
  expect(serverWarnings(taintRule('NoSchedule'))).toBeUndefined()
})
