import { expect, test } from 'vitest'
import type { KubeObject } from '../../api/object.ts'
import { editBetween } from './edits.ts'

const service = (spec: object): KubeObject => ({ kind: 'Service', metadata: { name: 'web' }, spec }) as never

const CLUSTER_IP = { clusterIP: '10.96.0.7', ports: [{ port: 80 }], type: 'ClusterIP' }
const NODE_PORT = { ...CLUSTER_IP, ports: [{ port: 80, nodePort: 30080 }], type: 'NodePort' }
const EXTERNAL_NAME = { ports: [{ port: 80 }], type: 'ExternalName', externalName: 'example.com' }

test.each([
  ['fills in the nodePort', CLUSTER_IP, NODE_PORT],
  ['clears the nodePort', NODE_PORT, CLUSTER_IP],
  ['clears the clusterIP', CLUSTER_IP, EXTERNAL_NAME],
])("the edit is the Service's type, although the API server %s", (_what, before, after) => {
  expect(editBetween(service(before), service(after))).toMatchObject({ name: 'type', value: after.type })
})
