import { describe, expect, test } from 'vitest'
import { openShared } from '../../../cluster/history.ts'
import { presetWorld } from '../../../cluster/presets/presets.ts'
import { withoutOptimizations } from '../../../std/cache.ts'
import { totalsOf } from '../../../traffic/statistics.ts'
import { durationOf } from '../file/check-file.ts'
import { checkWith, HOLDS } from '../fixtures.ts'
import { stepsText } from '../verdicts/counterexample.ts'
import {
  alwaysYaml,
  autoscalerYaml,
  HALF_A_CORE,
  runTrafficCheck,
  SHOP_INGRESS,
  serverYaml,
  shopTraffic,
} from './fixtures.ts'
import '../../../parts/index.ts'

const FEW_ERRORS = "errorRate('shop', '1m') < 0.01"

const HEALTHY = {
  images: '[{match: acme/web, request: {cpu: 0.5ms, latency: 20ms}}]',
  traffic: shopTraffic('100/s'),
  expect: alwaysYaml(FEW_ERRORS),
}

const answers = (status: number, after: string) => `{after: ${after}, image: acme/web, paths: {/: {status: ${status}}}}`

describe('measurements', () => {
  test('compare with ints and doubles', () => {
    const conditions = [
      "errorRate('shop', '1m') == 0",
      "failedRequests('shop') == 0.0",
      "throughput('shop', '1m') == 0.5",
      "throughput('shop', '10s') < 1",
      "latency('shop', 0.5, '1m') == duration('20.5ms')",
    ]
    const result = runTrafficCheck({ ...HEALTHY, traffic: shopTraffic('30/m'), expect: alwaysYaml(...conditions) })
    expect(result).toMatchObject({ text: '', verdicts: conditions.map(() => 'held') })
  })

  test('the API server still refuses == of an int and a double', () => {
    const policy = `---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: a}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
  validations: [{expression: 1 == 1.0}]
`
    expect(runTrafficCheck({ expect: alwaysYaml('1 == 1.0') }, policy).text).toMatch(
      /ValidatingAdmissionPolicy a: .*no matching overload for '_==_'/,
    )
  })

  test.each(['1s', '5m'])('an outage of 3s after %s is 5 percent of a minute', (after) => {
    const steps = `[${answers(500, after)}, ${answers(200, '3s')}]`
    const bounds = `[{always: "errorRate('shop', '1m') < 0.051"}, {sometimes: "errorRate('shop', '1m') > 0.049"}]`
    expect(runTrafficCheck({ ...HEALTHY, steps, expect: bounds }).verdicts).toEqual(['held', 'held'])
  })

  test('the last requests of a run count', () => {
    const { observed } = runTrafficCheck({ ...HEALTHY, steps: `[${answers(500, '60s')}]`, duration: '62s' })
    expect(observed).toBe("errorRate('shop', '1m') is 0.0333 (200 of 6000 requests failed)")
  })

  test('an expectation after a change of rate applies from the end of the ramp', () => {
    const steps = '[{name: peak, traffic: shop, rate: 1000/s, over: 5m}]'
    const { verdicts } = runTrafficCheck({
      ...HEALTHY,
      steps,
      expect: `[{always: "throughput('shop', '5s') > 950", after: peak}]`,
    })
    expect(verdicts).toEqual(['held'])
  })

  test.each([
    [`steps: [{traffic: shop, rate: 0, over: 10m}, {run: date}], ${HOLDS}`, 730_000],
    [`steps: [{fault: NodeCrash, target: node-1, duration: 5m}], ${HOLDS}`, 430_000],
    [`expect: ${alwaysYaml("errorRate('shop', '30m') < 0.1")}`, 1_800_000],
  ])('the default duration covers %s', (spec, duration) => {
    expect(durationOf(checkWith(`traffic: ${HEALTHY.traffic}, ${spec}`))).toBe(duration)
  })
})

