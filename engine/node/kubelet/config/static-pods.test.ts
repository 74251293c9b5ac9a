import { expect, test } from 'vitest'
import type { Pod } from '../../../api/types.generated.ts'
import { newCluster, nodes } from '../../../cluster/presets/cluster.ts'
import { act, run, settle } from '../../../cluster/run.ts'
import { machineOf, type World, withMachine } from '../../../cluster/world.ts'
import { getObject, listObjects } from '../../../etcd/store.ts'
import '../../../parts/index.ts'
import { textFile } from '../../../images/file-tree.ts'
import { deleteSorted, setSorted } from '../../../std/sorted.ts'
import { minutes, seconds } from '../../../std/time.ts'
import { recordsIn } from '../compact-pod.ts'

const PATH = '/etc/kubernetes/manifests/web.yaml'

const manifest = (image: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: main, image: "${image}"}]}\n`

const startCluster = (files: Readonly<Record<string, string>> = { [PATH]: manifest('nginx:1.27') }): World => {
  const [first, second] = nodes(2)
  return settle(newCluster({ machines: [{ ...first!, files }, second!] }), minutes(5))
}

const mirrorIn = ({ server }: World): Pod | undefined =>
  getObject(server.store, 'pods', 'default/web-node-1') as Pod | undefined

/** Edits or deletes the manifest on the machine. */
function editManifest(world: World, text: string | undefined): World {
  const machine = machineOf(world, 'node-1')
  const files = text === undefined ? deleteSorted(machine.files, PATH) : setSorted(machine.files, PATH, textFile(text))
  return act(withMachine(world, 'node-1', { ...machine, files }), { type: 'files/changed', machine: 'node-1' })
}

const onMachine = (world: World): readonly string[] =>
  recordsIn(machineOf(world, 'node-1')).flatMap(({ pod }) =>
    pod.metadata.namespace === 'default' ? pod.spec.containers.map(({ image }) => image!) : [],
  )

test('runs a static Pod and creates its mirror Pod', () => {
  const mirror = mirrorIn(startCluster())!
  const { annotations = {}, ownerReferences, uid } = mirror.metadata
  expect(mirror.status?.phase).toBe('Running')
  expect(ownerReferences).toMatchObject([{ kind: 'Node', name: 'node-1', controller: true }])
  expect(annotations['kubernetes.io/config.source']).toBe('file')
  expect(annotations['kubernetes.io/config.mirror']).toBe(annotations['kubernetes.io/config.hash'])
  expect(uid).not.toBe(annotations['kubernetes.io/config.hash'])
})

test('runs a static Pod before the Node is registered', () => {
  const [first] = nodes(1)
  const world = newCluster({ machines: [{ ...first!, files: { [PATH]: manifest('nginx:1.27') } }] })
  expect(onMachine(run(world, 1))).toEqual(['nginx:1.27'])
})

test('recreates a deleted mirror Pod without restarting the static Pod', () => {
  const world = startCluster()
  const before = mirrorIn(world)!
  const request = { verb: 'delete', resource: 'pods', namespace: 'default', name: 'web-node-1' } as const
  const after = run(act(world, { type: 'component/requested', from: 'node-1', request }), world.now + seconds(1))
  expect(mirrorIn(after)!.status?.phase).toBe('Pending')
  const mirror = mirrorIn(run(after, after.now + seconds(10)))!
  expect(mirror.metadata.uid).not.toBe(before.metadata.uid)
  expect(mirror.status?.containerStatuses).toEqual(before.status?.containerStatuses)
})

test('starts the Pod of a changed manifest after the old one has terminated', () => {
  const before = startCluster()
  const world = editManifest(before, manifest('nginx:1.28'))
  expect(onMachine(world)).toEqual(['nginx:1.27'])
  expect(onMachine(run(world, world.now + seconds(9)))).toEqual([])
  const after = run(world, world.now + minutes(1))
  expect(onMachine(after)).toEqual(['nginx:1.28'])
  expect(mirrorIn(after)?.status?.containerStatuses?.[0]?.image).toContain('nginx:1.28')
  expect(mirrorIn(after)?.status?.startTime).toBe(mirrorIn(before)?.status?.startTime)
})

test('removes the Pod and its mirror when the manifest is deleted', () => {
  const gone = editManifest(startCluster(), undefined)
  const after = settle(gone, gone.now + minutes(2))
  expect(onMachine(after)).toEqual([])
  expect(mirrorIn(after)).toBeUndefined()
})

test('ignores invalid manifests and hidden files', () => {
  const world = startCluster({
    '/etc/kubernetes/manifests/.web.yaml.swp': manifest('nginx:1.27'),
    '/etc/kubernetes/manifests/service.yaml': 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\n',
    '/etc/kubernetes/manifests/broken.yaml': 'a: b: c\n',
    '/etc/kubernetes/manifests/nameless.yaml': 'apiVersion: v1\nkind: Pod\nspec: {containers: []}\n',
    '/etc/kubernetes/manifests/account.yaml': manifest('nginx').replace(
      'spec: {',
      'spec: {serviceAccountName: default, ',
    ),
  })
  expect(listObjects(world.server.store, 'pods', 'default')).toEqual([])
})

test('runs the last file in sorted order when several define the same Pod', () => {
  const world = startCluster({ [PATH]: manifest('nginx:1.28'), [`${PATH}.bak`]: manifest('nginx:1.27') })
  expect(onMachine(world)).toEqual(['nginx:1.27'])
  const edited = editManifest(world, manifest('nginx:1.26'))
  expect(onMachine(run(edited, edited.now + minutes(1)))).toEqual(['nginx:1.27'])
})
