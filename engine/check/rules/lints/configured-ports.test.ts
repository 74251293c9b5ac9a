import { expect, test } from 'vitest'
import { configMap, deployment, service } from '../fixtures.ts'
import { findLints } from '../run-lints.ts'
import { lint, lintInputOf } from './fixtures.ts'
import '../../../parts/index.ts'

const variables = (values) => ({ env: Object.entries(values).map(([name, value]) => ({ name, value })) })
const LOADING = { envFrom: [{ configMapRef: { name: 'settings' } }] }
const linted = (main, ...others) =>
  lint('configured-port-mismatch', [deployment({ main }), service(), configMap({ PORT: '3000' }), ...others])

test.each([
  ['variable PORT', variables({ PORT: '3000' })],
  ['variable PORT', LOADING],
  ['variable ASPNETCORE_URLS', variables({ ASPNETCORE_URLS: 'http://+:3000' })],
  ['argument --port', { args: ['--port', '3000'] }],
  ['argument --port', { args: ['--host=0.0.0.0', '--port=3000'] }],
  ['argument --server.port', { args: ['--server.port=3000'] }],
])('configured-port-mismatch reports the %s', (subject, main) => {
  expect(linted(main)).toEqual([
    `${subject} of container "main" sets the port 3000, but Service "web" forwards to port 80`,
  ])
})

test.each([
  ['the same port', variables({ PORT: '80' })],
  ['the port of another server', variables({ DB_PORT: '5432' })],
  ['the port of the host that it calls', { args: ['--host', 'db', '--port', '5432'] }],
  [
    'a container that declares both ports',
    { ...variables({ PORT: '3000' }), ports: [{ containerPort: 3000 }, { containerPort: 80 }] },
  ],
  ['a second setting with the target port', variables({ PORT: '3000', PROXY_LISTEN: ':80' })],
  ['a ConfigMap that another workload loads too', LOADING, deployment({ name: 'api', main: LOADING })],
])('configured-port-mismatch accepts %s', (_title, main, ...others) => {
  expect(linted(main, ...others)).toEqual([])
})

test('configured-port-mismatch finds a changed workload if only the applied manifests are known, as in a Check', () => {
  const input = lintInputOf([deployment({ main: variables({ PORT: '3000' }) }), service()])
  const applied = input.applied.map((one) => ({ ...one, manifest: { ...one.manifest }, original: one.manifest }))
  const findings = findLints({ ...input, manifests: undefined, applied }, [])
  expect(findings.map(({ rule }) => rule)).toContain('configured-port-mismatch')
})