describe('a pass claims only what was tested', () => {
  test.each([shopTraffic('0/s'), shopTraffic('5/s', 'from: app=missing')])('%s reaches no expectation', (traffic) => {
    const forms = [{ always: FEW_ERRORS }, { never: "failedRequests('shop') > 0" }, { eventually: FEW_ERRORS }]
    const { verdicts, text } = runTrafficCheck({ traffic, expect: JSON.stringify(forms) })
    expect(verdicts).toEqual(forms.map(() => 'not reached'))
    expect(text).toContain('no requests of the traffic "shop"')
  })

  const scale = (name: string, replicas: number) =>
    `{after: 70s, run: kubectl scale deploy/${name} --replicas=${replicas}}`

  test.each([
    ['undecided', 1, [scale('client', 0)], []],
    ['undecided', 1, [scale('client', 0), scale('client', 1)], []],
    ['broken', 1, [scale('client', 0), scale('client', 1), scale('web', 0)], []],
    ['held', 1, ['{fault: PodDeletion, target: app=client}'], ["throughput('shop', '1m') > 4"]],
    ['held', 0, [scale('client', 1)], []],
  ])(
    'errorRate is %s with %i clients, the steps %j and the other conditions %j',
    (verdict, replicas, steps, others) => {
      const fields = {
        traffic: shopTraffic('5/s', 'from: app=client'),
        steps: `[${steps.join()}]`,
        expect: alwaysYaml(FEW_ERRORS, ...others),
      }
      const { verdicts, text } = runTrafficCheck(fields, serverYaml('web') + serverYaml('client', { replicas }))
      expect(verdicts[0]).toBe(verdict)
      expect(text.includes('no client Pod')).toBe(verdict === 'undecided')
    },
  )

  test('nothing holds without the load of a source that selects no Pod', () => {
    const fields = { traffic: shopTraffic('5/s', 'from: app=missing'), expect: alwaysYaml('ready') }
    expect(runTrafficCheck(fields).expectations).toMatchObject([
      { verdict: 'undecided', reason: expect.stringContaining('selected no running Pod') },
    ])
  })

  test('"eventually" does not hold because the requests have stopped', () => {
    const steps = `[${answers(500, '70s')}, {traffic: shop, rate: 0/s}]`
    const { expectations } = runTrafficCheck({ ...HEALTHY, steps, expect: `[{eventually: "${FEW_ERRORS}"}]` })
    expect(expectations).toMatchObject([
      { verdict: 'undecided', reason: expect.stringContaining('had sent no requests') },
    ])
  })

  test.each([
    [200, 500, 'eventually', 'broken'],
    [500, 200, 'always', 'held'],
  ])('"after" a change from status %i to %i, "%s" ignores earlier requests', (first, second, form, verdict) => {
    const steps = `[${answers(first, '0s')}, ${answers(second, '2m, name: change')}]`
    expect(
      runTrafficCheck({ ...HEALTHY, steps, expect: `[{${form}: "${FEW_ERRORS}", after: change}]` }).verdicts,
    ).toEqual([verdict])
  })

  test('a good latency mentions the requests that failed', () => {
    const fast = { ...HEALTHY, expect: alwaysYaml("latency('shop', 0.99, '1m') < duration('1s')") }
    expect(runTrafficCheck(fast).expectations[0]).not.toHaveProperty('reason')
    expect(runTrafficCheck({ ...fast, steps: `[${answers(500, '5s')}]` }).expectations).toMatchObject([
      { verdict: 'held', reason: expect.stringContaining('requests of "shop" failed') },
    ])
  })
})

