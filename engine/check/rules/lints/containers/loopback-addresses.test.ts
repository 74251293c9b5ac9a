/** The lint for a loopback port that nothing in the Pod serves. */

import { env, FROM_LOGIN, FROM_SETTINGS, withContainer } from '../../../../../tests/helpers/container-cases.ts'
import { manifests, testRule } from '../../../../../tests/helpers/rule-cases.ts'
import { annotated, configMap, container, labelled, named, pod, secret, service, serving } from '../../fixtures.ts'

const serviceOf = (name, port) => named(name, service({ port }, { selector: { app: name } }))
const serverOf = (name, main) => labelled({ app: name }, named(name, pod(main)))
const DB = serviceOf('db', 5432)
const API = serviceOf('api', 8080)
const DB_URL = { DATABASE_URL: 'postgres://localhost/shop' }
const API_URL = { API_URL: 'http://localhost:8080' }
const withSidecar = (main, sidecar, ...others) =>
  manifests(pod({}, { containers: [container(main), container({ name: 'second', ...sidecar })] }), ...others)
const PROXY = { args: ['--upstream=http://127.0.0.1:8081'], ...serving(4180) }

const withFile = (text) =>
  manifests(
    pod(
      { ...serving(8080), volumeMounts: [{ name: 'files', mountPath: '/etc/shop' }] },
      { volumes: [{ name: 'files', configMap: { name: 'files' } }] },
    ),
    named('files', configMap({ 'shop.conf': text })),
  )

testRule('unserved-loopback-port', [
  ['a near miss of the own port in a file', withFile('peerAddress: 127.0.0.1:8480'), 'warning at shop.conf'],
  ['the own port in a file', withFile('peerAddress: 127.0.0.1:8080')],
  ['a round port in a file', withFile('peerAddress: 127.0.0.1:8000')],
  ['the next port in a file', withFile('peerAddress: 127.0.0.1:8081')],
  ['a port that the file also opens', withFile('peerPort: 8480\npeerAddress: 127.0.0.1:8480')],
  ['an address to listen on in a file', withFile('peerListen: 127.0.0.1:8480')],
  ['the default port of a scheme', withContainer(env(DB_URL), DB), 'warning at value'],
  [
    'a host and a port',
    withContainer(FROM_SETTINGS, configMap({ PG_HOST: '127.0.0.1', PG_PORT: '5432' }), DB),
    'warning at PG_HOST',
  ],
  ['a host that is named after the Service', withContainer(env({ DB_HOST: 'localhost' }), DB), 'warning at value'],
  ['an argument', withContainer({ args: ['--api-url', 'http://localhost:8080'] }, API), 'warning at http'],
  ['a database without a Service', withContainer(env(DB_URL)), 'unconfirmed warning at value'],
  ['a URL that no Service is named after', withContainer(env({ SEARCH_URL: 'http://localhost:8080' }), API)],
  [
    'a URL that a frontend may hand to the browser',
    manifests(named('frontend', pod(env(API_URL))), API),
    'unconfirmed warning at value',
  ],
  ['an origin', withContainer(env({ API_CORS_ORIGIN: 'http://localhost:8080' }), API)],
  [
    'a URL that its own server receives too',
    withContainer(FROM_SETTINGS, serverOf('api', { ...FROM_SETTINGS, ...serving(8080) }), configMap(API_URL), API),
  ],
  [
    "the container's own port",
    withContainer({ ...env(API_URL), ...serving(8080) }, API, serverOf('api', serving(8080))),
  ],
  ['an address to listen on', withContainer({ args: ['--listen=localhost:5432'] }, DB)],
  ['an address in a Secret', withContainer(FROM_LOGIN, secret(DB_URL), DB)],
  ["the host's network", manifests(pod(env(DB_URL), { hostNetwork: true }), DB)],
  ['an injected proxy', manifests(annotated({ 'sidecar.istio.io/inject': 'true' }, pod(env(DB_URL))), DB)],
  ['a sidecar without ports', withSidecar(env(DB_URL), {}, DB)],
  ['a sidecar with the port', withSidecar(env(DB_URL), serving(5432), DB, serverOf('db', serving(5432)))],
  ['a proxy with another port than its upstream', withSidecar(serving(8080), PROXY), 'warning at upstream'],
  ['an upstream whose arguments name the port', withSidecar({ ...serving(8080), args: ['--admin=:8081'] }, PROXY)],
])
