import { expect, test } from 'vitest'
import { annotated, configMap, ingress, labelled, named, object, service } from '../../fixtures.ts'
import { areUnconfirmed, lint } from '../fixtures.ts'
import '../../../../parts/index.ts'

const PREFIX = 'nginx.ingress.kubernetes.io/'
const prefixed = (settings) =>
  Object.fromEntries(Object.entries(settings).map(([key, value]) => [key.includes('/') ? key : PREFIX + key, value]))

function nginx(settings, path = '/', pathType = 'ImplementationSpecific', ingressClassName = 'nginx') {
  const paths = [{ path, pathType, backend: { service: { name: 'web', port: { number: 80 } } } }]
  return annotated(
    prefixed(settings),
    ingress({ ingressClassName, rules: [{ host: 'shop.example', http: { paths } }] }),
  )
}

/** The lines of the findings, without the prefix. */
const linesOf = (name, ...objects) => lint(name, objects).map((line) => line.replaceAll(PREFIX, ''))

test.each([
  ['/$1', '/', 'uses $1, but there is no such capture group in the path "/"'],
  ['/$2', '/api/(.*)', 'uses $2, but there is no such capture group in the path "/api/(.*)"'],
  ['/$2', '/a(?:/|$)([(].*)', 'uses $2, but there is no such capture group in the path "/a(?:/|$)([(].*)"'],
  ['/', '/api', 'uses no capture group, so every request under "/api" is rewritten to "/"'],
])('rewrite-loses-path reports the target %s for the path %s', (target, path, message) => {
  expect(linesOf('rewrite-loses-path', nginx({ 'rewrite-target': target }, path))).toEqual([
    `annotation rewrite-target ${message}`,
  ])
})

test.each([
  ['/$2', '/api(/|$)(.*)'],
  ['/$1', '/(?<rest>.*)'],
  ['/$1$2', '/(.*)'],
  ['/', '/'],
  ['/metrics', '/stats'],
  ['/', '/home', 'Exact'],
  ['/', '/home$'],
  ['/$1', '/$API_PATH'],
  ['/$1', '/', 'Prefix', 'traefik'],
])('rewrite-loses-path accepts the target %s for the path %s', (target, ...route) => {
  expect(linesOf('rewrite-loses-path', nginx({ 'rewrite-target': target }, ...route))).toEqual([])
})

test('rewrite-loses-path accepts a path beside a pattern for its rest, and a snippet that rewrites', () => {
  const pair = nginx({ 'rewrite-target': '/$1' }, '/app')
  const { paths } = pair.spec.rules[0].http
  paths.push({ ...paths[0], path: '/app/(.*)' })
  expect(linesOf('rewrite-loses-path', pair)).toEqual([])
  const snippet = { 'rewrite-target': '/', 'configuration-snippet': 'rewrite ^/api/(.*) /$1 break;' }
  expect(linesOf('rewrite-loses-path', nginx(snippet, '/api'))).toEqual([])
})

test.each([
  ['rewrite-loses-path', '/hello', { 'rewrite-target': '/' }, true],
  ['rewrite-loses-path', '/shop/api', { 'rewrite-target': '/' }, false],
  ['rewrite-loses-path', '/hello/(.*)', { 'rewrite-target': '/' }, false],
  ['unusable-regex-path', '/hello/(.*)', { 'rewrite-target': '/$1' }, true],
  ['unusable-regex-path', '/hello/*', {}, false],
])('%s for the path %s with %j is unconfirmed: %s', (name, path, settings, expected) => {
  expect(areUnconfirmed(name, [nginx(settings, path, 'Prefix')])).toEqual([expected])
})

const USE_REGEX = { 'use-regex': 'true' }
const F5_CLASS = object('networking.k8s.io/v1', 'IngressClass', 'nginx', {
  spec: { controller: 'nginx.org/ingress-controller' },
})

test.each([
  ['a glob', [nginx({}, '/*')], 'the path "/*" is a pattern, but use-regex is not "true"'],
  [
    'the pathType Prefix',
    [nginx(USE_REGEX, '/a/.*', 'Prefix')],
    'the path "/a/.*" is a regular expression, but its pathType is Prefix',
  ],
  ['use-regex', [nginx(USE_REGEX, '/a/.*')], undefined],
  ['a rewrite', [nginx({ 'rewrite-target': '/$1' }, '/a/(.*)')], undefined],
  ['use-regex in another Ingress of the host', [nginx({}, '/a/.*'), named('other', nginx(USE_REGEX))], undefined],
  ['a dot', [nginx({}, '/.well-known', 'Prefix')], undefined],
  [
    "GKE's glob beside an annotation that is left over",
    [nginx({ 'ssl-redirect': 'true', 'networking.gke.io/managed-certificates': 'shop' }, '/*', 'Prefix', 'public')],
    undefined,
  ],
  ['an unknown class', [nginx({}, '/*', 'Prefix', 'public')], undefined],
  ["F5's class", [nginx({}, '/*'), F5_CLASS], undefined],
  [
    'lenient validation',
    [nginx(USE_REGEX, '/a/.*', 'Prefix'), configMap({ 'strict-validate-path-type': 'false' })],
    undefined,
  ],
])('unusable-regex-path judges %s', (_title, objects, expected) => {
  expect(linesOf('unusable-regex-path', ...objects)[0]).toBe(expected)
})

