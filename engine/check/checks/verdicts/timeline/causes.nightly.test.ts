import { expect, test } from 'vitest'
import { runCheckWithAdviceLaws } from '../../../../../tests/helpers/check-with-advice-laws.ts'
import '../../../../parts/index.ts'
import { alwaysYaml, HALF_A_CORE, SHOP_INGRESS, serverYaml, shopTraffic, snapshotText } from '../../traffic/fixtures.ts'

const reportOf = (fields: Record<string, string>, manifests?: string) => runCheckWithAdviceLaws(fields, manifests).text
const readyWeb = (count: number) => `pods.labelled('app=web').ready().size() == ${count}`
const eventually = (condition: string) => JSON.stringify([{ eventually: condition, after: 'go', within: '1m' }])
const FEW_ERRORS = alwaysYaml("errorRate('shop', '10s') < 0.01")

/** Also compares the whole finding with testdata/NAME.txt. */
async function pinnedReportOf(name: string, fields: Record<string, string>, manifests: string) {
  const report = reportOf(fields, manifests)
  await expect(snapshotText(report)).toMatchFileSnapshot(`testdata/${name}.txt`)
  return report
}

test.each([
  ['kubectl scale deploy/web --replicas=1', 'terminated in a scale-down'],
  ['kubectl set image deploy/web main=acme/web:2', 'terminated in a rollout'],
  ['kubectl drain -l kubernetes.io/os=linux --ignore-daemonsets --pod-selector app=web', 'evicted by kubectl'],
])('after %s, a Pod is being %s', (run, phrase) => {
  const fields = { steps: JSON.stringify([{ name: 'go', run }]), expect: eventually(readyWeb(9)) }
  expect(reportOf(fields)).toMatch(new RegExp(`Pod web-\\S+ is being ${phrase}`))
})

test('a preempted Pod names its preemptor', async () => {
  const container = 'resources: {requests: {cpu: 3}}'
  const manifests = `${serverYaml('web', { replicas: 1, container })}${serverYaml('dns', { replicas: 0, container, pod: 'priorityClassName: system-cluster-critical' })}`
  const fields = {
    nodes: '[{count: 1, cpu: 4}]',
    steps: '[{name: go, run: kubectl scale deploy/dns --replicas=1}]',
    expect: eventually(readyWeb(2)),
  }
  const report = await pinnedReportOf('preemption', fields, manifests)
  expect(report).toMatch(/Pod web-\S+ was preempted by the higher-priority Pod dns-/)
  expect(report).not.toContain('is terminating')
})

test('a restart names the probe that failed', async () => {
  const fields = {
    images: '[{match: acme/web, startup: 1s}]',
    steps: '[{image: acme/web, startup: 5m}, {name: go, run: kubectl delete pod -l app=web}]',
    expect: eventually(readyWeb(1)),
  }
  const manifests = serverYaml('web', { replicas: 1, container: 'startupProbe: {httpGet: {port: 80}}' })
  expect(await pinnedReportOf('startup-probe', fields, manifests)).toContain(
    'container main is restarted because it failed its startup probe',
  )
})

test('Pods that become Ready do not crowd out those that stay Pending', () => {
  const fields = {
    nodes: '[{count: 1, cpu: 13}]',
    steps: '[{name: go, run: kubectl scale deploy/web --replicas=20}]',
    expect: eventually(readyWeb(20)),
  }
  expect(reportOf(fields, serverYaml('web', { container: 'resources: {requests: {cpu: 1}}' }))).toMatch(
    /cannot be scheduled: .*Insufficient cpu.* \(similar for \d more Pods\)/,
  )
})

test('an eviction by the kubelet names the resource', async () => {
  const fill = 'kubectl exec deploy/web -- dd if=/dev/zero of=/tmp/fill bs=1M count=20'
  const fields = { steps: JSON.stringify([{ name: 'go', run: fill }]), expect: eventually(readyWeb(9)) }
  const manifests = serverYaml('web', {
    image: 'busybox:1.36',
    container: "command: [sleep, '9999'], resources: {limits: {ephemeral-storage: 10Mi}}",
  })
  expect(await pinnedReportOf('eviction', fields, manifests)).toMatch(
    /Pod web-\S+ fails \(Evicted\): Pod ephemeral local storage usage exceeds/,
  )
})

test('an OOM kill names the overload whose requests held the memory', () => {
  const fields = {
    images: '[{match: acme/web, request: {cpu: 5ms, memory: 1Mi}}]',
    traffic: shopTraffic('50/s'),
    steps: '[{traffic: shop, rate: 900/s}]',
    expect: FEW_ERRORS,
  }
  expect(reportOf(fields, serverYaml('web', { container: 'resources: {limits: {cpu: 500m, memory: 128Mi}}' }))).toMatch(
    /was overloaded, and its queued requests held memory. 2 Pods received 900 requests a second and could serve \d+.*OOMKilled/,
  )
})

test.each([
  ['420s', true],
  ['5s', false],
])('with a client timeout of %s, the timeout of the proxy is named: %s', (timeout, isNamed) => {
  const fields = {
    images: '[{match: acme/web, concurrency: 1, request: {latency: 1s}}]',
    traffic: shopTraffic('1/s', `timeout: ${timeout}`, 'http://shop.example/'),
    steps: '[{traffic: shop, rate: 4/s}]',
    duration: '3m',
    expect: FEW_ERRORS,
  }
  const text = reportOf(fields, serverYaml('web') + SHOP_INGRESS.replace('spec:', 'spec:\n  ingressClassName: nginx'))
  expect(text).toContain('All workers of Deployment default/web were busy')
  expect(text.includes('Ingress default/shop gave up on requests after its read timeout of 1m.')).toBe(isNamed)
})

test('a Pod that still flaps at the end has not recovered', () => {
  const fields = {
    images: '[{match: acme/web, request: {cpu: 40ms}}]',
    traffic: shopTraffic('5/s'),
    // With this start, the run ends while the Pod is ready.
    steps: '[{after: 25s, traffic: shop, rate: 25/s}]',
    expect: alwaysYaml("errorRate('shop', '1m') < 0.01"),
  }
  const container = `${HALF_A_CORE}, readinessProbe: {httpGet: {port: 80}, periodSeconds: 5}`
  const text = reportOf(fields, serverYaml('web', { replicas: 1, container }))
  expect(text).toContain('The failures were still recurring when the run ended')
  expect(text).not.toContain('no longer fail')
})
