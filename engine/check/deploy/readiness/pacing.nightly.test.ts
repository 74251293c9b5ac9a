import { expect, test } from 'vitest'
import { lowerLimit } from '../../../../tests/helpers/limits.ts'
import { check, cluster, clusterFrom } from '../../../index.ts'
import { withoutOptimizations } from '../../../std/cache.ts'
import { createPacer, WAKE_UPS } from './pacing.ts'

const WAIT = 'until nc -z db 5432; do echo waiting; sleep 2; done'

const waitingJob = (script) => `apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      initContainers: [{name: wait, image: 'busybox:1.36', command: [sh, -c, ${JSON.stringify(script)}]}]
      containers: [{name: migrate, image: 'busybox:1.36', command: ['true']}]
`

const LATE_DATABASE = `apiVersion: v1
kind: Pod
metadata: {name: db, labels: {app: db}}
spec:
  containers: [{name: db, image: 'busybox:1.36', command: [sh, -c, 'sleep 40; httpd -f -p 5432']}]
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432}]}}
`

const run = (text, timeout = '150s') => check({ files: { 'app.yaml': text } }, { timeout, lints: { all: false } })

const outcomeOf = ({ exit, findings, applications }) => ({
  exit,
  findings: findings.map(({ severity, ruleName, message }) => [severity, ruleName, message]),
  readyAfter: applications.map(({ readyAfterSeconds }) => readyAfterSeconds),
})

test.each([
  ['waits for ever', waitingJob(WAIT), false],
  ['waits for a database that starts late', `${waitingJob(WAIT)}---\n${LATE_DATABASE}`, true],
  [
    'must see that database before the deadline of its Job',
    `${waitingJob(WAIT).replace('backoffLimit: 0', 'activeDeadlineSeconds: 60')}---\n${LATE_DATABASE}`,
    true,
  ],
  ['gives up after 30 tries', waitingJob('for i in $(seq 30); do nc -z db 5432 && break; sleep 2; done'), true],
  [
    'counts its tries in a file',
    waitingJob('touch /tmp/n; until [ $(wc -l </tmp/n) -gt 40 ]; do echo >>/tmp/n; sleep 2; done'),
    true,
  ],
  [
    'watches the clock',
    waitingJob('end=$(($(date +%s) + 50)); until [ $(date +%s) -gt $end ]; do sleep 2; done'),
    true,
  ],
  ['runs under a time limit', waitingJob(`timeout 50 sh -c '${WAIT}' || true`), true],
])('a loop that %s gives the result of the reference path', (_, text, ends) => {
  const report = run(text)
  expect(outcomeOf(report)).toEqual(outcomeOf(withoutOptimizations(() => run(text))))
  // A loop that never ends is tried again with a stand-in for its image.
  expect(report.assumptions.some(({ subject }) => subject === 'busybox:1.36')).toBe(!ends)
})

/** The rounds that a container runs in ten minutes. */
function roundsOf(script) {
  const k = cluster({ nodes: 1 })
  k.run(`kubectl apply -f - <<'END'\n${waitingJob(script)}END`)
  const pacer = createPacer({ skipsLoops: true })
  let world = k.world()
  for (let second = 0; second < 600; second++) world = pacer.run(world, world.now + 1000)
  return clusterFrom(pacer.release(world))
    .run('kubectl logs job/migrate -c wait')
    .out.match(/waiting/g).length
}

test.each([WAIT, 'until wget -q -O- http://db | grep ok; do echo waiting; sleep 1; done'])(
  'a loop in which nothing changes runs about once a minute: %s',
  (script) => expect(roundsOf(script)).toBeLessThan(30),
)

test('a loop with a counter runs every round', () =>
  expect(roundsOf('i=0; while true; do i=$((i+1)); echo waiting; sleep 2; done')).toBeGreaterThan(290))

test('a loop that exceeds the limit is not checked, and another fault is still reported', () => {
  lowerLimit(WAKE_UPS, 1000)
  const busy = waitingJob('i=0; while true; do i=$((i+1)); sleep 0.1; done')
  const missingImage =
    "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: 'ngnix:1.27'}]}}"
  expect(run(`${busy}---\n${missingImage}`, '15m').findings).toMatchObject([
    { severity: 'error', object: 'Pod default/web' },
    { inconclusive: true, ruleName: 'too-large', object: 'Job default/migrate' },
  ])
})

test('a loop that exceeds the limit while it waits for an unknown host is tried again with a stand-in', () => {
  lowerLimit(WAKE_UPS, 1000)
  const report = run(waitingJob('nc -z db 5432; i=0; while true; do i=$((i+1)); sleep 0.1; done'))
  expect(report.exit).toBe(0)
  expect(report.assumptions.map(({ subject }) => subject)).toContain('busybox:1.36')
})
