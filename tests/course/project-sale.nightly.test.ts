/** The last stage of the project accepts any design that survives, and names the mistake of one that does not. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { causeText } from '../../exercises/project/result.ts'
import * as settings from '../../exercises/project/sale-settings.ts'
import { type TrialId, trialsUpTo } from '../../exercises/project/stages.ts'
import { visitShop } from '../../exercises/project/visit.ts'
import { add, type Edit, edited, failuresOf, reasonsOf, remove, replace, set } from './project-edits.ts'

const SALE_TRIALS: TrialId[] = ['sale', 'after-sale', 'hung-pod', 'slow-database']
const CONTAINER = 'spec.template.spec.containers.0'

const web = (path: string, value?: unknown): Edit => set('web.yaml', `${CONTAINER}.${path}`, value)
const autoscaler = (path: string, value?: unknown): Edit => set('autoscaler.yaml', `spec.${path}`, value)

const STRICT_SPREAD = replace('web.yaml', 'ScheduleAnyway', 'DoNotSchedule')
const PAGE = { path: '/', port: 80 }

const OWN_LIMITS = add(
  'limits.yaml',
  'apiVersion: v1\nkind: LimitRange\nmetadata: {name: cpu}\nspec: {limits: [{type: Container, max: {cpu: 4}, defaultRequest: {cpu: 10m}}]}',
)

test('a strict spread with small requests passes every trial', () => {
  const edits = [STRICT_SPREAD, web('resources.requests.cpu', '200m')]
  expect(reasonsOf(edited('sale', edits), trialsUpTo('sale'))).toEqual([])
})

test('replicas beside the autoscaler fail the check, because every apply resets them', () => {
  const [failed] = failuresOf(edited('sale', [set('web.yaml', 'spec.replicas', 2)]), ['check'])
  expect(failed?.failure?.output).toContain('Remove spec.replicas from the manifest')
})

test.each<[string, Edit[]]>([
  [
    'an absolute target, no request and an exec probe',
    [
      web('resources'),
      autoscaler('metrics.0.resource.target', { type: 'AverageValue', averageValue: '300m' }),
      web('livenessProbe', { exec: { command: ['curl', '-f', 'http://localhost/license.txt'] } }),
    ],
  ],
  [
    'the default target, three replicas and a patient probe of a page',
    [
      autoscaler('metrics'),
      autoscaler('minReplicas', 3),
      autoscaler('maxReplicas', 20),
      web('livenessProbe', { httpGet: PAGE, timeoutSeconds: 5 }),
    ],
  ],
])('the sale passes with %s', (_design, edits) => {
  expect(reasonsOf(edited('sale', edits), SALE_TRIALS)).toEqual([])
})

test.each<[string, string, string, Edit[]]>([
  ['too few replicas', 'sale: overloaded', '`maxReplicas` of 5', [autoscaler('maxReplicas', 5)]],
  ['a strict spread', 'sale: overloaded', 'Use `ScheduleAnyway`', [STRICT_SPREAD]],
  [
    'a target at the limit, after a head start',
    'sale: overloaded',
    'Lower the target',
    [autoscaler('metrics.0.resource.target.averageUtilization', 180), set('web.yaml', 'spec.replicas', 10)],
  ],
  ['a misspelt target', 'sale: overloaded', '`wbe`', [autoscaler('scaleTargetRef.name', 'wbe')]],
  [
    'a throttled database',
    'sale: overloaded',
    'database is short of CPU',
    [set('db.yaml', `${CONTAINER}.resources`, { limits: { cpu: '100m' } })],
  ],
  ['a limit above the LimitRange', 'sale: not-started', 'LimitRange', [web('resources.limits', { cpu: 4 })]],
  ['another LimitRange', 'sale: limits-changed', '', [OWN_LIMITS]],
  [
    'twenty fixed replicas',
    'after-sale: over-budget',
    'No HorizontalPodAutoscaler',
    [remove('autoscaler.yaml'), web('resources'), set('web.yaml', 'spec.replicas', 20)],
  ],
  ['a high minimum', 'after-sale: over-budget', '`minReplicas` of 8', [autoscaler('minReplicas', 8)]],
  ['a large request', 'after-sale: over-budget', 'requests `1000m`', [web('resources', { limits: { cpu: 1 } })]],
  ['no request', 'after-sale: over-budget', 'each Pod requests `10m`', [web('resources')]],
  [
    'a long stabilization window',
    'after-sale: over-budget',
    '`behavior.scaleDown`',
    [autoscaler('behavior', { scaleDown: { stabilizationWindowSeconds: 1800 } })],
  ],
  [
    'a liveness probe that only connects',
    'hung-pod: not-repaired',
    'only opens a connection',
    [web('livenessProbe', { tcpSocket: { port: 80 } })],
  ],
  ['a rare liveness probe', 'hung-pod: not-repaired', 'in time', [web('livenessProbe.periodSeconds', 120)]],
  [
    'a liveness probe that loads a page',
    'slow-database: slow-becomes-down',
    '`livenessProbe` loads a page',
    [web('livenessProbe.httpGet', PAGE)],
  ],
  [
    'a readiness probe that loads a page',
    'slow-database: slow-becomes-down',
    '`readinessProbe` loads a page',
    [web('readinessProbe', { httpGet: PAGE })],
  ],
  [
    'a liveness probe that gives up just as the database recovers',
    'slow-database: stays-slow',
    '`livenessProbe` loads a page',
    [web('livenessProbe', { httpGet: PAGE, periodSeconds: 2, failureThreshold: 59 })],
  ],
  [
    'a wrong liveness probe of the database that begins late',
    'after-sale: fails-after-sale',
    '',
    [set('db.yaml', `${CONTAINER}.livenessProbe`, { tcpSocket: { port: 3307 }, initialDelaySeconds: 900 })],
  ],
])('the sale rejects %s with "%s"', (_mistake, expected, cause, edits) => {
  const files = edited('sale', edits)
  const [{ trial, failure }] = failuresOf(files, [expected.split(':')[0] as TrialId])
  const textIn = (language: string) => failure.causes.map((found) => causeText(found, language)).join('\n')
  expect(`${trial}: ${failure.reason}`).toBe(expected)
  expect(textIn('en')).toContain(cause)
  expect(textIn('en') + textIn('zh-cn')).not.toMatch(/\{\w*\}|``/)
})

test('the shop’s page is fast before the sale, and slow when it is overloaded', () => {
  const [{ failure }] = failuresOf(edited('data', []), ['sale'])
  const { moments } = failure.recording()
  const before = visitShop(moments[0].world)
  expect(before.outcome).toBe('shop')
  expect(before.millis).toBeLessThan(100)
  const visits = Array.from({ length: 20 }, (_, attempt) => visitShop(moments.at(-1).world, attempt))
  expect(visits.filter(({ outcome, millis }) => outcome === 'shop' && millis < 1000)).toEqual([])
})

test('the page states the numbers of the trials', () => {
  const { SALE, BUDGET, HANG, SLOW_DATABASE: SLOW, QUERY } = settings
  const page = readFileSync(new URL('../../lessons/project/7-sale/en.mdx', import.meta.url), 'utf8')
  const inMinutes = (time: number) => time / 60_000
  for (const statement of [
    `After ${inMinutes(SALE.leadTime)} minutes at ${SALE.usualRate} pages a second`,
    `climbs to ${SALE.peakRate} in ${inMinutes(SALE.climb)} minutes, and stays for ${inMinutes(SALE.peak)}.`,
    `${100 * SALE.maxErrorRate}% errors, and a p99 latency of at most ${SALE.maxLatency / 1000} s, in every ${SALE.window / 1000} seconds`,
    `After ${inMinutes(BUDGET.after)} minutes, at most ${BUDGET.pods} Pods besides the database, requesting at most \`${BUDGET.milliCpu}m\``,
    `restarted within ${inMinutes(HANG.repairTime)} minutes. The same bounds then hold for ${inMinutes(HANG.recovery)} minute`,
    `takes ${SLOW.queryTime / 1000} s for ${inMinutes(SLOW.duration)} minutes`,
    `at most ${SLOW.maxLatency / 1000} s. After the database recovers, the p99 latency is at most ${SALE.maxLatency / 1000} s for ${inMinutes(SLOW.recovery)} minute`,
    `| ${settings.PAGE_CPU} ms of CPU`,
    `| ${QUERY.cpu} ms of CPU, and ${QUERY.latency} ms`,
    `| ${settings.STATIC_FILE_CPU} ms of CPU`,
    `listens ${settings.STARTUP / 1000} s after`,
  ])
    expect(page).toContain(statement)
})
