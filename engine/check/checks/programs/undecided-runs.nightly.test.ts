import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import '../../../parts/index.ts'
import { checkPrograms, HOOK, NO_FAILURES, PROBE, restartOf, server, USERS } from './fixtures.ts'

const WEB = 'registry.example.com/web'

describe('the last Pod', () => {
  const LONG_HOOK = { ...PROBE, lifecycle: { preStop: { sleep: { seconds: 20 } } } }
  const DELETION = { ...USERS, ...NO_FAILURES, steps: [{ fault: 'PodDeletion', target: 'app=web' }] }
  const single = server('web', LONG_HOOK, { replicas: 1 })

  test('a pass that needs the replacement to be ready before the hook ends is conditional', () => {
    const { verdicts, findings, text } = checkPrograms(DELETION, single)
    expect(verdicts).toEqual([['a new Pod of Deployment default/web is ready before the last one stops']])
    expect(findings).toMatchObject([{ rule: 'check-conditional', severity: 'warning' }])
    expect(text).toContain('two replicas')
  })

  test.each([
    ['a second replica', DELETION, server('web', LONG_HOOK)],
    ['a stated start', { ...DELETION, images: [{ match: WEB, startup: '5s' }] }, single],
    ['a release that surges', { ...DELETION, ...restartOf('web') }, single],
  ])('it holds with %s', (_title, spec, objects) => {
    expect(checkPrograms(spec, objects).verdicts).toEqual(['held'])
  })

  test('it does not affect an expectation whose traffic goes elsewhere, or one that allows failures', () => {
    const traffic = [...USERS.traffic, { name: 'others', url: 'http://api/', rate: '5/s' }]
    const expectations = [{ always: "failedRequests('others') == 0" }, { always: "failedRequests('users') < 100000" }]
    const { verdicts } = checkPrograms({ ...DELETION, traffic, expect: expectations }, [
      ...single,
      ...server('api', PROBE),
    ])
    expect(verdicts).toEqual(['held', 'held'])
  })

  test('it affects an error budget, because every request fails without the last Pod', () => {
    const budgets = [{ always: "failedRequests('users') <= 10" }, { never: "errorRate('users', '10s') > 0.5" }]
    const conditional = [expect.stringContaining('is ready before the last one stops')]
    expect(checkPrograms({ ...DELETION, expect: budgets }, single).verdicts).toEqual([conditional, conditional])
  })

  test('an expectation that measures no requests is not affected', () => {
    const expectations = [...NO_FAILURES.expect, { eventually: 'ready' }]
    expect(checkPrograms({ ...DELETION, expect: expectations }, single).verdicts[1]).toBe('held')
  })
})

test('a run in which a slower program keeps a later step from running is no pass', () => {
  const spec = {
    duration: '40s',
    steps: [
      { run: 'kubectl delete pod -l app=web' },
      { run: 'kubectl scale deployment/web --replicas=3', after: '1s' },
    ],
    expect: [{ always: "pods.labelled('app=web').size() < 9" }],
  }
  const objects = server('web', PROBE, { pod: { terminationGracePeriodSeconds: 36000 } })
  expect(checkPrograms(spec, objects).verdicts).toEqual([['your programs behave like their plain stand-ins']])
  const images = [{ match: WEB, onSigterm: 'drain' }]
  expect(checkPrograms({ ...spec, images }, objects).verdicts).toEqual(['held'])
})

describe('probes that make calls', () => {
  const env = [{ name: 'CACHE_URL', value: 'http://cache' }]
  const NO_RESTARTS = {
    duration: '80s',
    steps: [{ run: 'kubectl scale deployment/cache --replicas=0' }],
    expect: [{ always: "pods.labelled('app=web').all(p, p.status.containerStatuses.all(c, c.restartCount == 0))" }],
  }
  const objects = (livenessProbe) => [...server('web', { ...HOOK, env, livenessProbe }), ...server('cache', PROBE)]
  const overHttp = objects({ httpGet: { path: '/health', port: 80 } })

  test('a liveness probe may need the server that is down, and the advice settles that', () => {
    const { verdicts, text } = checkPrograms(NO_RESTARTS, overHttp)
    expect(verdicts).toEqual([['the probes of web do not need cache']])
    const images = parse(/write `images: (.*)`/.exec(text)[1])
    expect(images).toEqual([{ match: WEB, paths: { '/*': { calls: ['http://cache/'] }, '/health': {} } }])
    expect(checkPrograms({ ...NO_RESTARTS, ...USERS, images }, overHttp).verdicts).toEqual(['held'])
  })

  test.each([
    ['cache', ['the probes of web do not need cache']],
    ['localhost', 'held'],
  ])('a command that asks %s gives %j', (host, verdict) => {
    const command = ['redis-cli', '-h', host, 'ping']
    expect(checkPrograms(NO_RESTARTS, objects({ exec: { command } })).verdicts).toEqual([verdict])
  })

  test('the advice for a command that asks a server does not say that the requests of users call nothing', () => {
    const { text } = checkPrograms(NO_RESTARTS, objects({ exec: { command: ['redis-cli', '-h', 'cache', 'ping'] } }))
    const images = parse(/write `images: (.*)`/.exec(text)[1])
    expect(images).toEqual([{ match: WEB, paths: { '/*': { calls: ['http://cache/'] } } }])
  })

  test('a probe that only connects calls nothing', () => {
    expect(checkPrograms(NO_RESTARTS, objects({ tcpSocket: { port: 80 } })).verdicts).toEqual(['held'])
  })

  test('a slow start of that server makes its outage longer', () => {
    const impatient = objects({ httpGet: { path: '/health', port: 80 }, periodSeconds: 2, failureThreshold: 4 })
    const steps = [
      { run: 'kubectl scale deployment/cache --replicas=0' },
      { run: 'kubectl scale deployment/cache --replicas=2', after: '2s' },
    ]
    const { verdicts } = checkPrograms({ ...NO_RESTARTS, steps }, impatient)
    expect(verdicts).toEqual([[expect.stringMatching(/^cache starts .* or the probes of web do not need cache$/)]])
  })

  test('an outage that is shorter than the probe allows does no harm', () => {
    expect(checkPrograms({ ...NO_RESTARTS, ...restartOf('cache') }, overHttp).verdicts).toEqual(['held'])
  })
})
