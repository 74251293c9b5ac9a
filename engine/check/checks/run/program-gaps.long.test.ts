import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { alwaysYaml, runTrafficCheck, serverYaml, shopTraffic } from '../traffic/fixtures.ts'

const DATABASE = serverYaml('db', {
  replicas: 1,
  image: 'postgres:16',
  port: 5432,
  container: 'env: [{name: POSTGRES_PASSWORD, value: example}]',
})
const SUCCEEDS = '[{eventually: {kind: Job, status: {succeeded: 1}}, within: 10s}]'
const ROLLS_OUT = '[{eventually: rolledOut(), within: 10s}]'
const HOLDS = alwaysYaml('true')
const job = (command: string): string => `kubectl create job dump --image=postgres:16 -- ${command}`
const patch = (spec: string): string => `kubectl patch deploy db -p 'spec: {template: {spec: {${spec}}}}'`
const WAIT = 'kubectl wait job/dump --for=condition=complete --timeout=20s'

test.each([
  [[job('pg_dump')], SUCCEEDS, 'undecided'],
  [[job('sh -c "pg_dump > /tmp/all.sql"')], SUCCEEDS, 'undecided'],
  [[job('pg_dump')], alwaysYaml('jobs.all(j, j.status.?succeeded.orValue(0) == 0)'), 'undecided'],
  [[job('pg_dump'), WAIT], HOLDS, 'undecided'],
  [[patch('containers: [{name: main, readinessProbe: {exec: {command: [pg_dump]}}}]')], ROLLS_OUT, 'undecided'],
  [[patch('containers: [{name: main, lifecycle: {postStart: {exec: {command: [pg_dump]}}}}]')], ROLLS_OUT, 'undecided'],
  [
    [patch('initContainers: [{name: a, image: postgres, command: [sh, -c, "until pg_dump; do sleep 9; done"]}]')],
    ROLLS_OUT,
    'undecided',
  ],
  [['kubectl exec deploy/db -- pg_dump | cat > all.sql', 'test -s all.sql'], HOLDS, 'undecided'],
  [['pg_dump -h db'], HOLDS, 'undecided'],
  [['kubectl exec deploy/db -- pg_dump &'], HOLDS, 'undecided'],
  [[job('false')], SUCCEEDS, 'check-broken'],
  [[job('false'), WAIT], HOLDS, 'check-step-failed'],
  [[job('pg_dump'), 'kubectl get deploy/missing'], HOLDS, 'check-step-failed'],
  [['kubectl exec deploy/db -- pg_dump || true', 'kubectl rollout restart deploy/bd'], HOLDS, 'check-step-failed'],
  [['kubectl exec deploy/db -- pg_dump || true', 'false &'], HOLDS, 'check-step-failed'],
  [['false &', 'sleep 1', 'kubectl exec deploy/db -- pg_dump || true'], HOLDS, 'check-step-failed'],
  [['kubctl get pods'], HOLDS, 'check-step-failed'],
  [[job('pg_dump'), 'kubectl delete pod -l app=db'], alwaysYaml("answers('db:5432')"), 'check-broken'],
])('after %j, %s is %s', (commands, expectations, outcome) => {
  const steps = JSON.stringify(commands.map((run) => ({ run })))
  const { findings, verdicts, text } = runTrafficCheck({ duration: '30s', steps, expect: expectations }, DATABASE)
  expect(findings.find(({ severity }) => severity === 'error')?.rule ?? verdicts[0], text).toBe(outcome)
})

test.each([
  ['[perl, -e, sleep 10]', 'undecided'],
  ['["true"]', 'broken'],
])('requests that are lost after the preStop hook %s leave the verdict %s', (command, verdict) => {
  const container = `readinessProbe: {httpGet: {port: 80}}, lifecycle: {preStop: {exec: {command: ${command}}}}`
  const fields = {
    traffic: shopTraffic('50/s'),
    steps: '[{run: kubectl rollout restart deploy/web}]',
    expect: alwaysYaml("failedRequests('shop') == 0"),
  }
  expect(runTrafficCheck(fields, serverYaml('web', { image: 'nginx:1.27', container })).verdicts).toEqual([verdict])
})
