import { expect, test } from 'vitest'
import { clusterNodes } from '../../../diagnosis/lookup/cluster-state.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { applyManifests } from '../apply/apply.ts'
import { claim, core, deployment, emptyCluster, manifestOf, runningWeb, setupFor } from '../fixtures.ts'
import { preparePrerequisites, storedAs, withNodes } from './prerequisites.ts'
import '../../../parts/index.ts'

const installationOf = (...objects) => ({
  setup: setupFor(objects),
  options: { environment: { config: DEFAULT_CONFIG, existing: [] } },
})
const reading = (key, source = 'secretKeyRef') =>
  deployment('web', { container: { env: [{ name: 'A', valueFrom: { [source]: { name: 'db', key } } }] } })
const SECRET = core('Secret', 'db')
const storedIn = (world, object) => storedAs(world, manifestOf(object))?.object

function prepare(before, after, { existing = [], isRollback = false } = {}) {
  const from = installationOf(...before)
  const { history } = applyManifests(emptyCluster(), from.setup.placeholders)
  const prepared = preparePrerequisites(history, from, {
    setup: setupFor(after),
    existing: existing.map(manifestOf),
    isRollback,
  })
  return { ...prepared, world: prepared.history.world, elapsed: prepared.history.world.now - history.world.now }
}

test('a placeholder has the keys that either revision reads', () => {
  expect(Object.keys(storedIn(prepare([reading('a')], [reading('b')]).world, SECRET).data)).toEqual(['a', 'b'])
})

test('an unchanged placeholder is not applied again', () => {
  expect(prepare([reading('a')], [reading('a')]).elapsed).toBe(0)
})

test('a placeholder makes way for the real object', () => {
  const { world, replacedPlaceholders, substitutes } = prepare([reading('a')], [SECRET])
  expect(storedIn(world, SECRET)).toBeUndefined()
  expect([...replacedPlaceholders]).toEqual(['Secret default/db'])
  expect(substitutes.size).toBe(0)
})

test('the placeholder of a claim stays, and substitutes for the real claim', () => {
  const web = deployment('web', { pod: { volumes: [{ name: 'a', persistentVolumeClaim: { claimName: 'data' } }] } })
  const { world, substitutes } = prepare([web], [claim('data')])
  expect(storedIn(world, claim('data')).metadata.deletionTimestamp).toBeUndefined()
  expect([...substitutes.values()]).toMatchObject([{ object: { spec: { accessModes: ['ReadWriteMany'] } } }])
})

test.each([
  ['is only assumed to exist', SECRET, [reading('a')], {}, false],
  ['is reported as missing', core('ConfigMap', 'db'), [reading('a', 'configMapKeyRef')], {}, false],
  ['existed before a rollback', SECRET, [reading('a')], { isRollback: true }, true],
  ['the cluster provides', SECRET, [deployment('web.shop')], { existing: [SECRET] }, true],
])('whether a removed object that %s is restored', (_title, object, after, options, isRestored) => {
  const { world, restorePlaceholders } = prepare([object], after, options)
  expect(storedIn(world, object)).toBeUndefined()
  expect(storedIn(restorePlaceholders(world), object) !== undefined).toBe(isRestored)
})

test.each([
  [{ nodeName: 'big' }, 'big node-1 node-2 node-3'],
  [{ nodeSelector: { disk: 'ssd' } }, 'node-1 node-2 node-3 node-4 node-5 node-6'],
])('a new revision with %j has the nodes %s', (pod, names) => {
  const { world } = withNodes(
    runningWeb().history,
    installationOf(deployment('web')),
    installationOf(deployment('web', { pod })),
  )
  expect(
    clusterNodes(world)
      .map(({ metadata }) => metadata.name)
      .join(' '),
  ).toBe(names)
})

test('an unchanged workload needs no more nodes', () => {
  const { history } = runningWeb()
  const same = installationOf(deployment('web', { replicas: 200 }))
  expect(withNodes(history, same, same) === history).toBe(true)
})
