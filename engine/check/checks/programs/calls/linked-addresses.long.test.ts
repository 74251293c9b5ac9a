import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { app, modelOf, objectOf, textOf } from '../../../app-model/fixtures.ts'
import { predictConnections } from '../../../deploy/calls/attempts.ts'
import { readManifests } from '../../../load/files/read-manifests.ts'
import { indexManifests } from '../../../model/objects/inventory.ts'
import { linkedAddressOf } from './linked-addresses.ts'

const withSecret = (DB_ADDRESS: string, env = {}) => [
  ...app('web', { env, container: { envFrom: [{ secretRef: { name: 'web' } }] } }),
  ...app('db', { kind: 'StatefulSet', port: 5432, spec: { serviceName: 'db' }, service: { clusterIP: 'None' } }),
  objectOf('v1', 'Secret', 'web', { stringData: { DB_ADDRESS } }),
]

function addressIn(objects) {
  const index = indexManifests(readManifests(textOf(objects), 'app.yaml').manifests)
  const address = linkedAddressOf(predictConnections(index.workloads[0], [index])[0], index)
  return address && `${address.host}:${address.port}`
}

test.each([
  ['postgres://shop:hidden@db/hidden', 'db:5432'],
  ['db.default.svc.cluster.local', 'db:5432'],
  ['db-0.db.default.svc:5432', 'db-0.db:5432'],
  ['db-7.db:5432', undefined],
  ['db:5433', undefined],
  ['hidden.example.com:5432', undefined],
])('%s in a Secret is the address %s', (text, expected) => expect(addressIn(withSecret(text))).toBe(expected))

test('any other address stays as it is written', () => {
  expect(addressIn(withSecret('', { DB_ADDRESS: 'db.default:5433' }))).toBe('db.default:5433')
  expect(addressIn(withSecret('', { DB_ADDRESS: 'db.example.com' }))).toBeUndefined()
})

test('a database whose address is in a Secret is called, and the model does not point into the Secret', () => {
  const model = modelOf(withSecret('postgres://hidden:hidden@db.default.svc:5432/hidden?key=hidden'))
  expect(model.calls).toMatchObject([{ url: 'db:5432', to: 'StatefulSet default/db', place: { line: 1 } }])
  expect(model.notes).toEqual([])
  expect(JSON.stringify(model)).not.toContain('hidden')
})

test.each(['postgres', 'postgres:5432', 'postgres.default.svc'])(
  'the password %s is not taken for the address of a Service',
  (password) => {
    const stringData = { POSTGRES_PASSWORD: password, DB_PASS: password, DB_HOST_PASSWORD: password, API_KEY: password }
    const { calls } = modelOf([
      ...app('web', { container: { envFrom: [{ secretRef: { name: 'web' } }] } }),
      ...app('postgres', { port: 5432 }),
      objectOf('v1', 'Secret', 'web', { stringData }),
    ])
    expect(calls).toEqual([])
  },
)

test.each([
  [{ DB_HOST: 'db', DB_URL: 'postgres://$(DB_HOST):5432/shop' }, ['db:5432']],
  [{ DB_URL: 'postgres://$(DB_HOST):5432/shop', DB_HOST: 'db' }, []],
  [{ DB_HOST: 'db:5432', TEMPLATE: 'postgres://$$(DB_HOST)/shop' }, ['db:5432']],
])('the variables %j make the calls %j, because the kubelet expands only earlier ones', (env, urls) => {
  const { calls } = modelOf([...app('web', { env }), ...app('db', { port: 5432 })])
  expect(calls.map(({ url }) => url)).toEqual(urls)
})
