import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { exitCodeOf } from '../report/results/exit-code.ts'
import { isKnownRule } from '../rules/rule-names.ts'
import { checkText, manifest } from './exhaustive-fixtures.ts'
import { checkPrograms, HOOK, NO_FAILURES, PROBE, restartOf, server, USERS } from './programs/fixtures.ts'
import { UNSIMULATED_RULES } from './warnings/unsimulated-rules.ts'

const RELEASE = { ...USERS, ...restartOf('web'), ...NO_FAILURES, lints: {} }
const SOUND = { ...PROBE, ...HOOK }
const WITH_MISTAKE = { ...SOUND, args: ['--host=$(DB_HOST)'] }
const condition = (rule, object) => [`the warning ${rule} about ${object} is harmless`]

test('each listed rule exists', () => {
  expect(UNSIMULATED_RULES.filter((rule) => !isKnownRule(rule))).toEqual([])
})

test('a hook that cannot run makes the release conditional', () => {
  const hook = (command) => server('web', { ...PROBE, lifecycle: { preStop: { exec: { command } } } })
  const { verdicts, text } = checkPrograms(RELEASE, hook(['sleep 5']))
  expect(verdicts).toEqual([condition('shell-syntax', 'Deployment default/web')])
  expect(text).toContain("It may break: always failedRequests('users') == 0")
  expect(checkPrograms(RELEASE, hook(['sleep', '5'])).verdicts).toEqual(['held'])
})

test.each([
  ['a workload that it calls counts', [{ name: 'API_URL', value: 'http://api' }], true],
  ['another workload does not', [], false],
])('a mistake in %s', (_title, env, counts) => {
  const { verdicts } = checkPrograms(RELEASE, [...server('web', { ...SOUND, env }), ...server('api', WITH_MISTAKE)])
  expect(verdicts).toEqual([counts ? condition('undefined-variable', 'Deployment default/api') : 'held'])
})

test('a rule about the specs of objects does not depend on it', () => {
  const spec = { lints: {}, expect: [{ always: 'deployments.all(d, d.spec.replicas == 2)' }] }
  expect(checkPrograms(spec, server('web', WITH_MISTAKE)).verdicts).toEqual(['held'])
})

test.each([
  ['web', condition('blocked-dns', 'NetworkPolicy default/egress')],
  ['api', 'held'],
])('with a policy that blocks the DNS of %s, the verdict about web is %j', (app, verdict) => {
  const egress = [{ to: [{ podSelector: {} }], ports: [{ port: 80 }] }]
  const spec = { podSelector: { matchLabels: { app } }, policyTypes: ['Egress'], egress }
  const policy = manifest('networking.k8s.io/v1', 'NetworkPolicy', 'egress', { spec })
  const objects = [...server('web', SOUND), ...server('api', SOUND), policy]
  expect(checkPrograms(RELEASE, objects).verdicts).toEqual([verdict])
})

test('a mistake that a step introduces counts, and is reported', () => {
  const steps = [{ run: "kubectl set env deployment/web 'URL=$(DB_HOTS)'" }]
  const { verdicts, text } = checkPrograms({ ...RELEASE, steps }, server('web', SOUND))
  expect(verdicts).toEqual([condition('undefined-variable', 'Deployment default/web')])
  expect(text).toContain('after a step, variable URL')
})

test('it counts even if a later step undoes it', () => {
  const steps = [
    { run: "kubectl set env deployment/web 'URL=$(DB_HOTS)' && kubectl rollout status deployment/web" },
    { run: 'kubectl rollout undo deployment/web' },
  ]
  const { verdicts } = checkPrograms({ ...RELEASE, steps }, server('web', SOUND))
  expect(verdicts).toEqual([condition('undefined-variable', 'Deployment default/web')])
})

test.each([
  ['stands', '', 4, condition('undefined-variable', 'Deployment default/web')],
  ['is ignored', 'ignore: [{rule: undefined-variable, object: Deployment default/web, reason: ok}]', 0, undefined],
])('if the warning %s, a strict Config exits accordingly', async (_title, ignore, exitCode, onlyIf) => {
  const report = await checkFiles({
    'check.yaml': checkText({ ...RELEASE, runs: 1, duration: '50s' }, server('web', WITH_MISTAKE)),
    'kubefold.yaml': `severity: {check-conditional: error}\n${ignore}\n`,
  })
  expect([exitCodeOf(report), report.checks[0].expectations[0].onlyIf]).toEqual([exitCode, onlyIf])
})
