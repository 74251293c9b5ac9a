/** The node autoscaler for the pools of a Config, and what is assumed about it. */
import { expect, test } from 'vitest'
import { readConfig } from '../../config/read.ts'
import { autoscalerFacts, autoscalingAssumptions } from './autoscaling.ts'
import '../../../parts/index.ts'

const poolsOf = (nodes) => readConfig(`cluster: {nodes: ${JSON.stringify(nodes)}}`).config.nodes

const FIXED = { count: 2 }
const scaling = (autoscale = {}, zones = ['a']) => ({ count: 1, zones, autoscale: { min: 1, max: 5, ...autoscale } })

test('a pool that autoscales starts with its own nodes, and has a template for each zone', () => {
  expect(autoscalerFacts(poolsOf([FIXED, scaling({}, ['a', 'b']), FIXED]))).toMatchObject([
    { pools: [{ name: 'pool-2', initialMachines: ['node-3'], templates: [{}, {}] }], scalesDown: true },
  ])
})

test('without such a pool, there is no autoscaler and no assumption', () => {
  expect(autoscalerFacts(poolsOf([FIXED]))).toEqual([])
  expect(autoscalingAssumptions(poolsOf([FIXED]), true)).toEqual([])
})

const TUNED = { startup: '1m' }

test.each([
  ['the default start-up time', scaling(), false, [/^pool-2: .* with startup: 1m30s\./, /only adds nodes/]],
  ['a start-up time', scaling(TUNED), false, [/only adds nodes/]],
  ['two zones', scaling(TUNED, ['a', 'b']), false, [/^pool-2: .* one node group for each zone/, /only adds nodes/]],
  [
    'scale-downs',
    scaling(TUNED),
    true,
    [
      /with unneededTime: 10m0s, utilizationThreshold: 0.5, delayAfterAdd: 10m0s\./,
      /^Cluster Autoscaler: Its flags/,
      /^Scale-down/,
      /^CoreDNS/,
    ],
  ],
])('the assumptions about a pool with %s', (_title, pool, scalesDown, patterns) => {
  const assumptions = autoscalingAssumptions(poolsOf([FIXED, pool]), scalesDown)
  expect(assumptions.map(({ subject, message }) => `${subject}: ${message}`)).toEqual(
    patterns.map((one) => expect.stringMatching(one)),
  )
})