test.each([
  ['proxy-read-timeout', '60s', '60'],
  ['proxy-body-size', '50Mi', '50M'],
  ['client-body-buffer-size', '1mb', '1m'],
  ['ssl-redirect', 'yes', 'True'],
  ['proxy-buffering', 'false', 'off'],
  ['backend-protocol', 'h2c', 'grpc'],
  ['whitelist-source-range', '10.0.0.0/8 192.168.0.1', '10.0.0.0/8, 192.168.0.1, fd00::/8'],
  ['cors-allow-origin', 'https://shop.example/', 'https://*.shop.example, http://localhost:3000'],
  ['auth-tls-secret', 'ca', 'default/ca'],
  ['rewrite-target', '/\\1', '/$1'],
  ['cors-allow-methods', 'GET;PUT', '*'],
  ['canary-weight', '10%', '$WEIGHT'],
])('invalid-ingress-annotation reports %s: %s, and accepts %s', (name, invalid, valid) => {
  expect(linesOf('invalid-ingress-annotation', nginx({ [name]: invalid }))[0]).toBe(
    `annotation ${name} has the value ${JSON.stringify(invalid)}, which ingress-nginx cannot parse`,
  )
  expect(linesOf('invalid-ingress-annotation', nginx({ [name]: valid }))).toEqual([])
})

test.each([
  [{ 'rewrite-traget': '/shop' }, 'Did you mean rewrite-target?'],
  [{ 'rewrite-traget': '/' }, 'Remove the annotation.'],
  [{ 'cors-enable': 'true', 'cors-max-age': '1' }, 'Did you mean enable-cors?'],
  [{ 'secure-backends': 'true' }, 'Did you mean backend-protocol?'],
  [{ 'enable-websocket': 'true' }, 'Remove the annotation.'],
  [{ 'session-cookie-hash': 'sha1' }, 'Remove the annotation.'],
  [{ 'secure-backends': 'false' }, 'Remove the annotation.'],
  [{ 'ssl-redirct': 'false' }, 'Did you mean ssl-redirect?'],
  [{ 'ingress.kubernetes.io/rewrite-target': '/' }, 'Remove the annotation.'],
  [{ 'nginx.kubernetes.io/use-regex': 'true' }, 'Did you mean use-regex?'],
  [{ 'nginx.ingres.kubernetes.io/use-regex': 'true' }, 'Did you mean use-regex?'],
  [{ 'ingress.kubernetes.io/proxy-body-size': '8m' }, 'Did you mean proxy-body-size?'],
  [{ 'auth-secret': 'login' }, 'Set auth-type too, or remove the annotation.'],
  [{ 'auth-type': 'basic' }, 'Set auth-secret too, or remove the annotation.'],
  [{ 'canary-weight': '10' }, 'Set canary too, or remove the annotation.'],
  [{ 'cors-allow-origin': '*' }, 'Set enable-cors too, or remove the annotation.'],
  [{ 'auth-type': 'basic', 'auth-secret': 'login' }, undefined],
  [{ canary: 'false', 'canary-weight': '10' }, undefined],
  [{ 'ingress.kubernetes.io/proxy-body-size': '8m', 'proxy-body-size': '8m' }, undefined],
  [{ 'nginx.org/proxy-read-timeout': '60s' }, undefined],
])('ignored-ingress-annotation judges %j', (settings, fix) => {
  expect(linesOf('ignored-ingress-annotation', nginx(settings)).at(-1)).toBe(fix)
})

test.each([
  ['ingress.kubernetes.io/rewrite-target', '/api'],
  ['ingress.kubernetes.io/rewrite-target', '/api/(.*)'],
  ['rewrite-traget', '/api'],
])('ignored-ingress-annotation does not turn %s into a rewrite that loses the path %s', (key, path) => {
  expect(linesOf('ignored-ingress-annotation', nginx({ [key]: '/' }, path)).at(-1)).toBe(
    'If the backend serves /api itself, remove the annotation. Otherwise, set rewrite-target to /$2, and write each path like /api(/|$)(.*), with pathType ImplementationSpecific.',
  )
  const corrected = nginx({ 'rewrite-target': '/$2' }, '/api(/|$)(.*)')
  for (const name of ['rewrite-loses-path', 'unusable-regex-path']) expect(linesOf(name, corrected)).toEqual([])
})

test('ignored-ingress-annotation reports a label', () => {
  expect(linesOf('ignored-ingress-annotation', labelled(prefixed(USE_REGEX), nginx({})))[0]).toBe(
    'use-regex is a label, and ingress-nginx reads only annotations',
  )
})

test('ingress-annotation-on-service needs an Ingress of the Service that lacks the annotation', () => {
  const sticky = annotated(prefixed({ affinity: 'cookie' }), service())
  expect(linesOf('ingress-annotation-on-service', sticky, nginx({}))).toEqual([
    'annotation affinity has no effect on a Service',
    'Move it to Ingress "web".',
  ])
  expect(linesOf('ingress-annotation-on-service', sticky, nginx({ affinity: 'cookie' }))).toEqual([])
  expect(linesOf('ingress-annotation-on-service', sticky)).toEqual([])
})
