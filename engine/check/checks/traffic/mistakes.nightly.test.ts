import { expect, test } from 'vitest'
import { alwaysYaml, runTrafficCheck, SHOP_INGRESS, serverYaml, shopTraffic } from './fixtures.ts'
import '../../../parts/index.ts'

const MANIFESTS =
  serverYaml('web', { replicas: 1, container: 'readinessProbe: {httpGet: {path: /ready, port: 80}}' }) +
  serverYaml('cart', { replicas: 1 }) +
  SHOP_INGRESS

const webRule = (fields: string, others = '') => `[{match: acme/web, ${fields}}, ${others}]`
const calling = (url: string, others = '') => webRule(`paths: {/: {calls: ['${url}']}}`, others)
const to = (url: string) => shopTraffic('1/s', '', url)

const VALID = {
  images: webRule('paths: {/: {}, /orders: {}, /ready: {}}'),
  traffic: to('http://web/'),
  steps: '[]',
  expect: alwaysYaml('true'),
  duration: '10s',
}

test.each([
  ['traffic', shopTraffic('-5/s'), /-5\/s is negative/],
  ['steps', '[{traffic: shop, rate: 9/s, over: 99999h}]', /at most 24h/],
  ['traffic', shopTraffic('1000000000/s'), /more than the maximum/],
  ['traffic', shopTraffic('1e9'), /more than the maximum/],
  ['traffic', shopTraffic('200'), /Write 200\/s/],
  ['traffic', shopTraffic('200rps'), /is not a rate/],
  ['traffic', shopTraffic('1/s', 'timeout: 0s'), /at least 1ms/],
  ['traffic', shopTraffic('1/s', 'from: "a=(("'), /not a label selector/],
  ['traffic', '[{name: a, url: "web:80", rate: 0}, {name: a, url: "web:80", rate: 0}]', /"a" is already in use/],
  ['traffic', to('web/orders'), /neither an HTTP URL/],
  ['traffic', to('http://token@web/'), /url: has a user name or a password/],
  ['traffic', to('http://web?page=2'), /has a query, but no path/],
  ['images', webRule('paths: {/: {}, /v1.2: {calls: ["cart:81"]}}'), /images\[0\].paths\[\/v1.2\].calls\[0\]: /],
  ['traffic', to('http://web:70000/'), /70000 is not a port/],
  ['traffic', to('http://webb/'), /has the host "webb".*Did you mean "web"/s],
  ['traffic', to('http://shpo.example/'), /Did you mean "shop.example"/],
  ['traffic', to('http://web:8080/'), /has no port 8080.*ports: 80/s],
  ['traffic', to('http://shop.example/order'), /no path that matches \/order.*"\/orders"/s],
  ['steps', '[{traffic: shopp, rate: 1/s}]', /Did you mean "shop"/],
  ['steps', '[{traffic: shop}]', /missing required field "rate"/],
  ['steps', '[{image: acme/web, paths: {/redy: {status: 500}}}]', /nothing requests it.*"\/ready"/s],
  ['steps', '[{image: acme/web, paths: {/: {calls: ["http://web/"]}}}]', /form a cycle/],
  ['expect', alwaysYaml("errorRate('shopp', '5s') < 0.1"), /Did you mean "shop"/],
  ['expect', alwaysYaml("errorRate('shop') < 0.1"), /as in errorRate\('shop', '1m'\)/],
  ['expect', alwaysYaml("errorRate('shop', '60') < 0.1"), /invalid window "60"/],
  ['expect', alwaysYaml("errorRate('shop', '1m') < 0.1"), /window of 1m0s is longer than the run/],
  ['expect', alwaysYaml("errorRate('shop', '5s') < 5"), /Write 0.05 for 5 %/],
  ['expect', alwaysYaml("latency('shop', 99, '5s') < duration('1s')"), /Write 0.99 for p99/],
  ['expect', alwaysYaml("latency('shop', 0.99, '5s') < 500"), /duration\('500ms'\)/],
  ['images', webRule('calls: ["cart:80"]'), /Move it under a key of "paths"/],
  ['images', webRule('request: {cpu: 4m}'), /minutes, not millicores/],
  ['images', webRule('paths: {ready: {}}'), /"ready" is not a path/],
  ['images', webRule('paths: {/: {}, /readyz: {}}'), /readinessProbe of container "main" requests \/ready,/],
  ['images', webRule('paths: {/: {}, /ready: {calls: ["carts:80"]}}'), /Did you mean "cart"/],
  ['images', calling('http://shop.example/items'), /no path that matches \/items/],
  ['images', calling('cart:81'), /has no port 81/],
  ['images', calling('http://cart/items', '{match: acme/cart, paths: {/: {}}}'), /Add `\/items: {}`/],
  [
    'images',
    calling('http://cart/', '{match: acme/cart, paths: {/: {calls: ["http://web/"]}}}'),
    /cycle: http:\S+ → http:\S+ → http/,
  ],
  ['images', '[{match: "acme/wbe:*", concurrency: 1}]', /matches no image.*"acme\/web:\*"/s],
  ['images', webRule('startup: 1s', '{match: "acme/web:1", concurrency: 1}'), /"acme\/web" matches first/],
  ['images', webRule('startup: 1s', '{match: "acme/web:*", concurrency: 1}'), /"acme\/web" matches first/],
  ['images', '[{match: acme/wbe, onSigterm: drain}]', /matches no image/],
  ['images', '[{match: acme/wbe, onSigterm: {drainAfter: 5s}}]', /matches no image/],
  ['expect', alwaysYaml("errorRate('shop', '5s') <= 1"), /Write 0.01 for 1 %/],
])('%s: %s is an error at its line', (field, value, message) => {
  const { findings, text, runs } = runTrafficCheck({ ...VALID, [field]: value }, MANIFESTS)
  expect(text).toMatch(message)
  expect(findings).toMatchObject([
    {
      rule: 'invalid-check',
      severity: 'error',
      place: { line: 5 + Object.keys(VALID).indexOf(field) },
      fix: expect.any(String),
    },
  ])
  expect(runs).toBe(0)
})

