import { expect, test } from 'vitest'
import { documentationOf, offeredWords } from './comments.ts'

const examplesIn = (text) =>
  Object.fromEntries(
    [...documentationOf(text).values()]
      .filter(({ examples }) => examples.length > 0)
      .map(({ path, examples }) => [path.join('.'), examples]),
  )

test.each([
  ['v: []\n# - a\n# - b', { v: [['a', 'b']] }],
  ['v: {}\n  # a: 1\nw: 1', { v: [{ a: 1 }] }],
  ['v: {}\n#   a: 1\nw: 1', { v: [{ a: 1 }] }],
  ['v: {}\n# a: 1\n\nw: 1', { v: [{ a: 1 }] }],
  ['v: {}\n# a: 1\nw: 1', { a: [1] }],
  ['v:\n# a: 1', { a: [1] }],
  ['v: {}\n# Other keys\n# a: 1', { a: [1] }],
  ['v: {}\n  # Such as\n  # a: 1', { v: [{ a: 1 }] }],
  ['v: {}\n# v:\n#   a: 1', { v: [{ a: 1 }] }],
  ['v: {}\n #a: 1\nw: 1', { v: [{ a: 1 }] }],
  ['v: {}\n# - a', {}],
  ['v: 1\n# - a', {}],
  ['v:\n  # a: 1\n\n  b: 2', { 'v.a': [1] }],
  ['v:\n  # a: 1\n\nb: 2', { v: [{ a: 1 }] }],
  ['"v":\n  w: []\n  # - a\nx: []\n# - b', { 'v.w': [['a']], x: [['b']] }],
  ['# v:\n# - a\n# w: 1', { v: [['a']], w: [1] }],
  ['# v: 1\n# v: 2', { v: [1, 2] }],
  ['# v:', {}],
  ['#   v: 1', { v: [1] }],
  ['#    v: 1', {}],
  ['# v:\n#   a: 1', { v: [{ a: 1 }] }],
  ['## v: 1\n#    prose', { v: [1] }],
  ['v: |\n # a: 1\n# b: 1', { b: [1] }],
  ['v:\n- a: 1\n  # b: 1', {}],
  ['v: []\n# - a\n# - <your host>', { v: [['a']] }],
  ['v: []\n# - a\n# -', { v: [['a']] }],
  ['v: []\n# - a: 1\n#   b: $TOKEN', {}],
  ['v: {}\n  # a: 1\n  # Ref: docs', { v: [{ a: 1 }] }],
])('the examples in %j are %j', (text, expected) => {
  expect(examplesIn(text)).toEqual(expected)
})

test.each([
  ['# Other\n\n# First\n# Second\nv: 1 # Third', '# First\n# Second\n Third'],
  ['## @param v Mine\n## @param w Other\nv: 1', 'Mine\n## @param v Mine\n'],
])('in %j, the description of v is %j', (text, expected) => {
  expect(documentationOf(text).get('["v"]').description).toBe(expected)
})

test.each([
  ['Allowed values: `soft` or `hard`', 'soft', ['soft', 'hard']],
  ['Allowed values: `soft` or `hard`', '', ['soft', 'hard']],
  ['Allowed values: `soft` or `hard`', 'other', []],
  ['One of a, b or c. Default "a"', 'a', ['a', 'b', 'c']],
  ['One of a, b', 'c', []],
  ['Either a or something else', 'a', []],
])('%j offers beside %j the words %j', (description, current, expected) => {
  expect(offeredWords(description, current)).toEqual(expected)
})
