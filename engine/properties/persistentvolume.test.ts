import { expect, test } from 'vitest'
import type { KubeObject } from '../api/object.ts'
import type { World } from '../cluster/world.ts'
import { listObjects } from '../etcd/store.ts'
import { cluster } from '../index.ts'
import { persistentVolumeProperties } from './persistentvolume.ts'

const oneWriter = persistentVolumeProperties.find((one) => 'always' in one && one.always.includes('ReadWriteOnce')) as {
  readonly check: (object: KubeObject, world: World) => string | undefined
}

const VOLUME = {
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: 'disk' },
  spec: {
    capacity: { storage: '1Gi' },
    accessModes: ['ReadWriteOnce'],
    csi: { driver: 'disks.example.com', volumeHandle: 'one' },
  },
}

const attachment = (nodeName: string) => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'VolumeAttachment',
  metadata: { name: `to-${nodeName}`, finalizers: ['example.com/kept'] },
  spec: { attacher: 'disks.example.com', source: { persistentVolumeName: 'disk' }, nodeName },
})

test('a ReadWriteOnce volume attached to two nodes is detected', () => {
  const { run, world } = cluster({ nodes: 2 })
  for (const object of [VOLUME, attachment('node-1'), attachment('node-2')])
    run(`echo '${JSON.stringify(object)}' | kubectl create -f -`)
  const violations = (): readonly unknown[] =>
    listObjects(world().server.store, 'volumeattachments.storage.k8s.io').flatMap(
      (object) => oneWriter.check(object, world()) ?? [],
    )
  const attach = (node: string) =>
    run(`kubectl patch volumeattachment to-${node} --subresource=status --type=merge -p '{"status":{"attached":true}}'`)
  attach('node-1')
  expect(violations()).toEqual([])
  attach('node-2')
  expect(violations()).toContain('disk is attached to node-1 and to node-2')
})
