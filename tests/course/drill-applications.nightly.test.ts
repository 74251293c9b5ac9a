/** The applications besides `web`, the alerts, and fixes that take effect late. */
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { gradeWorld } from '../../engine/grading/grade.ts'
import { settleAndGrade } from '../../engine/grading/settle.ts'
import { observedDetail } from '../../exercises/drills/alert.ts'
import { CAUSES } from '../../exercises/drills/causes/index.ts'
import { choosePlan } from '../../exercises/drills/choice.ts'
import { patchContainer } from '../../exercises/drills/commands.ts'
import { exerciseOf } from '../../exercises/drills/grading.ts'
import { planOf, planOfCode } from '../../exercises/drills/plan.ts'
import { proveDrill, proveHealthyTwin, proveLateFixes, runCommand } from '../../exercises/drills/proof.ts'
import { buildWorld } from '../../exercises/drills/world.ts'

const TIMEOUT = 120_000

const planWith = (id) => planOf({ seed: 1, causes: CAUSES.filter((cause) => cause.id === id) })

test.each(['queue', 'database', 'jobs'])(
  '%s is fair with a broken node and another cause, and is solved without them',
  (application) => {
    const plan = choosePlan(
      { seed: 1, level: 2, application },
      CAUSES.filter(({ topic }) => topic === 'nodes'),
    )
    expect([...proveHealthyTwin(plan), ...proveDrill(plan)]).toEqual([])
  },
  TIMEOUT,
)

test.each(['nodes/disk-pressure', 'workloads/quota-blocks-surge'])(
  'a late fix of %s passes without waiting',
  (id) => expect(proveLateFixes(planWith(id))).toEqual([]),
  TIMEOUT,
)

test(
  'an emptied log passes without a restart of the kubelet or the deletion of evicted Pods',
  () => {
    const plan = planOfCode('1ocr-wbkn-6xyb-tft0')
    const { world: initial } = buildWorld(plan)
    const [undone] = runCommand(initial, 'kubectl -n clinic-prod rollout undo deploy appointments --to-revision=1')
    const [fixed] = runCommand(undone, "ssh node-3 'truncate -s 0 /var/log/fluentd/debug.log'")
    expect(settleAndGrade(exerciseOf(plan), initial, fixed).done).toBe(true)
  },
  TIMEOUT,
)

test('a worker must keep its script', () => {
  const plan = planWith('configuration/overridden-queue-name')
  const { world: initial } = buildWorld(plan)
  const [changed] = runCommand(initial, patchContainer(plan.app, plan.app.worker, { command: ['sleep', 'infinity'] }))
  const { tasks } = gradeWorld(exerciseOf(plan), changed, { initial, answers: {} })
  expect(tasks.find(({ id }) => id === 'kept').unmet.says).toBe('script-changed')
})

test.each([
  ['workloads/statefulset-update-stuck', 'db', 'mysqladmin'],
  ['configuration/overridden-queue-name', 'broker', 'redis-cli'],
])('in %s, the probe of %s may use %s', (id, part, client) => {
  const plan = planWith(id)
  const { world: initial } = buildWorld(plan)
  const readinessProbe = { tcpSocket: null, exec: { command: [client, 'ping'] } }
  const [changed, output] = runCommand(initial, patchContainer(plan.app, plan.app[part], { readinessProbe }))
  expect(output).toContain('patched')
  const { tasks } = gradeWorld(exerciseOf(plan), changed, { initial, answers: {} })
  expect(tasks.find(({ id }) => id === 'kept').unmet).toBeUndefined()
})

test.each([
  ['services/selector-mismatch', /^20 of the last 20 requests got HTTP 502 and no data\.$/],
  ['rbac/missing-verb', /has 0\/3 replicas ready, with restarts\.$/],
  ['nodes/disk-pressure', /^`node-\d` is Ready, but takes no new Pods\./],
  ['configuration/overridden-queue-name', /^0 of 10 test messages got a result, and the backlog is [1-9]/],
  ['network-policy/replication-blocked', /^Writes succeed, and 1 of 3 members returned the latest one\.$/],
  ['configuration/shifted-cron-fields', /^The report is \d+ minutes old/],
])('the alert of %s says what is measured', (id, expected) => {
  const plan = planWith(id)
  const detail = observedDetail(plan, buildWorld(plan).world)
  expect(detail.en).toMatch(expected)
  expect(detail['zh-cn']).toMatch(/\p{sc=Han}/u)
})