test.each([
  ['acme/wbe', '[{match: acme/wbe}]', /matches no image/],
  ['acme/w*', '[{match: acme/web}, {match: acme/w*}]', /"acme\/web" matches first/],
  ['acme/cart', '[{match: acme/cart, paths: {/: {latency: 5ms}}}]', /every path .* has its own value/],
])('a step that changes no server of %s is an error', (image, images, message) => {
  const { findings } = runTrafficCheck(
    { ...VALID, images, steps: `[{image: ${image}, request: {latency: 1m}}]` },
    MANIFESTS,
  )
  expect(findings).toMatchObject([{ severity: 'error', place: { line: 7 }, message: expect.stringMatching(message) }])
})

test.each([
  { images: webRule('queue: 5', '{match: acme/w*, queue: 9}') },
  { images: webRule('paths: {/: {latency: 5ms}}'), steps: '[{image: acme/web, request: {latency: 1m}}]' },
  { images: calling('https://api.payments.com/charge') },
  { images: calling('http://cart.default.svc.cluster.local/items?page=2', '{match: acme/cart, paths: {/item*: {}}}') },
  { images: webRule('paths: {/: {calls: ["http://web/ready"]}, /ready: {}}') },
  { traffic: to('http://next/'), steps: '[{run: kubectl expose deploy/web --name=next}]' },
  {
    images: '[{match: "acme/web:2", concurrency: 1}]',
    steps: '[{run: "kubectl set image deploy/web main=acme/web:2"}]',
  },
])('%j is valid', (fields) => {
  expect(runTrafficCheck({ ...VALID, ...fields }, MANIFESTS)).toMatchObject({ text: '', verdicts: ['held'] })
})

const RELEASE = '[{run: "kubectl set image deploy/web main=acme/web:2 && kubectl rollout status deploy/web"}]'
const nextRule = (paths: string) => `[{match: "acme/web:2", paths: ${paths}}]`

test.each([
  ['{/orders: {status: 500}, /ready: {}}', 'unknown-path'],
  ['{/: {}, /redy: {status: 500}}', 'unused-path'],
  ['{/: {calls: ["http://crat/"]}}', 'unknown-host'],
  ['{/: {calls: ["http://web/"]}}', 'call-cycle'],
  ['{/: {calls: ["http://cart/"]}, /ready: {}}', undefined],
])('an image with the paths %s that a step brings in has the mistake %s', (paths, type) => {
  const { findings } = runTrafficCheck(
    { ...VALID, images: nextRule(paths), steps: RELEASE, duration: '40s' },
    MANIFESTS,
  )
  expect(findings.map(({ cause }) => cause.mistake.type)).toEqual(type ? [type] : [])
})

const commandSteps = (...commands: readonly string[]) =>
  JSON.stringify(commands.map((command) => ({ run: command, mayFail: true })))
const applying = (kind: string, name: string) =>
  commandSteps(`kubectl apply -f - <<EOF\n{apiVersion: v1, kind: ${kind}, metadata: {name: ${name}}}\nEOF`)
const UNUSED_RULE = '[{match: "acme/web:2", queue: 1}]'

