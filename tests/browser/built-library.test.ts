/**
 * Tests the built library. It needs no browser, but it depends on the build output, like the other tests in this
 * folder.
 */
import { expect, test } from 'vitest'
import * as source from '../../engine/index.ts'

const built: typeof source = await import(new URL('../../dist/kubefold.js', import.meta.url).href)

function afterRollout({ run, settle, world }: source.Cluster): source.World {
  run('kubectl create deployment web --image=nginx --replicas=3')
  settle()
  return world()
}

const podsIn = (library: typeof source, start: source.Cluster) =>
  library.clusterFrom(afterRollout(start)).list('pods', 'default')

test('the prebuilt default cluster behaves like a newly bootstrapped one', () => {
  expect(podsIn(built, built.cluster())).toHaveLength(3)
  expect(built.hashWorld(afterRollout(built.cluster()))).toBe(source.hashWorld(afterRollout(source.cluster())))
})

test('other clusters are bootstrapped with the given options', () => {
  expect(built.cluster({ nodes: 1 }).list('nodes')).toHaveLength(1)
  expect(built.cluster({ seed: 7 }).world().seed).toBe(7)
})