describe('guesses', () => {
  const LIMITED = serverYaml('web', { container: HALF_A_CORE })
  const QUEUE_LENGTH = autoscalerYaml(
    '{type: External, external: {metric: {name: jobs}, target: {type: Value, value: 5}}}',
  )
  const FLOOD = { ...HEALTHY, traffic: shopTraffic('50000/s') }

  test.each([
    ['the cost of a request (0.2ms) is a guess', { images: '[]' }, LIMITED],
    ['the size of the nodes is a guess', {}, serverYaml('web')],
    ['a metric of HorizontalPodAutoscaler default/web is not modelled', {}, LIMITED + QUEUE_LENGTH],
  ])('an overload is no error if %s', (reason, fields, manifests) => {
    expect(runTrafficCheck({ ...FLOOD, ...fields }, manifests).expectations).toMatchObject([
      { verdict: 'undecided', reason: expect.stringContaining(reason) },
    ])
  })

  test('an overload by given numbers, and an outage without any, are errors', () => {
    expect(runTrafficCheck(FLOOD, LIMITED).verdicts).toEqual(['broken'])
    expect(runTrafficCheck({ ...FLOOD, nodes: '[{count: 2, cpu: 2}]' }).verdicts).toEqual(['broken'])
    expect(
      runTrafficCheck({ ...HEALTHY, images: '[]', steps: '[{run: kubectl scale deploy/web --replicas=0}]' }).verdicts,
    ).toEqual(['broken'])
  })

  test('a rare path with a given cost does not make an overload certain', () => {
    const images = '[{match: acme/web, paths: {/: {}, /rare: {cpu: 1ms}}}]'
    const traffic = '[{name: rare, url: "http://web/rare", rate: 1/s}, {name: shop, url: "http://web/", rate: 50000/s}]'
    expect(runTrafficCheck({ ...HEALTHY, images, traffic }, LIMITED).verdicts).toEqual(['undecided'])
  })

  test('a number of replicas is an error only if the autoscaler saw a given cost', () => {
    const manifests =
      LIMITED +
      autoscalerYaml('{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}')
    const verdictsOf = (images: string, ...conditions: readonly string[]) =>
      runTrafficCheck(
        { ...HEALTHY, images, expect: JSON.stringify(conditions.map((eventually) => ({ eventually }))) },
        manifests,
      ).expectations
    const counts = [
      "deployments.exists(d, d.metadata.name == 'web' && d.status.?readyReplicas.orValue(0) > 2)",
      'horizontalpodautoscalers.all(h, h.status.desiredReplicas > 2)',
      "pods.labelled('app=web').size() > 2",
    ]
    expect(verdictsOf('[]', ...counts)).toMatchObject(
      counts.map(() => ({ verdict: 'undecided', reason: expect.stringContaining('autoscaled on CPU') })),
    )
    expect(verdictsOf(HEALTHY.images, counts[0]!)).toMatchObject([{ verdict: 'broken' }])
    expect(verdictsOf('[]', 'services.size() > 5')).toMatchObject([{ verdict: 'broken' }])
  })

  const assumed = (...input: Parameters<typeof runTrafficCheck>) =>
    runTrafficCheck(...input)
      .assumptions.filter(({ topic }) => topic === 'traffic')
      .map(({ subject, message }) => `${subject}: ${message}`)

  test('a backend that is not modelled is listed, and leaves answers() undecided', () => {
    const manifests = `${serverYaml('other')}${SHOP_INGRESS}---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: ExternalName, externalName: bucket.example.com}}`
    const fields = {
      traffic: shopTraffic('5/s', '', 'http://shop.example/'),
      expect: alwaysYaml("failedRequests('shop') == 0", "answers('http://shop.example/')"),
    }
    expect(assumed(fields, manifests)).toContainEqual(expect.stringMatching(/^Service default.web: .* not modelled/))
    expect(runTrafficCheck(fields, manifests).verdicts).toEqual(['held', 'undecided'])
  })

  test('each default that was used is listed', () => {
    const images = '[{match: acme/web, paths: {/: {calls: ["http://static/", "pay.example.com:443"]}}}]'
    const manifests = [
      serverYaml('web', { container: 'livenessProbe: {httpGet: {path: /live, port: 80}}' }),
      serverYaml('static', { image: 'nginx:1.27' }),
      serverYaml('idle'),
      SHOP_INGRESS,
      QUEUE_LENGTH,
    ]
    expect(
      assumed({ ...HEALTHY, images, traffic: shopTraffic('5/s', '', 'http://shop.example/') }, manifests.join('')),
    ).toMatchInlineSnapshot(`
      [
        "Deployment default/web: Servers with 0.2ms of CPU for each request, no latency, no limit on concurrency and a queue of 1000.",
        "Deployment default/static: Servers with 0.2ms of CPU for each request (built in), no latency, no limit on concurrency and a queue of 1000.",
        "shop: Sources without a "timeout" wait for 30s.",
        "shop: Without "endpointDelay", the proxy of these sources follows endpoints within 2s. A cloud load balancer takes longer.",
        "/live of Deployment default/web: A probe whose path is not in "paths" costs as much as "request", and calls nothing.",
        "3 nodes with 2 CPUs: Without "nodes", requests get the CPU of these nodes.",
        "HorizontalPodAutoscaler default/web: These autoscalers have a metric that is not modelled, so they did not scale on it.",
        "http://static/: Calls without a "timeout" wait for 120s.",
        "pay.example.com:443: Calls without a "timeout" wait for 120s.",
        "pay.example.com: Hosts outside the cluster answer at once, at any rate.",
        "Ingress default/shop: No modelled controller serves these, so a proxy that never fails and has no limit applies their rules.",
      ]
    `)
  })

  test('nothing is listed if every number is given, until a step deploys an image without a rule', () => {
    const complete = {
      ...HEALTHY,
      nodes: '[{cpu: 4}]',
      images: '[{match: "acme/web:1", request: {cpu: 1ms, latency: 0s}, concurrency: 8, queue: 10}]',
      traffic: shopTraffic('5/s', 'timeout: 1s'),
    }
    expect(assumed(complete)).toEqual([])
    expect(assumed({ ...complete, steps: '[{run: "kubectl set image deploy/web main=acme/web:2"}]' })).toEqual([
      expect.stringContaining('0.2ms of CPU'),
    ])
  })
})

