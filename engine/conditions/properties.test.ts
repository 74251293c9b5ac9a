import { expect, test } from 'vitest'
import '../parts/index.ts'
import { checkWith } from '../check/checks/fixtures.ts'

const TRAFFIC = "traffic: [{name: shop, url: 'http://web/', rate: 1/s}]"
const conditionOf = (always: unknown) =>
  checkWith(`${TRAFFIC}, expect: [${JSON.stringify({ always })}]`).expect[0].condition

test.each([
  ['true', 'api', ''],
  ['ready', 'api', 'readsReady readsStatus'],
  ['pods.all(p, ready(p))', 'api', 'readsStatus'],
  ['rolledOut()', 'api', 'readsStatus'],
  ['pods.all(p, p.?status.hasValue())', 'api', 'readsStatus'],
  ['pods.size() > 0', 'api', 'readsCounts'],
  ['deployments.all(d, d.spec.replicas > 0)', 'api', 'readsCounts'],
  ['deployments.all(replicas, replicas.spec.paused)', 'api', ''],
  ["answers('a:80') && reaches('a=b', 'b:80')", 'requests', ''],
  ["answers('a:80') || answers('b:80')", 'other', ''],
  ['runningPods().exists(p, true)', 'other', ''],
  ["failedRequests('shop') == 0", 'other', ''],
  [{ kind: 'Deployment', spec: { paused: true } }, 'api', ''],
  [{ kind: 'Deployment', status: { readyReplicas: 1 } }, 'api', 'readsStatus readsCounts'],
])('%j has the view "%s" and the properties "%s"', (always, view, properties) => {
  const condition = conditionOf(always)
  const found = ['readsReady', 'readsStatus', 'readsCounts'].filter((name) => condition[name])
  expect([condition.view, found.join(' ')]).toEqual([view, properties])
})

test('only connections with constant arguments are known before a run', () => {
  expect(
    conditionOf("answers('a:80') && reaches('a=b', 'b:80') && answers('c' + ':80') && rolledOut('d')").connectionTests,
  ).toEqual([
    { destination: 'a:80', selector: undefined },
    { destination: 'b:80', selector: 'a=b' },
  ])
})
