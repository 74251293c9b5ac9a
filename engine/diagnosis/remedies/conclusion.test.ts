import { expect, test } from 'vitest'
import { reference } from '../../../tests/diagnosis/faulty-cluster.ts'
import type { Chain } from '../model/chain.ts'
import type { Attempt } from './attempts.ts'
import { conclusionOf } from './conclusion.ts'
import type { Verdict } from './verdict.ts'

const object = reference('Pod', 'web')
const field = ['spec', 'containers', 0, 'readinessProbe']
const about = { container: 'main', probe: 'readinessProbe' } as const

/** Its suggestion names the port 80. */
const WRONG_PORT: Chain = [
  { cause: { ...about, type: 'probe-wrong-port', port: 8080, listening: [80] }, object, field, evidence: [] },
]
const TIMEOUT: Chain = [{ cause: { ...about, type: 'probe-times-out', seconds: 1 }, object, field, evidence: [] }]

const attempt = (value: number, verdict: Verdict, isHarmful = false): Attempt => ({
  proposal: [{ type: 'set', target: object, path: field, value }],
  trial: { verdict, isHarmful, commands: [] },
})

test.each([
  ['a cure after a partial one', WRONG_PORT, [attempt(81, 'cause-removed'), attempt(80, 'cured')], 'cured'],
  [
    'a partial cure after a failure',
    WRONG_PORT,
    [attempt(80, 'failed'), attempt(81, 'cause-removed')],
    'cause-removed',
  ],
  ['a guess that fails', WRONG_PORT, [attempt(81, 'failed')], 'undecided'],
  ['a guess that does harm', WRONG_PORT, [attempt(81, 'failed', true)], 'failed'],
  ['a suggested value that fails', WRONG_PORT, [attempt(80, 'failed'), attempt(81, 'undecided')], 'failed'],
  ['longer timeouts that all fail', TIMEOUT, [attempt(5, 'failed'), attempt(30, 'failed')], 'failed'],
  ['a longer timeout that may work', TIMEOUT, [attempt(5, 'failed'), attempt(30, 'undecided')], 'undecided'],
  ['no trial', TIMEOUT, [], 'undecided'],
])('%s', (_, chain, attempts, verdict) => expect(conclusionOf(chain, attempts).verdict).toBe(verdict))

test.each([
  [{ maxSurge: 0, maxUnavailable: 1 }, 'failed'],
  [{ maxSurge: 0, maxUnavailable: 2 }, 'undecided'],
])('the failed edit %j is compared with the suggestion value by value', (value, verdict) => {
  const chain: Chain = [
    { cause: { type: 'quota-exceeded', quota: 'cpu', excesses: [], isRollout: true }, evidence: [] },
  ]
  const proposal = [{ type: 'set', target: object, path: ['spec', 'strategy', 'rollingUpdate'], value }] as const
  expect(conclusionOf(chain, [{ proposal, trial: { verdict: 'failed', commands: [] } }]).verdict).toBe(verdict)
})
