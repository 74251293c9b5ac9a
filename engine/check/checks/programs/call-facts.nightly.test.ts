import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { imageOf, manifest } from '../exhaustive-fixtures.ts'
import { checkPrograms, HOOK, NO_FAILURES, PROBE, restartOf, server, USERS } from './fixtures.ts'

const SOUND = { ...PROBE, ...HOOK }
const RELEASE = { ...USERS, ...restartOf('web'), ...NO_FAILURES }
const CACHE = server('cache', SOUND, { replicas: 1 })

const web = (container, pod = {}) => server('web', { ...SOUND, ...container }, { replicas: 1, pod })
const calling = (value) => ({ env: [{ name: 'BACKEND_URL', value }] })
const policy = (app, spec) =>
  manifest('networking.k8s.io/v1', 'NetworkPolicy', app, { spec: { podSelector: { matchLabels: { app } }, ...spec } })
const cacheAdmits = (app) => policy('cache', { ingress: [{ from: [{ podSelector: { matchLabels: { app } } }] }] })
const verdictOf = (spec, objects) => checkPrograms(spec, objects).verdicts[0]
const running = (...commands) => ({ ...RELEASE, steps: commands.map((run) => ({ run })) })

describe('a Pod makes the calls of its own template', () => {
  const objects = [...web(calling('http://cache')), ...CACHE]
  const setUrl = (url) => `kubectl set env deployment/web BACKEND_URL=${url}`

  test.each([
    ['http://cash', ['web does not need cash']],
    ['http://cache:81', ['web does not need cache:81']],
    ['http://cache.default', 'held'],
    ['https://api.stripe.com', 'held'],
  ])('after a release with %s', (url, verdict) => {
    expect(verdictOf(running(setUrl(url)), objects)).toEqual(verdict)
  })

  test('also if the probe requests the path of the users', () => {
    const probed = web({ ...calling('http://cache'), readinessProbe: { httpGet: { path: '/', port: 80 } } })
    expect(verdictOf(running(setUrl('http://cash')), [...probed, ...CACHE])).toEqual(['web does not need cash'])
  })

  test('kubectl apply releases a second version', () => {
    const applying = (url) => running(`echo '${JSON.stringify(web(calling(url))[0])}' | kubectl apply -f -`)
    expect(verdictOf(applying('http://cash'), objects)).toEqual(['web does not need cash'])
    expect(verdictOf(applying('http://cache:80'), objects)).toBe('held')
  })

  test('a wrong address counts even if a later step corrects it, and no revision keeps it', () => {
    const forgetful = server('web', { ...SOUND, ...calling('http://cache') }, { spec: { revisionHistoryLimit: 0 } })
    const spec = running(`${setUrl('http://cash')} && kubectl rollout status deployment/web`, setUrl('http://cache'))
    expect(verdictOf(spec, [...forgetful, ...CACHE])).toEqual(['web does not need cash'])
  })

  test('a changed Secret gives the new Pods another call', () => {
    const settings = manifest('v1', 'Secret', 'settings', { stringData: { BACKEND_URL: 'http://cache' } })
    const patch = `kubectl patch secret settings -p '{"stringData":{"BACKEND_URL":"http://store"}}'`
    const configured = [...web({ envFrom: [{ secretRef: { name: 'settings' } }] }), ...CACHE, settings]
    const spec = running(
      `${patch} && kubectl rollout restart deployment/web`,
      'kubectl scale deploy/store --replicas=0',
    )
    expect(verdictOf(spec, [...configured, ...server('store', SOUND)])).toEqual(['web does not need store'])
  })

  test('the new Pods no longer call the old address', () => {
    const spec = running(
      `${setUrl('http://store')} && kubectl rollout status deployment/web && sleep 40 && kubectl delete service cache`,
    )
    expect(verdictOf({ ...spec, duration: '80s' }, [...objects, ...server('store', SOUND)])).toBe('held')
  })

  test('an unknown host that the manifests already had is left to the lints', () => {
    expect(verdictOf(running('kubectl set env deployment/web COLOR=red'), web(calling('http://elsewhere')))).toBe(
      'held',
    )
  })

  test('a changed ConfigMap reaches only the containers that start afterwards', () => {
    const settings = manifest('v1', 'ConfigMap', 'settings', { data: { BACKEND_URL: 'http://cache' } })
    const configured = [...web({ envFrom: [{ configMapRef: { name: 'settings' } }] }), ...CACHE, settings]
    const patch = `kubectl patch configmap settings -p '{"data":{"BACKEND_URL":"http://cash"}}'`
    expect(verdictOf(running(`${patch} && kubectl rollout restart deployment/cache`), configured)).toBe('held')
    expect(verdictOf(running(`${patch} && kubectl rollout restart deployment/web`), configured)).toEqual([
      'web does not need cash',
    ])
  })
})

describe('an address in a mounted file', () => {
  const file = manifest('v1', 'ConfigMap', 'file', { data: { 'app.toml': '[cache]\nhost = "cache"\nport = 80\n' } })
  const mount = { volumeMounts: [{ name: 'file', mountPath: '/config' }] }
  const pod = { volumes: [{ name: 'file', configMap: { name: 'file' } }] }
  const objects = [...web(mount, pod), ...CACHE, file]

  test.each([
    ['webb', ['web does not need cache']],
    ['web', 'held'],
  ])('whose server admits only %s', (app, verdict) => {
    expect(verdictOf(RELEASE, [...objects, cacheAdmits(app)])).toEqual(verdict)
  })

  test('may be meant for another workload that mounts it', () => {
    const worker = server('worker', { ...SOUND, ...mount }, { replicas: 1, pod })
    expect(verdictOf(RELEASE, [...objects, ...worker, cacheAdmits('worker')])).toBe('held')
  })
})

