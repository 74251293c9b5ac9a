import { expect, test } from 'vitest'
import { partsOfCondition } from './parts.ts'

test.each([
  ['a && (b && c)', true, ['a', 'b', 'c']],
  ['(a) || (b)', false, ['a', 'b']],
  ['!(a || b)', true, ['!(a)', '!(b)']],
  ['l.all(x, f(x, 1) && x.m.all(y, y))', true, ['l.all(x, f(x, 1))', 'l.all(x, x.m.all(y, y))']],
  [
    'l.filter(x, p || q).exists(x, a || b)',
    false,
    ['l.filter(x, p || q).exists(x, a)', 'l.filter(x, p || q).exists(x, b)'],
  ],
  ['size(l.filter(x, a || b)) == 0', true, ['size(l.filter(x, a)) == 0', 'size(l.filter(x, b)) == 0']],
  ['exempt || a && b', true, ['exempt || (a)', 'exempt || (b)']],
  ["a == '😀 && (' // && c\n && b // )", true, ["a == '😀 && ('", 'b']],
  ['has(a.b) && has(a.b.c) && a.b.c > 1', true, ['a.b.c > 1']],
  ['!has(a.b) || a.b < 1', false, ['a.b < 1']],
  ["has(m.l) && 'k' in m.l && m.l.k == 'v'", true, ["m.l.k == 'v'"]],
  ['l.size() > 0 && l.all(x, x)', true, ['l.all(x, x)']],
  ['l.all(x, x) && l.size() > 0', true, ['l.all(x, x)']],
  ['l.size() == 1 && l[0].a > 1', true, ['l[0].a > 1']],
  ['l.size() != 2 || l.exists(x, x)', false, ['l.exists(x, x)']],
  ['l.size() == 1 && m.all(x, x)', true, ['l.size() == 1', 'm.all(x, x)']],
  ['l.size() >= 1 && l.size() <= 40', true, ['l.size() >= 1', 'l.size() <= 40']],
  ['has(a.b) && has(a.c)', true, ['has(a.b)', 'has(a.c)']],
])('%s, expected to be %s, has the parts %j', (condition, expected, parts) => {
  expect(partsOfCondition(condition, expected)).toEqual(parts)
})

test.each([
  ['a || b', true],
  ['a && b', false],
  ['l.exists(x, a && b)', true],
  ['a && b ? c : d', true],
  ['(a && b) == c', true],
  ['l.filter(x, a || b).size() <= 1', true],
])('%s, expected to be %s, is one requirement', (condition, expected) => {
  expect(partsOfCondition(condition, expected)).toEqual([])
})
