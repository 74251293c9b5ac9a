/**
 * The expected costs come from a real v1.36.3 API server. Each was derived from the largest `maxItems` at which a list
 * of such objects fits the budget.
 */
import { expect, test } from 'vitest'
import { sizeEstimateOf } from '../../api/custom/sizes.ts'
import { compile } from '../../api/expressions/cel-environment.ts'
import { schemaType } from '../../api/expressions/schema-type.ts'
import { isCompileFailure } from './cel.ts'
import '../../parts/extras.ts'

const SCHEMA = {
  type: 'object',
  properties: {
    s: { type: 'string', maxLength: 10 },
    t: { type: 'string', maxLength: 100 },
    port: { 'x-kubernetes-int-or-string': true, maxLength: 10 },
    n: { type: 'integer' },
    ss: { type: 'array', maxItems: 7, items: { type: 'string', maxLength: 10 } },
  },
}

const self = schemaType(SCHEMA, 'self')

test.each([
  ['self.s == self.t', 8],
  ['format.dns1123Label().validate(self.s).hasValue()', 132],
  ['format.named("uuid").hasValue()', 2],
  ['isSemver(self.t)', 42],
  ['semver(self.t).major() > 1', 44],
  ['isSemver(self.t, true)', 42],
  ['isQuantity(self.t)', 42],
  ['isURL(self.t)', 3],
  ['url(self.t).getHost() == ""', 43],
  ['ip(self.t).family() == 4', 44],
  ['isIP(self.t)', 42],
  ['ip.isCanonical(self.t)', 82],
  ['cidr(self.t).ip().family() == 4', 45],
  ['isCIDR(self.t)', 42],
  ['cidr("10.0.0.0/8").containsIP(self.t)', 47],
  ['cidr("10.0.0.0/8").containsCIDR(self.t)', 50],
  ['cidr("10.0.0.0/8").containsIP(ip("1.2.3.4"))', 6],
  ['self.ss.isSorted()', 37],
  ['sets.contains(self.ss, self.ss)', 54],
  ['sets.equivalent(self.ss, self.ss)', 103],
  ['self.t.format(self.ss) == ""', 44],
  ['self.t.charAt(1) == ""', 3],
  ['strings.quote(self.t) == ""', 42],
  ['self.ss.reverse().size() == 1', 22],
  ['self.ss.distinct().size() == 1', 113],
  ['self.ss.slice(0,1).size() == 1', 16],
  ['self.ss.sort().size() == 1', 118],
  ['self.ss.first().hasValue()', 4],
  ['self.t.lastIndexOf("a") == 1', 43],
  ['int(self.t) == 1', 4],
  ['double(self.t) == 1.0', 4],
  ['duration(self.t) == duration("1s")', 5],
  ['timestamp(self.t) == timestamp("2020-01-01T00:00:00Z")', 5],
  ['self.ss.sortBy(x, x).size() == 1', 232],
  ['self.ss.transformMap(i, v, v).size() == 1', 63],
  ['self.?s.optMap(x, x.size()).hasValue()', 20],
  ['self.?s.optFlatMap(x, optional.of(x.size())).hasValue()', 20],
  ['self.t.split(",", 3).size() == 1', 84],
  ['self.t.split(",", 3).all(x, x.contains("ab"))', 95],
  ['self.port.matches("^a+b$")', 12],
  ['matches(self.t, "^a+b$")', 3],
  ['self.t.replace("a","bcd",2) == ""', 82],
  ['lists.range(5).size() == 5', 18],
  ['lists.range(5).all(x, x > 1)', 42],
  ['self.ss.first().orValue("a") == "b"', 5],
  ['self.ss.slice(0,2).all(x, x.contains("ab"))', 24],
  ['self.ss.reverse().all(x, x.contains("ab"))', 49],
  ['self.ss.sort().all(x, x.contains("ab"))', 313],
  ['self.ss.distinct().all(x, x.contains("ab"))', 308],
  ['strings.quote(self.t).contains("ab")', 123],
  ['self.ss[0].contains("ab")', 7],
  ['self.ss.sort()[0].contains("ab")', 117],
  ['(self.ss + self.ss).all(x, x.contains("ab"))', 62],
  ['["abc","d"].all(x, x.contains("ab"))', 19],
  ['{"a":"bcd"}.all(x, x.contains("ab"))', 35],
  ['self.ss.slice(self.n, 3).size() == 1', 20],
  ['self.ss.slice(self.n, self.n).size() == 1', 26],
  ['[self.s, self.t].exists(x, x.contains("ab"))', 25],
  ['size(self.ss.sortBy(x, x)) == 1', 232],
  ['self.ss.sortBy(x, x)[0].contains("ab")', 231],
])('%s costs %d', (text, cost) => {
  const program = compile(text, { variables: { self } })
  if (isCompileFailure(program)) throw new Error(program.problem)
  expect(program.cost(sizeEstimateOf(SCHEMA))).toBe(cost)
})

test('a string of unbounded size has a very large cost', () => {
  const program = compile('self.t + string(self.n) == "x"', { variables: { self } })
  if (isCompileFailure(program)) throw new Error(program.problem)
  expect(program.cost(sizeEstimateOf(SCHEMA))).toBeGreaterThan(1e9)
})