describe('a call to a container of the same Pod that declares no port', () => {
  const proxy = { name: 'proxy', image: imageOf('proxy'), args: ['--port=5432'] }
  const main = {
    name: 'main',
    image: imageOf('web'),
    ports: [{ containerPort: 80 }],
    env: [{ name: 'DATABASE_URL', value: 'postgres://app@127.0.0.1:5432/shop' }],
    ...SOUND,
  }

  test.each([
    ['exits first', { containers: [main, proxy] }, ['web does not need its container "proxy"']],
    ['is a native sidecar', { containers: [main], initContainers: [{ ...proxy, restartPolicy: 'Always' }] }, 'held'],
  ])('which %s', (_name, pod, verdict) => {
    expect(verdictOf(RELEASE, web({}, pod))).toEqual(verdict)
  })
})

describe('a program that runs to completion', () => {
  const migrate = { name: 'migrate', image: imageOf('migrate'), ...calling('http://cache') }
  const template = { metadata: { labels: { app: 'migrate' } }, spec: { restartPolicy: 'Never', containers: [migrate] } }
  const job = manifest('batch/v1', 'Job', 'migrate', { spec: { backoffLimit: 0, template } })
  const SUCCEEDS = {
    expect: [{ eventually: { kind: 'Job', metadata: { name: 'migrate' }, status: { succeeded: 1 } } }],
  }

  test('a Job fails if it cannot make its call, unless a rule says that it needs nothing', () => {
    const objects = [job, ...CACHE, cacheAdmits('web')]
    const { verdicts, text } = checkPrograms(SUCCEEDS, objects)
    expect(verdicts).toEqual([['migrate does not need cache']])
    expect(text).toContain('needs: []')
    const images = [{ match: 'registry.example.com/migrate', needs: [] }]
    expect(verdictOf({ ...SUCCEEDS, images }, objects)).toBe('held')
  })

  test('a Job that the policy admits succeeds', () => {
    expect(verdictOf(SUCCEEDS, [job, ...CACHE, cacheAdmits('migrate')])).toBe('held')
  })

  test.each([
    ['webb', ['container "migrate" of web does not need cache']],
    ['web', 'held'],
  ])('an init container whose server admits only %s', (app, verdict) => {
    const spec = { ...restartOf('web'), expect: [{ eventually: "rolledOut('deployment/web')" }] }
    expect(verdictOf(spec, [...web({}, { initContainers: [migrate] }), ...CACHE, cacheAdmits(app)])).toEqual(verdict)
  })
})

test.each([
  ['api.stripe.com', '10.0.0.0/8', ['web does not need api.stripe.com or that host has a private address']],
  ['api.stripe.com', '0.0.0.0/0', 'held'],
  ['api.stripe.com', '198.51.100.0/24', 'held'],
  ['payments.corp.internal', '10.0.0.0/8', 'held'],
])('a call to %s with egress to %s', (host, cidr, verdict) => {
  const egress = [{ ports: [{ port: 53, protocol: 'UDP' }] }, { to: [{ ipBlock: { cidr } }], ports: [{ port: 443 }] }]
  const objects = [...web(calling(`https://${host}`)), policy('web', { policyTypes: ['Egress'], egress })]
  expect(verdictOf(RELEASE, objects)).toEqual(verdict)
})

test.each([
  [1, 'held'],
  [0, ['import does not need cache']],
])('a Job whose server has %i replicas', (replicas, verdict) => {
  const containers = [{ name: 'main', image: imageOf('import'), ...calling('http://cache') }]
  const job = manifest('batch/v1', 'Job', 'import', {
    spec: { template: { spec: { restartPolicy: 'Never', containers } } },
  })
  const spec = { expect: [{ eventually: { kind: 'Job', status: { succeeded: 1 } } }] }
  expect(verdictOf(spec, [job, ...server('cache', SOUND, { replicas })])).toEqual(verdict)
})

test.each([
  ['a server that calls others too', calling('http://store'), 'held'],
  ['a server that calls nothing', {}, ['import does not need cache']],
])('a Job that loads a whole ConfigMap, which names %s', (_title, ofCache, verdict) => {
  const settings = manifest('v1', 'ConfigMap', 'settings', { data: { CACHE_URL: 'http://cache' } })
  const containers = [{ name: 'main', image: imageOf('import'), envFrom: [{ configMapRef: { name: 'settings' } }] }]
  const jobTemplate = { spec: { backoffLimit: 0, template: { spec: { restartPolicy: 'Never', containers } } } }
  const cronJob = manifest('batch/v1', 'CronJob', 'import', { spec: { schedule: '* * * * *', jobTemplate } })
  const spec = {
    duration: '3m',
    steps: [{ run: 'kubectl scale deployment/cache --replicas=0' }],
    expect: [{ never: 'jobs.exists(j, j.status.?failed.orValue(0) > 0)' }],
  }
  const servers = [...server('cache', { ...SOUND, ...ofCache }), ...server('store', SOUND)]
  expect(verdictOf(spec, [cronJob, settings, ...servers])).toEqual(verdict)
})
