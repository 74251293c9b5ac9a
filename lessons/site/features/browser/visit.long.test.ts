/** What the Browser tab gets from a cluster, and how it gets there. */
import { describe, expect, test } from 'vitest'
import { hashWorld } from '#engine/cluster/hash.ts'
import type { World } from '#engine/cluster/world.ts'
import { cluster } from '#engine/index.ts'
import { registerPart } from '#engine/std/part.ts'
import * as storefront from '../storefront/queries.ts'
import { answerWhy } from '../why/answers.ts'
import { typedUrlOf } from './address.ts'
import { readableText } from './content.ts'
import { sitesOf } from './sites.ts'
import { visit } from './visit.ts'

registerPart('storefront/queries', storefront)

function worldAfter(addOns: readonly string[], ...commands: readonly string[]): World {
  const it = cluster({ nodes: 2, addOns })
  for (const line of commands) expect(it.run(line), line).toMatchObject({ code: 0 })
  it.advance(30_000)
  return it.world()
}

const app = (name: string, flags = ''): readonly string[] => [
  `kubectl create deployment ${name} --image=hashicorp/http-echo:1.0 --replicas=3 -- /http-echo -text=${name}`,
  `kubectl expose deployment ${name} --port=80 --target-port=5678 ${flags}`,
]

const urlsOf = (world: World, kind: string, key: string) =>
  sitesOf(world).find((site) => site.kind === kind && site.key === key)!.urls

const podsAt = (world: World, url: string) =>
  new Set(Array.from({ length: 20 }, (_, attempt) => visit(world, url, attempt).pod))

const why = (world: World, url: string) => answerWhy(world, { type: 'request', url }, 'en')!.headline

describe('Services', () => {
  const world = worldAfter(
    [],
    ...app('web'),
    ...app('open', '--type=NodePort'),
    'kubectl expose deployment web --name=each --port=5678 --cluster-ip=None',
    'kubectl expose deployment web --name=wrong --port=80 --selector=app=wbe',
    'kubectl wait --for=condition=Available deployment/web',
    'kubectl port-forward service/web 8080:80 &',
  )

  test('a cluster IP is reached from a node, and the visit names the command for a laptop', () => {
    const before = hashWorld(world)
    expect(visit(world, 'http://web/', 0)).toMatchObject({
      access: { type: 'from-node', command: 'kubectl port-forward service/web 8080:80' },
      result: { status: '200 OK', body: 'web\n' },
      pod: expect.stringMatching(/^default\/web-/),
    })
    expect(hashWorld(world)).toBe(before)
  })

  test('reloads reach every Pod, except through a port-forward', () => {
    const [nodePort] = urlsOf(world, 'Service', 'default/open')
    expect(visit(world, nodePort!, 0).access.type).toBe('direct')
    expect(visit(world, 'http://localhost:8080/', 0).access.type).toBe('port-forward')
    expect(urlsOf(world, 'localhost', '')).toEqual(['http://localhost:8080/'])
    const urls = ['http://web.default.svc/', nodePort!, 'http://each:5678/', 'http://localhost:8080/']
    expect(urls.map((url) => podsAt(world, url).size)).toEqual([3, 3, 3, 1])
  })

  test('a failure has a cause', () => {
    expect(visit(world, 'http://wrong/', 0).result).toEqual({ error: 'refused' })
    expect(why(world, 'http://wrong/')).toMatch(/app=wbe/)
    expect(visit(world, 'http://localhost:9/', 0).result).toEqual({ error: 'refused' })
    expect(why(world, 'http://localhost:9/')).toMatch(/port 9/)
  })

  test.each([
    ['https://k8s.io/examples/pods/simple-pod.yaml', 'internet'],
    ['http://127.example.com/', 'internet'],
    ['http://wbe.default/', 'unknown-host'],
    ['http://[::1]/', 'unknown-host'],
  ])('%s is never fetched', (url, type) => {
    expect(visit(world, url, 0)).toMatchObject({ access: { type }, result: { error: 'no-such-host' } })
  })

  test('the API server answers as it does to an anonymous client', () => {
    expect(visit(world, urlsOf(world, 'Service', 'default/kubernetes')[0]!, 0).result).toMatchObject({ code: 403 })
  })
})

