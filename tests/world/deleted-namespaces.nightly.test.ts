/** A deleted namespace leaves nothing behind. `npm run bench -- --only serve-memory` measures the memory of a real server. */
import { expect, test } from 'vitest'
import { run as runUntil } from '../../engine/cluster/run.ts'
import { withoutChangeLog } from '../../engine/etcd/store.ts'
import { cluster, defineController, hashWorld, hours, minutes } from '../../engine/index.ts'

const workload = (kind: string) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name: 'web' },
  spec: {
    selector: { matchLabels: { app: 'web', kind } },
    template: { metadata: { labels: { app: 'web', kind } }, spec: { containers: [{ name: 'web', image: 'nginx' }] } },
  },
})

const COMMANDS = [
  'create configmap web',
  'create secret generic web',
  'create service clusterip web --tcp=80',
  'create quota web --hard=pods=20',
  'create pdb web --selector=app=web --min-available=1',
  'autoscale deployment web --max=2',
  'create job once --image=busybox -- true',
  "create cronjob often --image=busybox --schedule='* * * * *' -- true",
  'run unknown --image=no-such-image',
]

/** The paths of the strings and keys in `value` that contain `text`. */
function pathsTo(text: string, value: unknown, path = 'world', seen = new Set()): string[] {
  if (typeof value === 'string') return value.includes(text) ? [path] : []
  if (typeof value !== 'object' || value === null || seen.has(value)) return []
  seen.add(value)
  return Object.entries(value).flatMap(([key, child]) =>
    key.includes(text) ? [`${path}.${key}`] : pathsTo(text, child, `${path}.${key}`, seen),
  )
}

test('no part of the world keeps a trace of a namespace that was deleted hours ago', () => {
  const { apply, run, advance, list, world } = cluster({ nodes: 1 })
  run('kubectl create namespace doomed')
  apply(['Deployment', 'StatefulSet', 'DaemonSet'].map(workload), { namespace: 'doomed' })
  for (const command of COMMANDS) expect(run(`kubectl -n doomed ${command}`).code, command).toBe(0)
  advance('70s')
  const uids = list('pods', 'doomed').map(({ metadata }) => metadata.uid!)
  expect(uids.length).toBeGreaterThan(4)
  run('kubectl delete namespace doomed')
  advance('130m')
  // An informer keeps one version of the store, which its next watch event replaces.
  run('kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80')
  advance('10s')
  // The watch history has a fixed length, and the terminal has the commands above.
  const { server, terminals: _, ...rest } = world()
  const state = { ...rest, server: { ...server, store: withoutChangeLog(server.store) } }
  expect(['doomed', ...uids].flatMap((text) => pathsTo(text, state))).toEqual([])
})

test('a namespace that is created again after it was forgotten has new uids', () => {
  const { run, advance, get, list, world } = cluster({ nodes: 1 })
  const uids = [1, 2, 3].flatMap(() => {
    run('kubectl create namespace again; kubectl -n again create deployment web --image=nginx')
    advance('10s')
    const objects = [get('namespaces', 'again')!, ...list('deployments', 'again'), ...list('pods', 'again')]
    run('kubectl delete namespace again')
    advance('3h')
    expect(pathsTo('again', world().server.store.deletionCounts)).toEqual([])
    return objects.map(({ metadata }) => metadata.uid)
  })
  expect(new Set(uids).size).toBe(9)
})

test('forgetting changes no uid in another namespace', () => {
  const [forgetting, other] = ['kubectl delete namespace old', 'true'].map((line) => {
    const { run, advance, get } = cluster({ nodes: 0 })
    run(`kubectl create namespace old; ${line}`)
    advance('3h')
    run('kubectl create configmap a')
    return get('configmaps', 'default/a')!.metadata.uid
  })
  expect(forgetting).toBe(other)
})

test('forgetting does not depend on how the clock advances', () => {
  const { run, world } = cluster({ nodes: 0 })
  run('kubectl create namespace old; kubectl delete namespace old')
  let sliced = world()
  while (sliced.now < hours(5)) {
    sliced = runUntil(sliced, sliced.now + minutes(37))
    expect(hashWorld(runUntil(world(), sliced.now))).toBe(hashWorld(sliced))
  }
})

test.each([{ error: 'the cleanup failed' }, { requeueAfter: '30m' }])(
  "a user's controller that returns %j is still called after the namespace was forgotten",
  (result) => {
    let lastCall = 0
    const controller = defineController({
      name: 'mine',
      for: 'secrets',
      reconcile: (_request, { now }) => {
        lastCall = now
        return result
      },
    })
    const { run, advance } = cluster({ nodes: 0, controllers: [controller] })
    run('kubectl create namespace old; kubectl -n old create secret generic a')
    advance('10s')
    run('kubectl delete namespace old')
    advance('5h')
    expect(lastCall).toBeGreaterThan(hours(4))
  },
)
