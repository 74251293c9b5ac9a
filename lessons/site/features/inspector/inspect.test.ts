import { expect, test } from 'vitest'
import { act } from '#engine/cluster/run.ts'
import { cluster } from '#engine/index.ts'
import { inspect } from './inspect.ts'
import { tableRows } from './table-rows.ts'

const INIT = `{"spec":{"initContainers":[{"name":"wait","image":"busybox","command":["sh","-c","echo waiting; sleep 1d"]}]}}`

const it = cluster()
for (const line of [
  `kubectl create deployment web --image=busybox --replicas=2 -- sh -c 'hostname; sleep 1d'`,
  `kubectl create deployment idle --image=nginx --replicas=0`,
  `kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- echo tick`,
  `kubectl run crash --image=busybox -- sh -c 'echo failed; sleep 100; exit 1'`,
  'kubectl run typo --image=ngnix',
  `kubectl run held --image=nginx --overrides='${INIT}'`,
  `kubectl create ingress site --rule='/*=web:80'`,
  'kubectl create namespace other; kubectl config set-context --current --namespace=other',
  'sleep 150',
])
  it.run(line)

/** The learner's terminal is busy, and has another namespace. */
const world = act(it.world(), { type: 'line/entered', terminal: 'main', line: 'sleep 1h' })
const show = (resource, name, as, choice) => inspect(world, { resource, key: `default/${name}`, as, ...choice })

test('a workload shows the logs of all its Pods, or of one', () => {
  const all = show('deployments.apps', 'web', 'logs')
  const [first, second] = all.logs.pods
  expect(all.command).toBe('kubectl logs deployment/web -n default --all-pods --prefix --ignore-errors --tail=20')
  for (const pod of [first, second]) expect(all.output).toContain(`[pod/${pod}/busybox] ${pod}\n`)
  expect(show('deployments.apps', 'web', 'logs', { pod: second }).output).toBe(`${second}\n`)
  expect(show('deployments.apps', 'web', 'logs', { pod: 'deleted' }).command).toBe(all.command)
  expect(show('deployments.apps', 'idle', 'logs').command).toBe('')
  expect(show('cronjobs.batch', 'tick', 'logs').output).toBe('tick\n')
})

test('a Pod shows the previous container, and the init container that holds it up', () => {
  expect(show('pods', 'crash', 'logs', { previous: true })).toMatchObject({
    command: 'kubectl logs crash -n default --previous --tail=200',
    output: 'failed\n',
  })
  expect(show('pods', 'held', 'logs')).toMatchObject({ output: 'waiting\n', logs: { containers: ['held', 'wait'] } })
  expect(show('pods', 'held', 'logs', { container: 'held' }).errors).toContain('PodInitializing')
})

test('Events are those of the object', () => {
  const events = tableRows(show('pods', 'typo', 'events').output)
  expect(events).toContainEqual(expect.objectContaining({ TYPE: 'Warning', REASON: 'Failed', OBJECT: 'Pod/typo' }))
  expect(show('deployments.apps', 'idle', 'events').errors).toMatch(/^No events found/)
  expect(inspect(world, { resource: 'nodes', key: 'node-1', as: 'events' }).errors).not.toMatch(/error/i)
})

test('any kind has a row and a description, and a missing object has nothing', () => {
  expect(show('ingresses.networking.k8s.io', 'site', 'describe').output).toMatch(/^Name: +site/)
  expect(tableRows(show('cronjobs.batch', 'tick', 'get').output)).toMatchObject([{ SCHEDULE: '* * * * *' }])
  expect(show('pods', 'missing', 'yaml')).toBeUndefined()
})
