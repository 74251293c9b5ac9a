/** What a cluster keeps does not grow with simulated time. `npm run bench -- --only long` measures the cost. */
import { expect, test } from 'vitest'
import { run as runUntil } from '../../engine/cluster/run.ts'
import { cluster, hashWorld, hours, minutes, seconds } from '../../engine/index.ts'
import { allChunks, appendOutput, LOG_SIZE, NO_OUTPUT, outputText } from '../../engine/node/runtime/output.ts'

test('an Event expires one hour after its last occurrence', () => {
  const { run, advance, events } = cluster({ nodes: 1 })
  const reasonsOf = (pod: string) => events('pods', `default/${pod}`).map(({ reason }) => reason)
  run('kubectl run calm --image=nginx; kubectl run crashing --image=busybox -- false')
  advance('59m')
  expect(reasonsOf('calm')).toContain('Scheduled')
  advance('3m')
  expect(reasonsOf('calm')).toEqual([])
  expect(reasonsOf('crashing')).toContain('BackOff')
  expect(reasonsOf('crashing')).not.toContain('Scheduled')
})

test('an Event that a user created expires too', () => {
  const { apply, advance, get } = cluster({ nodes: 0 })
  advance('30m')
  apply({ apiVersion: 'v1', kind: 'Event', metadata: { name: 'a' }, involvedObject: { namespace: 'default' } })
  advance('59m')
  expect(get('events', 'default/a')).toBeDefined()
  advance('3m')
  expect(get('events', 'default/a')).toBeUndefined()
})

test('expiry does not depend on how the clock advances', () => {
  const { run, world } = cluster({ nodes: 1 })
  run("kubectl create cronjob a --image=busybox --schedule='10 */3 * * *' -- true")
  let sliced = world()
  while (sliced.now < hours(8)) sliced = runUntil(sliced, sliced.now + minutes(7))
  expect(hashWorld(runUntil(world(), sliced.now))).toBe(hashWorld(sliced))
})

test('a CronJob leaves no more behind after four hours than after two', () => {
  const { run, advance, world, events } = cluster({ nodes: 1 })
  run("kubectl create cronjob a --image=busybox --schedule='*/10 * * * *' -- true")
  const [early, late] = [1, 2].map(() => {
    advance('2h')
    return [events().length, world().server.store.deletionCounts.size]
  })
  expect(late![0]).toBeLessThanOrEqual(early![0]!)
  expect(late![1]).toBe(early![1])
})

test('a log keeps thousands of lines, and a part of it can be selected', () => {
  const { run, advance } = cluster({ nodes: 1 })
  run(
    "kubectl run a --image=busybox -- sh -c 'i=0; while [ $i -lt 2500 ]; do i=$((i+1)); echo $i; sleep 1; done; sleep 1d'",
  )
  advance('1h')
  const numbers = (from: number) => Array.from({ length: 2501 - from }, (_, index) => `${from + index}\n`).join('')
  expect(run('kubectl logs a').out).toBe(numbers(1))
  expect(run('kubectl logs a --tail=300').out).toBe(numbers(2201))
  const stamped = run('kubectl logs a --timestamps').out.split('\n')
  expect(run(`kubectl logs a --since-time=${stamped[999]!.slice(0, 19)}Z`).out).toBe(numbers(1000))
})

test('a log is rotated at the first check after it has reached 10 MiB', () => {
  const large = appendOutput(NO_OUTPUT, 0, 'stdout', 'x'.repeat(LOG_SIZE.max))
  expect(allChunks(appendOutput(large, seconds(9), 'stderr', 'a\n'))).toHaveLength(2)
  expect(outputText(appendOutput(large, seconds(10), 'stderr', 'a\n'))).toBe('a\n')
})

test.each(['--tail=2', '--since=2s'])('kubectl logs --follow %s goes on after the selected lines', (flag) => {
  const { run, advance } = cluster({ nodes: 1 })
  run("kubectl run a --image=busybox -- sh -c 'i=100; while true; do i=$((i+1)); echo $i; sleep 1; done'; sleep 20")
  run(`kubectl logs --follow ${flag} a > followed &`)
  advance('10s')
  const numbers = run('cat followed').out.trim().split('\n').map(Number)
  expect(numbers[0]).toBeGreaterThan(110)
  expect(numbers.length).toBeGreaterThan(10)
  expect(numbers).toEqual(numbers.map((_, index) => numbers[0]! + index))
})

test('a complete Deployment that loses its Pods is not requeued every second', () => {
  const { run, advance, world } = cluster({ nodes: 1 })
  run('kubectl create deployment web --image=nginx; kubectl rollout status deployment web; kubectl cordon node-1')
  run('kubectl delete pods -l app=web')
  advance('20m')
  const before = world().factCount
  advance('1h')
  expect(world().factCount - before).toBeLessThan(300)
})
