/** The loops of containers in hooks, upgrades, scenarios and Checks: what is skipped changes no result, and a limit causes no error. */

import { expect, test } from 'vitest'
import { RUN_WAKE_UPS, WAKE_UPS } from '../../engine/check/deploy/readiness/pacing.ts'
import { type CheckOptions, check } from '../../engine/index.ts'
import { withoutOptimizations } from '../../engine/std/cache.ts'
import { lowerLimit } from '../helpers/limits.ts'

type Files = Readonly<Record<string, string>>

const WAIT = 'until nc -z db 5432; do sleep 2; done'
const BUSY = 'i=0; while true; do i=$((i+1)); sleep 0.1; done'

const shell = (name: string, script: string): string =>
  `{name: ${name}, image: 'busybox:1.36', command: [sh, -c, ${JSON.stringify(script)}]}`

const job = (script: string, annotations = ''): string => `---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {${annotations}}}
spec:
  template:
    spec: {restartPolicy: Never, initContainers: [${shell('wait', script)}], containers: [${shell('migrate', 'true')}]}
`

const deployment = (name: string, spec: string): string => `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec: {selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: {${spec}}}}
`

const DATABASE = `${deployment('db', "containers: [{name: db, image: 'acme/db:1', ports: [{containerPort: 5432}], readinessProbe: {tcpSocket: {port: 5432}, initialDelaySeconds: 100}}]")}---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432}]}}
`
const WEB = deployment(
  'web',
  `initContainers: [${shell('wait', WAIT)}], containers: [{name: web, image: 'acme/web:1'}]`,
)
const WORKER = deployment('worker', `containers: [${shell('worker', BUSY)}]`)
const SLOW_WORKER = WORKER.replace('spec: {selector', 'spec: {minReadySeconds: 30, selector')

const chart = (folder: string, template: string): Files => ({
  [`${folder}/Chart.yaml`]: '{apiVersion: v2, name: shop, version: 1.0.0}',
  [`${folder}/templates/all.yaml`]: template,
})

const checkOf = (manifests: string): Files => ({
  'app/check.yaml': `apiVersion: kubefold/v1
kind: Check
metadata: {name: a}
spec: {runs: 2, duration: 1m, expect: [{always: ready}]}
${manifests}`,
})

const run = (files: Files, options: CheckOptions = {}) =>
  check({ files, paths: ['app'] }, { lints: { all: false }, ...options })

const outcomeOf = ({ exit, findings, applications, checks }: ReturnType<typeof run>) => ({
  exit,
  findings: findings.map(({ severity, ruleName, object }) => [severity, ruleName, object]),
  readyAfter: applications.map(({ readyAfterSeconds }) => readyAfterSeconds),
  verdicts: checks.flatMap(({ expectations }) => expectations.map(({ verdict }) => verdict)),
})

const HOOK = 'helm.sh/hook: "post-install,post-upgrade"'
const SETTINGS = '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}'
const upgradeTo = (template: string): Files => ({ ...chart('old/app', SETTINGS), ...chart('app', template) })

test.each<[string, Files, CheckOptions]>([
  ['a hook', chart('app', DATABASE + job(WAIT, HOOK)), {}],
  ['an upgrade', upgradeTo(DATABASE + WEB + job(WAIT, HOOK)), { base: 'old' }],
  ['a scenario', { 'app/all.yaml': DATABASE + WEB }, { scenarios: ['rollout', 'node-loss'] }],
  ['a Check', checkOf(DATABASE + job(WAIT)), {}],
])('a loop that waits in %s gives the result of the reference path', (_, files, options) => {
  expect(outcomeOf(run(files, options))).toEqual(outcomeOf(withoutOptimizations(() => run(files, options))))
})

const expectNotChecked = ({ findings }: ReturnType<typeof run>, message: string): void => {
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([])
  expect(findings).toContainEqual(
    expect.objectContaining({ inconclusive: true, message: expect.stringContaining(message) }),
  )
}

test('a hook that exceeds the limit is not checked', () => {
  lowerLimit(WAKE_UPS, 1000)
  expectNotChecked(run(chart('app', job(BUSY, HOOK))), 'whether it becomes ready was not checked')
})

test('the client of a server that was stopped at the limit is not checked', () => {
  lowerLimit(WAKE_UPS, 1000)
  const count = 'i=0; while [ $i -lt 1100 ]; do i=$((i+1)); sleep 0.1; done; httpd -f -p 5432'
  const server = DATABASE.replace(/containers: \[.*\]/, () => `containers: [${shell('db', count)}]`)
  expectNotChecked(run({ 'app/all.yaml': server + WEB }), 'whether it becomes ready was not checked')
})

/** The cluster is steady only after this start-up, and a re-apply then takes too little time to reach the limit. */
const SLOW_START = {
  'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\nimages: [{match: acme/web, startup: 1m}]',
}
const BUSY_BESIDE_WEB = WORKER + deployment('web', "containers: [{name: web, image: 'acme/web:1'}]")

test.each<[string, Files, CheckOptions]>([
  [
    'the scenario "re-apply" was not checked',
    { ...SLOW_START, 'app/all.yaml': BUSY_BESIDE_WEB },
    { scenarios: ['re-apply'] },
  ],
  ['the upgrade was not checked', upgradeTo(DATABASE + WORKER), { base: 'old' }],
  ['the scenario "rollout" was not checked', { 'app/all.yaml': SLOW_WORKER }, { scenarios: ['rollout'] }],
  ['a run was ended early', checkOf(WORKER), {}],
  ['whether it becomes ready was not checked', checkOf(DATABASE + WORKER), {}],
])('at the limit of a run, the report says: %s', (message, files, options) => {
  lowerLimit(WAKE_UPS, 1000)
  lowerLimit(RUN_WAKE_UPS, 200)
  expectNotChecked(run(files, options), message)
})
