/** A failed trial of the last stage names a true cause: with the fix that the cause suggests, the trial passes. */
import { expect, test } from 'vitest'
import { causeText, outcomeOf } from '../../exercises/project/result.ts'
import { type TrialId, trialsUpTo } from '../../exercises/project/stages.ts'
import { type Edit, edited, failuresOf, replace, resultsOf, set } from './project-edits.ts'
import { filesAfter } from './project-files.ts'

const web = (path: string, value?: unknown): Edit => set('web.yaml', `spec.template.spec.containers.0.${path}`, value)
const autoscaler = (path: string, value?: unknown): Edit => set('autoscaler.yaml', `spec.${path}`, value)
const target = (percent: number): Edit => autoscaler('metrics.0.resource.target.averageUtilization', percent)
const request = (cpu: string): Edit => web('resources', { requests: { cpu } })
const livenessOn = (path: string): Edit => web('livenessProbe.httpGet.path', path)

const STRICT_SPREAD = replace('web.yaml', 'ScheduleAnyway', 'DoNotSchedule')
const LOOSE_SPREAD = replace('web.yaml', 'DoNotSchedule', 'ScheduleAnyway')
const LOW_LIMIT = web('resources', { requests: { cpu: '250m' }, limits: { cpu: '250m' } })
const FULL_LIMIT = web('resources.limits.cpu', 1)
const ON_MEMORY = [web('resources.requests.memory', '256Mi'), autoscaler('metrics.0.resource.name', 'memory')]
const ON_CPU = autoscaler('metrics.0.resource.name', 'cpu')
const STATIC_LIVENESS = livenessOn('/readme.html')
const PAGE_READINESS = web('readinessProbe', { httpGet: { path: '/', port: 80 }, periodSeconds: 5 })
const TCP_READINESS = web('readinessProbe', { tcpSocket: { port: 80 }, periodSeconds: 5 })
const PATIENT_PAGE_LIVENESS = [livenessOn('/'), web('livenessProbe.timeoutSeconds', 5), autoscaler('minReplicas', 3)]

const filesWith = (edits: readonly Edit[]) => edited('sale', [autoscaler('maxReplicas', 12), ...edits])

function causesOf(files, trial: TrialId): string {
  const [failed] = failuresOf(files, [trial])
  expect(failed?.trial).toBe(trial)
  const textIn = (language: string) => failed.failure.causes.map((cause) => causeText(cause, language)).join('\n')
  expect(textIn('en') + textIn('zh-cn')).not.toMatch(/\{\w*\}|``|NaN|Infinity/)
  expect(failed.failure.output ?? '').not.toContain('replaced at once')
  return textIn('en')
}

