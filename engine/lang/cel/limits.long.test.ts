import { expect, test } from 'vitest'
import '../../parts/extras.ts'
import { compile, isCompileFailure, LANGUAGE } from './cel.ts'
import { functionsOf } from './functions.ts'
import { newCostBudget } from './meter.ts'
import { DYN } from './types.ts'
import { isErrorValue, valueOfJson } from './values.ts'

const functions = functionsOf(...LANGUAGE)
const o = valueOfJson({ s: 'hello world, hello world', n: 3, l: [1, 2, 3], m: { a: 'b' } })

function run(text: string): { readonly result: unknown; readonly cost?: number } {
  const program = compile(text, { functions, variables: { o: DYN } })
  if (isCompileFailure(program)) return { result: program.problem }
  const budget = newCostBudget()
  const before = budget.remaining
  const value = program.evaluateWithCost({ o }, budget)
  return { result: isErrorValue(value) ? value.errorMessage : value, cost: before - budget.remaining }
}

// The expected costs are those of k8s.io/apiserver v0.36.3.
test.each([
  ['o.l.all(x, x > 0)', 18],
  ['o.l.all(x, x > 1)', 10],
  ['o.l.exists(x, x > 1)', 18],
  ['o.l.exists_one(x, x > 1)', 14],
  ['o.l.map(x, x + 1)', 45],
  ['o.l.map(x, x > 1, x + 1)', 37],
  ['o.l.filter(x, x > 1)', 35],
  ['o.l.transformMap(i, x, x)', 15],
  ['o.l.transformMapEntry(i, x, {x: i})', 105],
  ['o.l.transformList(i, x, x)', 42],
  ['o.l.sortBy(x, -x)', 48],
  ['o.l[0] + o.l[o.n - 2]', 10],
  ["o.m[o.m.a + 'x'] == 1 || true", 8],
  ["o.s.contains('world') && o.s.matches('^h.*d$') && o.s.startsWith('h')", 18],
  ["o.s.split(' ').join('-')", 12],
  ["o.s.replace('l', 'LL')", 7],
  ["o.n in o.l && o.n in [1,2,3] && 'a' in o.m", 10],
  ['sets.contains(o.l, [1])', 6],
  ['[o.n, o.n].distinct()', 33],
  ['lists.range(10).slice(2,5).reverse()', 49],
  ['lists.range(-1)', 11],
  ['[[1],[2]].flatten()', 13],
])('%s costs %d at run time', (text, cost) => expect(run(text).cost).toBe(cost))

test('evaluation stops at the cost limit, which no operator absorbs', () => {
  const { result, cost } = run('lists.range(2000).all(a, lists.range(2000).all(b, true)) || true')
  expect(result).toBe('operation cancelled: actual cost limit exceeded')
  expect(cost).toBeLessThan(1_003_000)
  expect(run('lists.range(9000000000).size()').result).toBe(result)
})

test.each([
  ['doubles a string', `dyn(['ab'])${'.map(x, x + x)'.repeat(40)}`, 'steps'],
  ['doubles a value by sharing', `[1]${'.map(x, [x, x])'.repeat(60)}`, 'steps'],
  ['squares a string', `['aaaaaaaaaa']${".map(x, x.replace('', x))".repeat(9)}`, 'steps'],
  ['compiles many patterns', "lists.range(9000).all(i, !''.matches('(' + 'x{999}|' + string(i)))", 'steps'],
  ['doubles a type', `[1]${'.map(x, {x: x})'.repeat(60)}`, 'parts of the type'],
  ['nests a value', `[1]${'.map(x, dyn([[[[[[[[[[x]]]]]]]]]]))'.repeat(150)}`, 'levels of nesting'],
])('an expression that %s ends at a named limit', (_title, text, limit) =>
  expect(run(text).result).toMatch(new RegExp(`limit of \\d+ ${limit}`)),
)

test('the parser has the limits of the API server', () => {
  const nested = (depth: number) => `${'('.repeat(depth)}true${')'.repeat(depth)}`
  expect(run(nested(249)).result).toBe(true)
  expect(run(nested(250)).result).toBe('ERROR: <input>:-1:0: expression recursion limit exceeded: 250')
  expect(run(`0${' + 1'.repeat(250)}`).result).toBe(250n)
  expect(run(`0${' + 1'.repeat(251)}`).result).toBe('ERROR: <input>:-1:0: max recursion depth exceeded')
  expect(run(`${'false || '.repeat(5000)}true`).result).toBe(true)
  expect(run('1'.padEnd(100_001)).result).toContain('code point size exceeds limit: size: 100001, limit 100000')
})
