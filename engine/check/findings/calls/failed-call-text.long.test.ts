/** From manifests to the text of a call that fails. The lints about addresses report it. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { deployment, named, policy, secret, selecting, service, serving, statefulSet } from '../../rules/fixtures.ts'

const table = (name) => ({
  rules: ['unknown-service-address', 'blocked-connection'],
  wording: `wording/${name}.txt`,
  common: { flags: ['--static'] },
})

const errorAt = (line) => `error failed-call at ${line}`
const at = (line) => `warning failed-call at ${line}`

const dbService = (port = {}, spec = {}) =>
  named('db', service({ port: 81, targetPort: 8080, ...port }, { selector: { app: 'db' }, ...spec }))
const DB = deployment({ name: 'db', main: serving(8080) })

const callerWith = (variables, podSpec?) =>
  deployment({ podSpec, main: { env: Object.entries(variables).map(([name, value]) => ({ name, value })) } })
const calling = (url, ...others) => ({ objects: [callerWith({ DB_URL: url }), ...others] })
const callingInSecret = (url, ...others) => ({
  objects: [deployment({ main: { envFrom: [{ secretRef: { name: 'login' } }] } }), secret({ DB_URL: url }), ...others],
})

test('an address is quoted as written, unless it is from a Secret', () => {
  const udp = dbService(
    {},
    {
      ports: [
        { name: 'a', port: 81, targetPort: 8080 },
        { name: 'b', port: 80, protocol: 'UDP' },
      ],
    },
  )
  return expectFindings(table('addresses'), [
    ['the port of the Service', calling('http://db:81', DB, dbService())],
    ['the targetPort', calling('http://db:8080', DB, dbService()), errorAt('value: http://db:8080')],
    ['the default port of a URL, which the Service has for UDP', calling('http://db', DB, udp), at('value: http://db')],
    [
      'the targetPort in a Secret',
      callingInSecret('http://db:8080', DB, dbService()),
      errorAt('DB_URL: http://db:8080'),
    ],
    [
      'a port in a variable of its own',
      { objects: [callerWith({ DB_HOST: 'db', DB_PORT: '82' }), DB, dbService()] },
      errorAt('value: "82"'),
    ],
    [
      'a workload without a Service',
      { objects: [callerWith({ DB_HOST: 'db.default.svc' }), DB] },
      at('value: db.default.svc'),
    ],
    ['the same in a Secret', callingInSecret('http://db.default.svc:81', DB), at('DB_URL: http://db.default.svc:81')],
    [
      'a malformed host',
      calling('http://db.svc.cluster.local:81', DB, dbService()),
      errorAt('value: http://db.svc.cluster.local:81'),
    ],
    ['the second line of a value', calling('level: 1\nurl: http://db:82\n', DB, dbService()), errorAt('value: |')],
  ])
})

test('a name that does not resolve has a fix for its cause', () => {
  const headless = dbService({ port: 8080 }, { clusterIP: 'None' })
  const pods = (serviceName) => statefulSet({ name: 'db', main: serving(8080), replicas: 2, serviceName })
  const resolving = (podSpec) => ({ objects: [callerWith({ DB_URL: 'http://db:81' }, podSpec), DB, dbService()] })
  return expectFindings(table('names'), [
    ['a Pod of a StatefulSet', calling('http://db-1.db:8080', pods('db'), headless)],
    [
      'an ordinal beyond its replicas',
      calling('http://db-2.db:8080', pods('db'), headless),
      at('value: http://db-2.db:8080'),
    ],
    [
      'another Service than its serviceName',
      calling('http://db-1.db:8080', pods('peers'), headless),
      errorAt('value: http://db-1.db:8080'),
    ],
    [
      'a Pod of no StatefulSet',
      calling('http://main.db.default.svc:8080', DB, headless),
      at('value: http://main.db.default.svc:8080'),
    ],
    ['the network of the node', resolving({ hostNetwork: true }), errorAt('value: http://db:81')],
    ['the DNS policy Default', resolving({ dnsPolicy: 'Default' }), errorAt('value: http://db:81')],
  ])
})

test('a blocked connection names the policies at each end, and what to add', () => {
  const ofDb = (name) => named(name, policy({ podSelector: selecting('db') }))
  const dnsOnly = policy({ policyTypes: ['Egress'], egress: [{ ports: [{ port: 53, protocol: 'UDP' }] }] })
  const ofAll = policy({ podSelector: {} })
  const through = (...policies) => calling('http://db:81', DB, dbService(), ...policies)
  return expectFindings(table('policies'), [
    [
      'one policy at the caller and two at the server',
      through(dnsOnly, ofDb('a'), ofDb('b')),
      at('value: http://db:81'),
    ],
    ['a policy for the whole namespace', through(ofAll), at('value: http://db:81')],
    ['a policy for the ingress of the caller', through(policy())],
  ])
})
