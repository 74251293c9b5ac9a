import { expect, test } from 'vitest'
import { withCounts } from './accuracy-table.ts'
import { departuresFrom, updatedList } from './known-differences.ts'

const agrees = (id) => ({ part: 'api', area: 'watch', id, agrees: true })
const differs = (id, difference) => ({ ...agrees(id), agrees: false, difference })
const listed = (id, difference, reason = 'A reason.') => ({ area: 'api/watch', id, reason, difference })

test.each([
  [[listed('a', 'x')], [differs('a', 'x'), agrees('b')], []],
  [[], [differs('a', 'x')], ['New difference: api/watch a\n    x']],
  [[listed('a', 'x')], [agrees('a')], ['Listed, but now agrees: api/watch a']],
  [[listed('a', 'x')], [agrees('b')], ['Listed, but not recorded: api/watch a']],
  [[listed('a', 'x')], [differs('a', 'y')], ['Changed difference: api/watch a\n    was: x\n    now: y']],
  [[listed('a', 'x', '')], [differs('a', 'x')], ['Listed without a reason: api/watch a\n    x']],
  [[listed('a', 'x')], [differs('a', 'x'), differs('a', 'x')], ['New difference: api/watch a\n    x']],
])('the list %j and the results %j', (list, results, departures) => {
  expect(departuresFrom(list, results, [])).toEqual(departures)
})

test('an update keeps reasons, drops what agrees and leaves new entries without a reason', () => {
  const list = [listed('a', 'x'), listed('b', 'x')]
  const results = [differs('c', 'z'), agrees('b'), differs('a', 'y')]
  expect(updatedList(list, results, [])).toEqual([listed('a', 'y'), listed('c', 'z', '')])
})

test('generated values are not part of a listed difference', () => {
  const found = differs('a', 'web-8gsl2 (70bf55e2-87b0-464f-ab0f-755974de28f8) {"resourceVersion":"333","replicas":4}')
  const list = [listed('a', 'web-<suffix> (<uid>) {"resourceVersion":"<rv>","replicas":4}')]
  expect(departuresFrom(list, [found], [])).toEqual([])
})

test.each(['node', 'api/list'])('--only %s leaves the other entries alone', (only) => {
  const list = [listed('a', 'x')]
  expect(updatedList(list, [], [only])).toEqual(list)
  expect(departuresFrom(list, [], [only])).toEqual([])
})

test('the table gets the counts of the replayed parts', () => {
  const page = '| API server | 1,000 of 2,000 | a |\n| Objects | 3 of 4 | b |\n'
  expect(withCounts(page, ['api'], [agrees('a'), differs('b', 'x')])).toBe(page.replace('1,000 of 2,000', '1 of 2'))
  expect(() => withCounts(page, ['node'], [])).toThrow('no row "Kubelet"')
})
