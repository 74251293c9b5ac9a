/** Some built-in objects are created when they are first read. No picture may depend on whether that has happened. */
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { BOOTSTRAP_RESOURCES } from '#engine/apiserver/bootstrap/on-demand.ts'
import { materializedServer } from '#engine/cluster/control-plane/etcd-registry.ts'
import { advanceHistory, beginHistory } from '#engine/cluster/history.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import type { World } from '#engine/cluster/world.ts'
import { loadPictureData, pictureModuleOf } from '../figures/picture-data.ts'
import { completeSteps } from '../figures/run/steps.ts'
import { PICTURE_NAMES } from './names.ts'
import type { PictureOptions } from './picture.ts'

const fresh = beginHistory('two-nodes', 1, presetWorld('two-nodes', 1)!)

const deployed = completeSteps(fresh, [
  'kubectl create deployment web --image=nginx:1.27 --replicas=2',
  'kubectl expose deployment web --port=80',
  'kubectl run client --image=busybox:1.36 -- sleep 1d',
])

const HISTORIES = [fresh, advanceHistory(deployed, deployed.world.now + 20_000)]

const OPTIONS: readonly PictureOptions[] = [
  {},
  { system: true, namespace: 'kube-system' },
  { command: 'kubectl create deployment shop --image=nginx:1.27', resource: 'pods' },
]

const afterReading = (world: World): World => ({ ...world, server: materializedServer(world) })

test('nothing has read the built-in objects of these clusters', () => {
  for (const { world } of HISTORIES)
    expect(BOOTSTRAP_RESOURCES.filter((resource) => world.server.bootstrap!.materialized.includes(resource))).toEqual(
      [],
    )
})

test.each(PICTURE_NAMES)('%s is the same before and after the built-in objects are read', async (name) => {
  await loadPictureData(name)
  const draw = pictureModuleOf(name).pictureData!
  for (const history of HISTORIES)
    for (const options of OPTIONS)
      expect(draw(history.world, history, options)).toEqual(draw(afterReading(history.world), history, options))
})

test('system:masters can do everything in a new cluster', async () => {
  const { pictureData } = await import('./rbac/data.ts')
  const masters = pictureData(fresh.world, fresh, {}).data!.subjects.find(({ name }) => name === 'system:masters')!
  expect(masters.grants.map((grants) => grants[0]?.role)).toEqual(Array(7).fill('cluster-admin'))
})