describe('counterexamples', () => {
  test('printed steps are read as the same steps', () => {
    const read = (steps: string) => checkWith(`traffic: ${HEALTHY.traffic}, steps: [${steps}], ${HOLDS}`).steps
    const steps = read(
      `{traffic: shop, rate: 10/m, over: 90s}, {image: 'a:*', startup: 1s, request: {cpu: 0.25ms, memory: 64Ki}, paths: {'/a/*': {status: 503, calls: ['db:1', {url: 'http://b/', timeout: 1s, optional: true, keepAlive: {maxAge: 1m}}]}}}`,
    )
    expect(read(stepsText(steps).join())).toEqual(steps)
  })

  test('a fault that matters only at the peak is found with and without checkpoints, and is replayed', () => {
    const peak = {
      ...HEALTHY,
      images: '[{match: acme/web, startup: 30s, onSigterm: drain, request: {cpu: 5ms}}]',
      traffic: shopTraffic('20/s', 'timeout: 1s, retries: 1'),
      steps: '[{traffic: shop, rate: 160/s, over: 2m}]',
    }
    const manifests = serverYaml('web', {
      container: `${HALF_A_CORE}, readinessProbe: {tcpSocket: {port: 80}}, lifecycle: {preStop: {sleep: {seconds: 5}}}`,
    })
    const search = () => runTrafficCheck({ ...peak, faults: '{kinds: [PodDeletion]}', runs: '12' }, manifests)
    const { counterexample, observed, shared } = search()
    expect(counterexample!.steps).toEqual([
      '{after: 10s, traffic: shop, rate: 160/s, over: 2m0s}',
      expect.stringContaining('PodDeletion'),
    ])
    expect(withoutOptimizations(search).counterexample).toEqual(counterexample)
    const { seed, steps } = counterexample!
    expect(runTrafficCheck({ ...peak, steps: `[${steps.join()}]`, runs: String(seed) }, manifests).observed).toBe(
      observed,
    )
    const { world } = openShared(JSON.parse(JSON.stringify(shared)), presetWorld(shared!.preset, shared!.seed)!)
    expect(totalsOf(world.traffic!, 'shop', world.now + 5000).failed).toBeGreaterThan(50)
  })
})

test.each([
  ['cloud', 'undecided', [5]],
  ['control-plane', 'undecided', [5]],
  ['one-node', 'held', []],
])('with nodes and the cluster %s, a true expectation is %s', (cluster, verdict, lines) => {
  const { verdicts, findings } = runTrafficCheck({
    nodes: '[{count: 4}]',
    cluster,
    expect: alwaysYaml('nodes.size() > 1'),
  })
  expect(verdicts).toEqual([verdict])
  expect(findings.map(({ place }) => place.line)).toEqual(lines)
})

test('routing that is not modelled is an assumption', () => {
  const prefix = 'nginx.ingress.kubernetes.io'
  const ingress = SHOP_INGRESS.replace(
    'name: shop',
    `name: shop, annotations: {${prefix}/limit-rps: '5', ${prefix}/service-upstream: 'true', team: a}`,
  )
  const rule =
    '---\n{apiVersion: networking.istio.io/v1, kind: DestinationRule, metadata: {name: web}, spec: {host: web}}'
  const { assumptions } = runTrafficCheck(
    { traffic: shopTraffic('5/s'), expect: alwaysYaml(FEW_ERRORS) },
    serverYaml('web') + ingress + rule,
  )
  expect(assumptions.filter(({ message }) => message.includes('routed without'))).toMatchObject([
    { topic: 'traffic', subject: `${prefix}/limit-rps of Ingress default/shop` },
    { topic: 'traffic', subject: expect.stringMatching(/^DestinationRule .*web$/) },
  ])
})

test.each([
  ['-n kube-system deployment ingress-controller', 'broken'],
  ['-f add-ons/ingress-controller.yaml', 'broken'],
  ['-n kube-system deployment ingress-controller --cascade=orphan', 'held'],
])('no proxy is assumed after kubectl delete %s', (target, verdict) => {
  const fields = {
    addOns: '[ingress-controller]',
    traffic: shopTraffic('5/s', '', 'http://shop.example/'),
    steps: `[{run: kubectl delete ${target}}]`,
    expect: alwaysYaml("errorRate('shop', '1m') < 0.9"),
  }
  const { verdicts, text } = runTrafficCheck(fields, `${serverYaml('web')}${SHOP_INGRESS}  ingressClassName: generic`)
  expect(verdicts, text).toEqual([verdict])
})

test.each([
  ['curl -f localhost:9000/health', 'broken'],
  ['curl -f localhost:80/health', 'held'],
  ['curl -f localhost:$PORT/health', 'held'],
])('the exec probe `%s` gets the responses of the container with that port', (command, verdict) => {
  const manifests = serverYaml('web', {
    container: `readinessProbe: {exec: {command: [sh, -c, '${command}']}}`,
    sidecar: '{name: side, image: acme/side:1, ports: [{containerPort: 9000}]}',
  })
  const fields = {
    images: '[{match: acme/web, paths: {/: {}, /health: {}}}, {match: acme/side, paths: {/health: {}}}]',
    steps: '[{image: acme/side, paths: {/health: {status: 500}}}]',
    expect: alwaysYaml('ready'),
    duration: '1m',
  }
  expect(runTrafficCheck(fields, manifests).verdicts).toEqual([verdict])
})
