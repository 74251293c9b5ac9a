/** What the reports say about a Check with traffic. */
import { beforeAll, describe, expect, test } from 'vitest'
import { amountText, percentText } from '../../../engine/check/findings/checks/traffic-results.ts'
import { reportJson } from '../../../engine/check/report/results/json.ts'
import { outputsOf } from '../../../tests/helpers/report-outputs.ts'
import { reportFiles } from './files.ts'
import { annotations } from './github.ts'
import { reportText } from './text.ts'

/** Its Pod can serve 100 requests a second. */
const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: 'ghcr.io/acme/web:1', ports: [{containerPort: 80}], resources: {limits: {cpu: 1, memory: 200Mi}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: hunter2-marker}}
`

const SHOP = { name: 'shop', url: 'http://web/', rate: '20/s' }

async function checked(changes) {
  const spec = {
    runs: 1,
    duration: '2m',
    images: [{ match: 'ghcr.io/acme/web:1', request: { cpu: '10ms' }, queue: 20 }],
    traffic: [SHOP],
    expect: [{ always: "errorRate('shop', '10s') < 0.01" }],
    ...changes,
  }
  const document = JSON.stringify({ apiVersion: 'kubefold/v1', kind: 'Check', metadata: { name: 'a' }, spec })
  const { report, all } = await outputsOf({ 'app/check.yaml': `${WEB}---\n${document}` }, undefined, {
    isStatic: false,
  })
  const context = { readSource: () => undefined, page: '' }
  const [markdown, sarif, junit, html] = await Promise.all(
    reportFiles('a.md,a.sarif,a.xml,a.html').map(({ format }) => format(report, 1, context)),
  )
  const text = reportText(report, { color: false, verbose: true })
  const github = decodeURIComponent(annotations(report).join('\n'))
  const json = reportJson(report, 1).checks[0]
  return { text, html, json, all, formats: [text, markdown, sarif, junit, html, github] }
}

const PEAK = { after: '20s', traffic: 'shop', rate: '200/s' }

describe('twice the capacity for 40 seconds', () => {
  let result: Awaited<ReturnType<typeof checked>>
  beforeAll(async () => {
    result = await checked({ steps: [PEAK, { after: '40s', traffic: 'shop', rate: '20/s' }] })
  })

  test('counts the failures after the violation too', () => {
    const { counterexample, traffic } = result.json
    // The expectation breaks within one window of the step.
    expect(counterexample.atSeconds).toBeLessThan(30)
    expect(traffic).toMatchObject([
      {
        failed: expect.closeTo(4000, -2),
        peakRate: 200,
        failures: { errorRate: expect.closeTo(0.5), seconds: expect.closeTo(40, 0), ended: true },
      },
    ])
  })

  test('continues the timeline apart from the one that ends with the violation', () => {
    const { timeline, laterTimeline } = result.json.counterexample
    expect(timeline.map(({ actor }) => actor)).toEqual(['traffic', 'traffic', 'violation'])
    expect(laterTimeline.map(({ message }) => message)).toEqual([
      'shop changes to 20/s',
      'requests of shop no longer fail',
    ])
  })

  test('has the impact, the cause and the assumed timeout in every format', () => {
    for (const output of result.formats) {
      expect(output).toContain('50% of the requests of shop failed for')
      expect(output).toContain('1 Pod received 200 requests a second and could serve 100')
      expect(output).toMatch(/timeout.*30s|30s.*timeout/)
    }
  })

  test('describes each plot in text', () => {
    expect(result.html).toContain('Requests of shop per second. Sent: between 20 and 200, and 20 at the end.')
    expect(result.html).toContain('Replicas of Deployment default/web. Ready: always 1.')
    expect(result.json.series.markers.map(({ type }) => type)).toEqual(['step', 'violation', 'step'])
  })
})

test('an overload that stays is not reported as recovered, and its load includes retries', async () => {
  const { text, json } = await checked({ traffic: [{ ...SHOP, retries: 1 }], steps: [PEAK] })
  expect(text).toMatch(/failed for at least 2m .*It had not recovered/)
  // The load L solves L = 200 + 200 (1 - 100 / L).
  expect(text).toMatch(/received 34\d requests a second, retries included, and could serve 100/)
  expect(json.series.traffic[0].rate.length).toBeLessThanOrEqual(240)
})

test('failures that end with the traffic are no recovery', async () => {
  const { text } = await checked({ steps: [PEAK, { after: '40s', traffic: 'shop', rate: '0/s' }] })
  expect(text).toContain('It had not recovered by the last request, at 1m.')
})

test('a fault comes before the failures that it causes', async () => {
  const { json } = await checked({ steps: [{ after: '20s', fault: 'ContainerCrash', target: 'app=web' }] })
  expect(json.counterexample.timeline.slice(0, 2)).toMatchObject([
    { atSeconds: 20, actor: 'fault' },
    { atSeconds: 20, message: 'requests of shop begin to fail' },
  ])
})

test('an OOM kill comes before the failures that it causes', async () => {
  const { json } = await checked({
    images: [{ match: 'ghcr.io/acme/web:1', request: { cpu: '10ms', memory: '1Mi' } }],
    steps: [PEAK, { after: '5s', traffic: 'shop', rate: '20/s' }],
  })
  expect(json.counterexample.spread.map(({ type }) => type).join()).toMatch(
    /^cpu-saturated,oom-killed,aborted,.*no-endpoints$/,
  )
})

test('slow requests have a cause although none fails', async () => {
  const { text } = await checked({
    steps: [{ after: '20s', image: 'ghcr.io/acme/web:1', request: { latency: '2s' } }],
    expect: [{ always: "latency('shop', 0.99, '10s') < duration('1s')" }],
  })
  expect(text).toMatch(/None of the [\d,]+ requests of shop failed/)
  expect(text).toContain('+20s  Deployment default/web was slow to answer, so requests took up to 2s.')
})

test('a held Check has the worst of all runs in every format, and the chart of a run without faults', async () => {
  const { formats, json } = await checked({
    runs: 8,
    faults: { kinds: ['ContainerCrash'], max: 1 },
    expect: [{ always: "failedRequests('shop') < 2000" }],
  })
  expect(json.expectations).toMatchObject([{ verdict: 'held' }])
  expect(Math.max(...json.series.traffic[0].errorRate)).toBe(0)
  for (const output of formats)
    expect(output).toMatch(/shop: 2,400 requests in a run, up to 20 a second\\?\. At worst, 100% failed for/)
})

test('the steps in a chart are escaped and masked', async () => {
  const { html, all, json } = await checked({ steps: [{ run: "echo '<img src=x>' hunter2-marker" }] })
  expect(json.series.markers).toMatchObject([{ message: "echo '<img src=x>' ***" }])
  expect(html).not.toContain('<img')
  expect(all).not.toContain('hunter2')
})

test('a chart says what it leaves out, and has no latency where nothing was sent', async () => {
  const idle = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => ({ ...SHOP, name, rate: '0/s' }))
  const { html, text, json } = await checked({ traffic: [SHOP, ...idle] })
  expect(json.series.traffic[1].p99Seconds[0]).toBeNull()
  expect(text).toContain('Traffic f: no request was sent.')
  expect(html).toContain('Not shown: 2 more traffic sources.')
  expect(html).not.toMatch(/NaN|Infinity/)
})

test('without traffic, only a Check with an autoscaled pool has a chart', async () => {
  const spec = {
    traffic: undefined,
    duration: '5m',
    expect: [{ always: 'true' }],
    steps: [{ after: '10s', run: 'kubectl scale deployment web --replicas=4' }],
  }
  expect((await checked(spec)).json).not.toHaveProperty('series')
  const { json, html } = await checked({ ...spec, nodes: [{ count: 1, cpu: 3, autoscale: { min: 1, max: 2 } }] })
  expect([...new Set(json.series.nodes.ready)]).toEqual([1, 2])
  expect(html).toContain('Replicas of Deployment default/web. Ready: between 1 and 4')
})

test('numbers keep the digits that matter', () => {
  expect([0, 0.254, 12.4, 1_234_567].map(amountText)).toEqual(['0', '0.25', '12', '1,234,567'])
  expect([0, 1e-7, 0.0014, 0.143, 0.996, 1].map(percentText)).toEqual(['0%', '<0.01%', '0.14%', '14%', '99.6%', '100%'])
})
