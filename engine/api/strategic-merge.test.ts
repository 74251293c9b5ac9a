import { expect, test } from 'vitest'
import { strategicMerge } from './strategic-merge.ts'
import '../parts/index.ts'

const TYPE = 'core.v1.PodSpec'

const containers = (...names: readonly string[]) => names.map((name) => ({ name, image: `${name}:1` }))

test('containers are merged by name, and new ones come first', () => {
  const merged = strategicMerge(
    { containers: containers('a', 'b') },
    { containers: [{ name: 'b', image: 'b:2' }, { name: 'c' }] },
    TYPE,
  )
  expect(merged).toEqual({ containers: [{ name: 'a', image: 'a:1' }, { name: 'b', image: 'b:2' }, { name: 'c' }] })
})

test('directives delete an item, replace a list and give an order', () => {
  const spec = { containers: containers('a', 'b') }
  expect(strategicMerge(spec, { containers: [{ name: 'a', $patch: 'delete' }] }, TYPE)).toEqual({
    containers: containers('b'),
  })
  expect(strategicMerge(spec, { containers: [{ $patch: 'replace' }, { name: 'z' }] }, TYPE)).toEqual({
    containers: [{ name: 'z' }],
  })
  expect(strategicMerge(spec, { '$setElementOrder/containers': [{ name: 'b' }, { name: 'a' }] }, TYPE)).toEqual({
    containers: containers('b', 'a'),
  })
})

test('an item without its key is refused', () => {
  expect(strategicMerge({ containers: containers('a') }, { containers: [{ image: 'x' }] }, TYPE)).toEqual({
    code: 500,
    patchError: 'map: map[image:x] does not contain declared merge key: name',
  })
})

test('in new values, maps with $patch are dropped and other directives are kept as fields', () => {
  const patch = { affinity: { $patch: 'replace', nodeAffinity: {} }, securityContext: { runAsUser: 1, fsGroup: null } }
  expect(strategicMerge({}, patch, TYPE)).toEqual({ securityContext: { runAsUser: 1 } })
  const added = { name: 'b', $retainKeys: ['name'] }
  expect(strategicMerge({ containers: containers('a') }, { containers: [added] }, TYPE)).toEqual({
    containers: [added, ...containers('a')],
  })
})

test('an item that loses its key by the patch is refused', () => {
  const patch = { containers: [{ name: null, image: 'x' }, { name: null }] }
  expect(strategicMerge({ containers: containers('a') }, patch, TYPE)).toMatchObject({ code: 500 })
})

test('the selector of a disruption budget is replaced whole', () => {
  const spec = { minAvailable: 1, selector: { matchLabels: { a: '1' } } }
  expect(strategicMerge(spec, { selector: { matchLabels: { b: '2' } } }, 'policy.v1.PodDisruptionBudgetSpec')).toEqual({
    minAvailable: 1,
    selector: { matchLabels: { b: '2' } },
  })
})
