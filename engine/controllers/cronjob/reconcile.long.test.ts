/** The Jobs that a CronJob creates. */
import { expect, test } from 'vitest'
import { newCluster, nodes } from '../../cluster/presets/cluster.ts'
import { settle } from '../../cluster/run.ts'
import { clusterFrom } from '../../index.ts'
import { minutes } from '../../std/time.ts'

test.each([
  [null, '2026-01-05T09:30:00Z'],
  ['Europe/London', '2026-01-05T09:30:00Z'],
  ['Asia/Tokyo', '2026-01-05T18:30:00+09:00'],
  ['America/St_Johns', '2026-01-05T06:00:00-03:30'],
])('with the time zone %s, the scheduled timestamp is %s', (timeZone, expected) => {
  const cluster = clusterFrom(settle(newCluster({ machines: nodes(1), addons: false }), minutes(5)))
  cluster.run(`kubectl create cronjob tick --image=busybox:1.36 --schedule='0,30 * * * *' -- true`)
  cluster.run(`kubectl patch cronjob tick -p '${JSON.stringify({ spec: { timeZone } })}'`)
  cluster.advance('31m')
  expect(cluster.run('kubectl get jobs -o yaml').out).toContain(`cronjob-scheduled-timestamp: "${expected}"`)
})

test.each([
  ['Forbid', 'the current', 1],
  ['Replace', 'the current', 1],
  ['Forbid', 'an earlier', 2],
  ['Replace', 'an earlier', 2],
])('with %s and a Job that lost its owner, %s session version has %i Jobs', (concurrencyPolicy, version, count) => {
  const world = settle(newCluster({ machines: nodes(1), addons: false }), minutes(5))
  const upgradedAt = version === 'an earlier' ? { 9: world.now + minutes(120) } : undefined
  const cluster = clusterFrom({ ...world, server: { ...world.server, upgradedAt } })
  cluster.run(`kubectl create cronjob tick --image=busybox:1.36 --schedule='0,30 * * * *' -- sleep 86400`)
  cluster.run(`kubectl patch cronjob tick -p '${JSON.stringify({ spec: { concurrencyPolicy } })}'`)
  cluster.advance('31m')
  cluster.run(`kubectl patch $(kubectl get jobs -o name) -p '{"metadata":{"ownerReferences":null}}'`)
  cluster.advance('30m')
  expect(cluster.list('jobs')).toHaveLength(count)
})

test('after a lost status update, the existing Job is adopted without a FailedCreate Event', () => {
  const cluster = clusterFrom(settle(newCluster({ machines: nodes(1), addons: false }), minutes(5)))
  cluster.run(`kubectl create cronjob tick --image=busybox:1.36 --schedule='0,30 * * * *' -- sleep 86400`)
  cluster.advance('31m')
  const lost = '{"status":{"active":null,"lastScheduleTime":null}}'
  cluster.run(`kubectl patch cronjob tick --subresource=status --type=merge -p '${lost}'`)
  cluster.advance('10s')
  expect(cluster.get('cronjobs', 'tick')!.status.active).toHaveLength(1)
  expect(cluster.events('cronjobs').map(({ reason }) => reason)).not.toContain('FailedCreate')
})