test.each<[string, TrialId, RegExp, Edit[], Edit]>([
  [
    'a strict spread',
    'sale',
    /`500m` of CPU, and zone `b` has `[1-4]\d\dm` left.*`reports`/,
    [STRICT_SPREAD],
    LOOSE_SPREAD,
  ],
  [
    'five replicas',
    'sale',
    /`maxReplicas` of 5.*Raise it to 12/,
    [autoscaler('maxReplicas', 5)],
    autoscaler('maxReplicas', 12),
  ],
  ['a low limit', 'sale', /limits.cpu` throttles.*`250m`.*to `1`/, [LOW_LIMIT], FULL_LIMIT],
  ['a low limit and a low target', 'sale', /limits.cpu` throttles/, [LOW_LIMIT, target(30)], FULL_LIMIT],
  ['a metric of memory', 'sale', /does not measure CPU.* 60%/, ON_MEMORY, ON_CPU],
  ['a high target', 'sale', /uses `900m`.* 60%/, [target(180)], target(60)],
  [
    'a slow scale-up',
    'sale',
    /`behavior.scaleUp`/,
    [autoscaler('behavior', { scaleUp: { stabilizationWindowSeconds: 300 } })],
    autoscaler('behavior'),
  ],
  [
    'a late readiness probe',
    'sale',
    /initialDelaySeconds: 120/,
    [web('readinessProbe.initialDelaySeconds', 120)],
    TCP_READINESS,
  ],
  [
    'an eager liveness probe',
    'sale',
    /add a `?startupProbe/,
    [web('livenessProbe.initialDelaySeconds'), web('livenessProbe.periodSeconds', 2)],
    web('startupProbe', { tcpSocket: { port: 80 }, periodSeconds: 2, failureThreshold: 30 }),
  ],
  ['no request', 'after-sale', /raise `resources.requests.cpu`/, [web('resources')], request('500m')],
  ['no request', 'check', /not the LimitRange/, [web('resources')], request('500m')],
  [
    'a long scale-down window',
    'after-sale',
    /`behavior.scaleDown`/,
    [autoscaler('behavior', { scaleDown: { stabilizationWindowSeconds: 900 } })],
    autoscaler('behavior'),
  ],
  [
    'a liveness probe that only connects',
    'hung-pod',
    /Use `httpGet`/,
    [web('livenessProbe.httpGet'), web('livenessProbe.tcpSocket', { port: 80 })],
    web('livenessProbe', { httpGet: { path: '/readme.html', port: 80 }, initialDelaySeconds: 15 }),
  ],
  ['liveness on /', 'slow-database', /`livenessProbe` loads a page/, [livenessOn('/')], STATIC_LIVENESS],
  ['liveness on /healthz', 'slow-database', /`livenessProbe` loads a page/, [livenessOn('/healthz')], STATIC_LIVENESS],
  ['readiness on /', 'slow-database', /`readinessProbe` loads a page/, [PAGE_READINESS], TCP_READINESS],
  ['liveness on /', 'check', /`livenessProbe` of `web` fails while `db`/, [livenessOn('/')], STATIC_LIVENESS],
  ['liveness on /healthz', 'check', /`livenessProbe` of `web` fails/, [livenessOn('/healthz')], STATIC_LIVENESS],
  ['patient liveness on /', 'check', /a longer timeout does not/, PATIENT_PAGE_LIVENESS, STATIC_LIVENESS],
  ['readiness on /', 'check', /`readinessProbe` of `web` fails while `db`/, [PAGE_READINESS], TCP_READINESS],
])('%s fails the trial %s, and the suggested fix passes it', (_mistake, trial, cause, edits, fix) => {
  const files = filesWith(edits)
  expect(causesOf(files, trial)).toMatch(cause)
  expect(failuresOf(fix(files), [trial])).toEqual([])
})

test('of two mistakes, the one that strikes first is named first', () => {
  const files = filesWith([...ON_MEMORY, autoscaler('maxReplicas', 5)])
  expect(causesOf(files, 'sale')).toContain('does not measure CPU')
  expect(causesOf(ON_CPU(files), 'sale')).toContain('`maxReplicas` of 5')
})

test('a setting whose fix does not help is not named', () => {
  const harmless = [autoscaler('behavior', { scaleDown: { stabilizationWindowSeconds: 60 } })]
  expect(causesOf(filesWith([...harmless, target(180)]), 'sale')).not.toContain('behavior')
})

test.each<[TrialId, string, Edit]>([
  ['broken-release', 'no `readinessProbe`', TCP_READINESS],
  ['rollout', 'no `preStop` hook', web('lifecycle', { preStop: { sleep: { seconds: 5 } } })],
])('the starting files of the second stage fail the trial %s for lack of one field', (trial, cause, fix) => {
  expect(causesOf(filesAfter('compose'), trial)).toContain(cause)
  expect(failuresOf(fix(filesAfter('compose')), [trial])).toEqual([])
})

test.each<[string, Edit[]]>([
  [
    'an absolute target, a strict spread and a startup probe',
    [
      STRICT_SPREAD,
      request('100m'),
      autoscaler('maxReplicas', 10),
      autoscaler('metrics.0.resource.target', { type: 'AverageValue', averageValue: '400m' }),
      web('livenessProbe.initialDelaySeconds'),
      web('startupProbe', { tcpSocket: { port: 80 }, periodSeconds: 2, failureThreshold: 30 }),
    ],
  ],
  [
    'a large request and an exec probe',
    [
      request('700m'),
      target(50),
      web('livenessProbe.httpGet'),
      web('livenessProbe.exec', { command: ['curl', '-fsS', 'http://localhost/readme.html'] }),
    ],
  ],
  ['a small request and another static file', [request('250m'), target(70), livenessOn('/license.txt')]],
])('%s pass the stage', (_design, edits) => {
  expect(failuresOf(filesWith(edits), trialsUpTo('sale').slice(-4))).toEqual([])
})

test('the trials that need the sale to pass have not failed', () => {
  const results = resultsOf(filesWith([autoscaler('maxReplicas', 5)]), trialsUpTo('sale').slice(-4))
  expect(results.map(outcomeOf)).toEqual(['met', 'failed', 'skipped', 'met', 'skipped'])
})

test('the advice for a limit that is also the request breaks no other trial', () => {
  const files = filesWith([autoscaler('maxReplicas', 10), web('resources', { limits: { cpu: '500m' } })])
  expect(causesOf(files, 'sale')).toContain('Raise the limit to `1`, and set `resources.requests.cpu` to `500m`')
  const advised = [autoscaler('maxReplicas', 10), request('500m'), FULL_LIMIT]
  expect(failuresOf(filesWith(advised), ['lost-zone', 'sale', 'after-sale'])).toEqual([])
})

test('the advice for a strict spread states its cost, and the alternative', () => {
  const causes = causesOf(filesWith([STRICT_SPREAD]), 'sale')
  expect(causes).toMatch(/`whenUnsatisfiable`.*only a preference.*lower `resources.requests.cpu`/)
})

test('a preferred spread that gives way to a large request is the cause of a lost zone', () => {
  const causes = causesOf(filesWith([web('resources', { limits: { cpu: 1 } })]), 'lost-zone')
  expect(causes).toContain('requests `1000m` of CPU, and zone `b` has `900m` left')
  const withoutSpread = set('web.yaml', 'spec.template.spec.topologySpreadConstraints')
  const [{ failure }] = failuresOf(filesWith([request('1'), withoutSpread]), ['lost-zone'])
  expect(failure.causes).toEqual([])
})
