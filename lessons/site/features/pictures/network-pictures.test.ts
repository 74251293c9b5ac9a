/** The data of the pictures of a DNS lookup and of HTTP routing, in the cases that no figure of the course covers. */
import { describe, expect, test } from 'vitest'
import { beginHistory } from '#engine/cluster/history.ts'
import { cluster } from '#engine/index.ts'
import { pictureData as dnsLookup } from './dns-lookup/data.ts'
import { pictureData as httpRoute } from './http-route/data.ts'
import type { PictureData, PictureOptions } from './picture.ts'

function clusterAfter(addOns: readonly string[], ...commands: readonly string[]) {
  const it = cluster({ nodes: 1, addOns })
  for (const line of commands) expect(it.run(line), line).toMatchObject({ code: 0 })
  it.advance(15_000)
  return <T>(picture: PictureData<T>, options: PictureOptions = {}): T =>
    structuredClone(picture(it.world(), beginHistory('two-nodes', 1, it.world()), options)).data!
}

const app = (name: string): readonly string[] => [
  `kubectl create deployment ${name} --image=hashicorp/http-echo:1.0 -- /http-echo -text=${name}`,
  `kubectl expose deployment ${name} --port=80 --target-port=5678`,
]

const ingress = (name: string, flags: string): string => `kubectl create ingress ${name} --class=generic ${flags}`

test('an empty cluster has nothing to draw', () => {
  const draw = clusterAfter([])
  expect([draw(dnsLookup), draw(httpRoute)]).toEqual([undefined, undefined])
})

describe('dns-lookup', () => {
  test('stops at the first answer, and names the Service that has the address', () => {
    const { attempts, targets } = clusterAfter([], ...app('web'))(dnsLookup, { subject: 'web.default' })
    expect(attempts.map(({ domain, answer }) => [domain, answer])).toEqual([
      ['default.svc.cluster.local', 'NXDOMAIN'],
      ['svc.cluster.local', 'NOERROR'],
      ['cluster.local', undefined],
      ['example.internal', undefined],
      ['', undefined],
    ])
    expect(targets).toMatchObject([{ owner: { kind: 'Service', name: 'web' } }])
  })

  test.each(['', '--cluster-ip=None'])('draws the Service that answers among many, with the flags "%s"', (flags) => {
    const others = ['a', 'b', 'c', 'd'].map((name) => `kubectl create service clusterip ${name} --tcp=80`)
    const web = ['kubectl run shop --image=nginx', `kubectl expose pod shop --name=web --port=80 ${flags}`]
    const { services } = clusterAfter([], ...others, ...web)(dnsLookup, { subject: 'web' })
    expect(services.map(({ name }) => name)).toEqual(['a', 'b', 'c', 'web'])
  })

  test('sends no query for a name in /etc/hosts', () => {
    const spec = { hostAliases: [{ ip: '192.0.2.1', hostnames: ['db'] }] }
    const draw = clusterAfter([], `kubectl run client --image=nginx --overrides='${JSON.stringify({ spec })}'`)
    expect(draw(dnsLookup, { subject: 'db' })).toMatchObject({
      order: 'hosts-file',
      attempts: [],
      targets: [{ address: '192.0.2.1' }],
    })
  })
})

describe('http-route', () => {
  test('an Ingress without a controller has no address, and its rule is ignored', () => {
    const { rules, trips } = clusterAfter([], ingress('shop', '--rule=shop.example/=web:80'))(httpRoute)
    expect(rules).toMatchObject([{ ignored: 'class: generic', isChosen: false }])
    expect(trips).toMatchObject([{ code: undefined, text: 'no-address' }])
  })

  test('keeps the chosen rule among many, also if it is the default backend', () => {
    const rules = ['a', 'b', 'c', 'd', 'e'].map((path) => `--rule=shop.example/${path}=missing:80`).join(' ')
    const draw = clusterAfter(
      ['ingress-controller'],
      ...app('web'),
      ingress('shop', `${rules} --default-backend=web:80`),
    )
    const fallback = draw(httpRoute, { subject: 'shop.example/other' })
    expect(fallback).toMatchObject({ omitted: 2, trips: [{ code: 200, text: 'web', rule: 3, pod: 0 }] })
    const missing = draw(httpRoute, { subject: 'shop.example/e' })
    expect(missing).toMatchObject({ services: [{ exists: false }], trips: [{ code: 503, rule: 3, service: 0 }] })
  })

  test('keeps the Pods that a wrong selector misses, but not those of other Services', () => {
    const draw = clusterAfter(
      ['ingress-controller'],
      ...app('web'),
      ...app('api'),
      'kubectl set selector service web app=shop',
      ingress('shop', '--rule=shop.example/=web:80'),
    )
    expect(draw(httpRoute)).toMatchObject({
      services: [{ wiring: 'app=shop :5678', pods: [{ isReady: true, isEndpoint: false, wiring: 'app=web' }] }],
      trips: [{ code: 503, pod: undefined }],
    })
  })

  test('names the missing Secret of an HTTPS request', () => {
    const draw = clusterAfter(['ingress-controller'], ingress('shop', '--rule=shop.example/=web:80,tls=shop-tls'))
    expect(draw(httpRoute, { subject: 'https://shop.example/' }).secret).toEqual({ name: 'shop-tls', exists: false })
    expect(draw(httpRoute, { subject: 'shop.example/' }).secret).toBeUndefined()
  })

  test('follows a request to the canary that really gets it', () => {
    const annotations = ['canary=true', 'canary-weight=50'].map(
      (one) => `--annotation=nginx.ingress.kubernetes.io/${one}`,
    )
    const draw = clusterAfter(
      ['ingress-controller'],
      ...app('stable'),
      ...app('canary'),
      ingress('stable', '--rule=shop.example/=stable:80'),
      ingress('canary', `--rule=shop.example/=canary:80 ${annotations.join(' ')}`),
    )
    const { rules, trips } = draw(httpRoute, { requests: '20' })
    const pairs = new Set(trips.map(({ rule, text }) => `${rules[rule!]!.owner}: ${text}`))
    expect(pairs).toEqual(new Set(['Ingress stable: stable', 'Ingress canary: canary']))
  })
})
