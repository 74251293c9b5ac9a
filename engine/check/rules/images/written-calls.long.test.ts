import { describe, expect, test } from 'vitest'
import { manifests as inputOf, testRule, withConfig } from '../../../../tests/helpers/rule-cases.ts'
import { serverYaml } from '../../checks/traffic/fixtures.ts'
import { readConfig } from '../../config/read.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import type { Config } from '../../model/applications/config.ts'
import { findingText } from '../../model/findings/finding.ts'
import { checkApplication } from '../../plain-check/application.ts'
import { container, deployment, inKubePublic, named, service, serving } from '../fixtures.ts'
import '../../../parts/index.ts'

const { manifests } = readManifests(
  serverYaml('web', { container: 'readinessProbe: {tcpSocket: {port: 80}}' }),
  'web.yaml',
)
const APPLICATION = { name: '', type: 'manifests', path: '', manifests, findings: [], assumptions: [] } as const

describe.each([false, true])('a plain check, with isStatic: %s', (isStatic) => {
  test.each([
    ['http://web/', /^kubefold.yaml:2:.*error.*form a cycle/],
    ['http://web/item', /^kubefold.yaml:2:.*error.*no path that matches \/item/],
    ['http://web/items', /^$/],
    ['http://elsewhere/', /^$/],
  ])('judges a call of the Config to %s', (url, message) => {
    const { config } = readConfig(`images:\n- {match: acme/web, paths: {/items: {}, /: {calls: ['${url}']}}}`) as {
      config: Config
    }
    const { findings } = checkApplication(APPLICATION, { environment: { config, existing: [] }, seed: 1, isStatic })
    expect(findings.map(findingText).join('\n')).toMatch(message)
  })
})

const server = (name, fields = {}, podSpec = {}) =>
  deployment({ name, main: { image: `acme/${name}:1`, ...fields }, podSpec })
const serviceOf = (name, port = {}, spec = {}) => named(name, service(port, { selector: { app: name }, ...spec }))
const calling = (name, url) => ({ match: `acme/${name}`, paths: { '/': { calls: [url] } } })
const withRules = (rules, ...objects) => withConfig(inputOf(...objects), `images: ${JSON.stringify(rules, null, 1)}`)

/** The rule of the image `acme/api`, which has only this path. */
const API_RULE = { match: 'acme/api', paths: { '/items': {} } }
const API = { name: 'api', image: 'acme/api:1' }

/** `web` calls the URL. */
const callOf = (url, ...objects) => withRules([calling('web', url), API_RULE], server('web'), ...objects)

/** A Pod with a proxy, and then the container of `acme/api`. */
const behindProxy = (fields) => server('api', {}, { containers: [container({ name: 'proxy' }), { ...API, ...fields }] })

const withSidecar = (url, port) =>
  withRules(
    [calling('web', url), API_RULE],
    server('web', {}, { containers: [container({ image: 'acme/web:1' }), { ...API, ...serving(port) }] }),
  )

/** Each path of `web` calls the next. The short chain of `/first` comes before them. */
function chainOf(length) {
  const chain = Array.from({ length }, (_, index) => [`/${index}`, { calls: [`http://web/${index + 1}`] }])
  const paths = { '/first': { calls: [`http://web/${length}`] }, ...Object.fromEntries(chain), [`/${length}`]: {} }
  return withRules([{ match: 'acme/web', paths }], server('web'), serviceOf('web'))
}

testRule('invalid-config', [
  ['a listed path with a query', callOf('http://api/items?page=2', server('api'), serviceOf('api'))],
  [
    'a misspelt path',
    callOf('http://api/itmes', server('api'), serviceOf('api')),
    'error misused-traffic-field at http',
  ],
  ['the root path', callOf('http://api/', server('api'), serviceOf('api')), 'error misused-traffic-field at http'],
  ['an image without a rule', callOf('http://db/a', server('db'), serviceOf('db'), server('api'))],
  [
    'a rule without paths',
    withRules([calling('web', 'http://api/a'), { match: 'acme/api' }], server('web'), server('api'), serviceOf('api')),
  ],
  [
    'a Pod in another namespace',
    callOf('http://api/a', inKubePublic(server('api')), serviceOf('api')),
    'also no-endpoints',
  ],
  [
    'a Service without a selector',
    callOf('http://api/a', server('api'), serviceOf('api', {}, { selector: undefined })),
  ],
  ['a port that the Service lacks', callOf('http://api:81/a', server('api'), serviceOf('api'))],
  [
    'any port of a headless Service',
    callOf('http://api:81/a', server('api'), serviceOf('api', {}, { clusterIP: 'None' })),
    'error misused-traffic-field at http',
  ],
  [
    'a port that the second container declares',
    callOf('http://api/a', behindProxy(serving(80)), serviceOf('api')),
    'error misused-traffic-field at http',
  ],
  ['a port that no container declares', callOf('http://api/a', behindProxy(), serviceOf('api'))],
  [
    'the name of a port',
    callOf('http://api/a', behindProxy(serving(8080, 'http')), serviceOf('api', { targetPort: 'http' })),
    'error misused-traffic-field at http',
  ],
  [
    'the name of another port',
    callOf('http://api/a', behindProxy(serving(8080, 'admin')), serviceOf('api', { targetPort: 'http' })),
    'also unknown-port-name',
  ],
  ['a container of the same Pod', withSidecar('http://localhost:81/a', 81), 'error misused-traffic-field at http'],
  ['another port of the same Pod', withSidecar('http://localhost:82/a', 81)],
  ['localhost and another Pod', callOf('http://localhost:81/a', server('api', serving(81)))],
  [
    'the same path in another image',
    withRules(
      [calling('web', 'http://api/'), { match: 'acme/api', paths: { '/': {} } }],
      server('web'),
      server('api'),
      serviceOf('api'),
    ),
  ],
  [
    'a cycle of two calls',
    withRules(
      [calling('web', 'http://api/'), calling('api', 'http://web/')],
      server('web'),
      serviceOf('web'),
      server('api'),
      serviceOf('api'),
    ),
    'error misused-traffic-field at http',
  ],
  ['the longest chain that is modelled', chainOf(45)],
  ['a longer chain', chainOf(46), 'error misused-traffic-field at http'],
])