test.each([
  [{ traffic: to('http://next/'), steps: commandSteps('kubectl get service next') }, 'unknown-host'],
  [{ traffic: to('http://next/'), steps: applying('Service', 'other') }, 'unknown-host'],
  [{ traffic: to('http://next.default/'), steps: applying('Service', 'next') }, undefined],
  [{ traffic: to('http://web:8080/'), steps: commandSteps('kubectl create configmap web') }, 'unknown-port'],
  [
    { traffic: to('http://web:8080/'), steps: commandSteps('kubectl expose deploy/cart --name=a --port=8080') },
    undefined,
  ],
  [{ traffic: shopTraffic('1/s', 'from: app=cart', 'http://webb/') }, 'unknown-host'],
  [{ images: UNUSED_RULE, steps: commandSteps('date') }, 'unmatched-rule'],
  [{ images: UNUSED_RULE, steps: commandSteps('helm list') }, undefined],
  [{ images: '[{match: acme/web, container: proxy, queue: 1}]' }, 'unmatched-rule'],
  [{ images: '[{match: acme/web, container: main, queue: 1}]' }, undefined],
  [{ images: webRule('paths: {/: {}, /admin: {}}') }, 'unused-path'],
  [{ images: webRule('paths: {/: {}, /admin: {}}'), steps: commandSteps('echo /admin') }, undefined],
  [{ images: webRule('paths: {/: {}, /admin: {}}'), traffic: to('http://web/admin') }, undefined],
  [{ steps: '[{image: acme/web, paths: {/orders: {status: 500}}}]' }, undefined],
  [
    {
      images: webRule('paths: {/: {latency: 5ms}, /ready: {latency: 5ms}}'),
      steps: '[{image: acme/web, request: {latency: 1s}}]',
    },
    'overridden-request',
  ],
  [
    {
      images: webRule('paths: {/: {latency: 5ms}, /ready: {latency: 5ms}}'),
      steps: '[{image: acme/web, request: {latency: 1s, cpu: 1ms}}]',
    },
    undefined,
  ],
])('%j has the mistake %s', (fields, type) => {
  const { findings } = runTrafficCheck({ ...VALID, ...fields }, MANIFESTS)
  const mistakes = findings.filter(({ rule }) => rule === 'invalid-check').map(({ cause }) => cause.mistake.type)
  expect(mistakes).toEqual(type ? [type] : [])
})

test('a wrong call of the Config is reported there, and its rules for other applications are not', () => {
  const config =
    'images:\n- {match: acme/other, paths: {/: {calls: ["x:1"]}}}\n- {match: acme/cart, paths: {/: {calls: ["db:5432"]}}}'
  expect(runTrafficCheck(VALID, MANIFESTS, config).findings).toMatchObject([
    { place: { file: 'kubefold.yaml', line: 3 } },
  ])
})

const SHOP_ROUTE = `---
{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: shop},
 spec: {parentRefs: [{name: edge}], hostnames: [shop.example], rules: [{backendRefs: [{name: web, port: 80}]}]}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: edge},
 spec: {gatewayClassName: edge, listeners: [{name: http, port: 80, protocol: HTTP}]}}
`

test.each([
  ['an Ingress', SHOP_INGRESS, false],
  ['an Ingress', SHOP_INGRESS, true],
  ['a Gateway', SHOP_ROUTE, false],
])('a cycle through %s is an error at its line (case %#)', (_, entry, optional) => {
  const run = (path: string) =>
    runTrafficCheck(
      {
        ...VALID,
        images: webRule(`paths: {/: {calls: [{url: 'http://shop.example${path}', optional: ${optional}}]}, /b: {}}`),
      },
      serverYaml('web') + entry,
    )
  expect(run('/').findings).toMatchObject([
    { rule: 'invalid-check', place: { line: 5 }, message: expect.stringContaining('form a cycle') },
  ])
  expect(run('/b').verdicts).toEqual(['held'])
})

test.each([
  ['web', 45],
  ['shop.example', 22],
])('a chain of calls to %s may have %i calls, and a longer one is an error', (host, longest) => {
  const run = (length: number) => {
    const paths = Array.from({ length }, (_, index) => `/${index}: {calls: ['http://${host}/${index + 1}']}`)
    const fields = {
      images: webRule(`paths: {${paths.join(', ')}, /${length}: {}}`),
      traffic: to('http://shop.example/0'),
      expect: alwaysYaml("errorRate('shop', '5s') < 0.01"),
    }
    return runTrafficCheck({ ...VALID, ...fields }, serverYaml('web', { replicas: 1 }) + SHOP_INGRESS)
  }
  expect(run(longest).verdicts).toEqual(['held'])
  for (const length of [longest + 1, 60])
    expect(run(length).findings).toMatchObject([
      { place: { line: 5 }, message: expect.stringMatching(/paths.*\/0.*begins a chain of \d+ calls/) },
    ])
})