describe('Ingresses', () => {
  const ingress = (name: string, flags: string) => `kubectl create ingress ${name} --class=generic ${flags}`
  const annotation = '--annotation nginx.ingress.kubernetes.io/permanent-redirect'
  const world = worldAfter(
    ['ingress-controller'],
    ...app('web'),
    ingress('shop', '--rule=shop.example/=web:80 --rule=shop.example/api*=api:80'),
    ingress('any', '--rule=/any*=web:80'),
    ingress('safe', '--rule=safe.example/*=web:80,tls'),
    ingress('old', `--rule=old.example/*=web:80 ${annotation}=http://shop.example/`),
    ingress('loop', `--rule=loop.example/*=web:80 ${annotation}=http://loop.example/`),
    'kubectl create ingress other --class=other --rule=other.example/*=web:80 --rule=/other=web:80',
  )

  test('a host leads to the controller, and the Pod behind it answers', () => {
    expect(urlsOf(world, 'Ingress', 'default/shop')).toEqual(['http://shop.example/', 'http://shop.example/api'])
    expect(visit(world, 'http://shop.example/', 0)).toMatchObject({
      access: { type: 'assumed-name', port: 30080 },
      pod: expect.stringMatching(/^default\/web-/),
      proxy: expect.stringContaining('ingress'),
    })
    expect(podsAt(world, 'http://shop.example:30080/').size).toBe(3)
  })

  test('a rule without a host has the address of its controller, if there is one', () => {
    const [url] = urlsOf(world, 'Ingress', 'default/any')
    expect(visit(world, url!, 0)).toMatchObject({ access: { type: 'direct' }, result: { body: 'web\n' } })
    expect(urlsOf(world, 'Ingress', 'default/other')).toEqual(['http://other.example/'])
  })

  test('an error of the proxy is its own, and has a cause', () => {
    const { result, pod, proxy } = visit(world, 'http://shop.example/api', 0)
    expect([result, pod]).toMatchObject([{ code: 503 }, proxy])
    expect(why(world, 'http://shop.example/api')).toMatch(/Service.*api/)
    expect(visit(world, 'http://other.example/', 0).result).toEqual({ error: 'no-such-host' })
    expect(why(world, 'http://other.example/')).toMatch(/class/i)
  })

  test('redirects are followed, but not for ever', () => {
    expect(visit(world, 'http://old.example/', 0)).toMatchObject({
      url: 'http://shop.example/',
      redirects: [{ url: 'http://old.example/', code: 301 }],
    })
    expect(visit(world, 'http://loop.example/', 0).result).toEqual({ error: 'redirect-loop' })
  })

  test('HTTPS answers, with a certificate that a browser would not trust', () => {
    expect(urlsOf(world, 'Ingress', 'default/safe')).toEqual(['https://safe.example/'])
    expect(visit(world, 'https://safe.example/', 0)).toMatchObject({ isUntrusted: true, result: { code: 200 } })
  })
})

test('an HTTPRoute is opened at the port of its listener', () => {
  const object = (kind: string, name: string, spec: object) =>
    `echo '${JSON.stringify({ apiVersion: 'gateway.networking.k8s.io/v1', kind, metadata: { name }, spec })}' | kubectl apply -f -`
  const route = { parentRefs: [{ name: 'edge' }], rules: [{ backendRefs: [{ name: 'web', port: 80 }] }] }
  const world = worldAfter(
    ['gateway-controller'],
    ...app('web'),
    object('Gateway', 'edge', {
      gatewayClassName: 'generic',
      listeners: [{ name: 'http', protocol: 'HTTP', port: 8080 }],
    }),
    object('HTTPRoute', 'named', { ...route, hostnames: ['shop.example'] }),
    object('HTTPRoute', 'any', route),
  )
  const urls = ['named', 'any'].flatMap((name) => urlsOf(world, 'HTTPRoute', `default/${name}`))
  expect(urls[0]).toBe('http://shop.example:8080/')
  const answered = { result: { body: 'web\n' }, pod: expect.stringMatching(/^default\/web-/) }
  expect(urls.map((url) => visit(world, url, 0))).toMatchObject([answered, answered])
})

test('on the laptop, localhost leads to Ingresses and to containers', () => {
  const it = cluster({ preset: 'laptop' })
  const ingress = 'kubectl create ingress web --rule=web.localhost/*=web:80 --rule=shop.example/*=web:80'
  for (const line of [...app('web'), ingress, 'docker run -d -p 8080:80 nginx'])
    expect(it.run(line), line).toMatchObject({ code: 0 })
  it.advance(60_000)
  const world = it.world()
  const answered = { result: { body: 'web\n' }, pod: expect.stringMatching(/^default\/web-/) }
  const visits = urlsOf(world, 'Ingress', 'default/web').map((url) => visit(world, url, 0))
  expect(visits).toMatchObject([answered, answered])
  expect(urlsOf(world, 'localhost', '')).toEqual(['http://localhost:8080/'])
  expect(visit(world, 'http://localhost:8080/', 0)).toMatchObject({ result: { code: 200 }, pod: undefined })
})

test('WordPress is the shop only behind the Service web', () => {
  const wordpress = (name: string, database: string) => [
    `kubectl run ${name} --image=wordpress:6.8 --env=WORDPRESS_DB_HOST=${database}`,
    `kubectl expose pod ${name} --port=80`,
  ]
  const database = ['kubectl run db --image=mysql:8.4 --env=MYSQL_ROOT_PASSWORD=x', 'kubectl expose pod db --port=3306']
  const open = worldAfter([], ...database, ...wordpress('web', 'db'), ...wordpress('blog', 'db'))
  expect(visit(open, 'http://web/', 0).shop).toMatchObject({ outcome: 'shop' })
  expect(visit(open, 'http://blog/', 0)).toMatchObject({ result: { code: 200 }, shop: undefined })
  const closed = worldAfter([], ...wordpress('web', 'db'))
  expect(visit(closed, 'http://web/', 0).shop).toMatchObject({ outcome: 'database-error' })
  expect(why(closed, 'http://web/')).toMatch(/db/)
})

test.each([
  ['web', 'http://web/'],
  ['localhost:8080/a?b#c', 'http://localhost:8080/a?b'],
  ['HTTPS://user:secret@Shop.example', 'https://shop.example/'],
  ['javascript:alert(1)', undefined],
  ['file:///etc/hosts', undefined],
  ['two words', undefined],
])('the typed address %s', (text, url) => expect(typedUrlOf(text)?.href).toBe(url))

test('JSON is indented only if that changes no value, and if it is not deeply nested', () => {
  const deep = '['.repeat(3000) + ']'.repeat(3000)
  expect(readableText(deep)).toBe(deep)
  expect(readableText('{"a":1}\n')).toBe('{\n  "a": 1\n}')
  expect(readableText('{"a":12345678901234567890}')).toBe('{"a":12345678901234567890}')
})
