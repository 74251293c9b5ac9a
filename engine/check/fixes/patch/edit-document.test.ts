/** The exact text of an edit in each style of YAML, and the edits that are refused. */
import { expect, test } from 'vitest'
import { fieldPath } from '../../model/objects/manifest.ts'
import { editDocument, parseText } from './edit-document.ts'

function edited(text, path, value) {
  const parsed = parseText(text)
  return editDocument(parsed, parsed.document.contents, { path: fieldPath(path), value })
}

const edits = (title, cases) =>
  test.each(cases)(`${title}: in %j, %s becomes %j`, (text, path, value, after) =>
    expect(edited(text, path, value)).toBe(after),
  )

edits('a replaced value', [
  ["a: 'x'\n", 'a', "it's", "a: 'it''s'\n"],
  ['a: "x"\n', 'a', 'z', 'a: "z"\n'],
  ['a: x\n', 'a', 'z', 'a: z\n'],
  ["a: 'x'\n", 'a', 1, 'a: 1\n'],
  ["a: 'x'\n", 'a', 'x\nz', 'a: "x\\nz"\n'],
  ['a: 1\na: 2\n', 'a', 3, 'a: 1\na: 3\n'],
  ['a:\nb: 1\n', 'a', 2, 'a: 2\nb: 1\n'],
  ['a: 1 # One.\n', 'a', { b: 2 }, 'a: # One.\n  b: 2\n'],
  ['a: "x #z"\n', 'a', { b: 2 }, 'a:\n  b: 2\n'],
  ['a: {}\n', 'a.b', 2, 'a:\n  b: 2\n'],
  ['a: {b: 1}\n', 'a', { c: [2] }, 'a: {c: [2]}\n'],
  ['a:\n  b: 1\n', 'a', 'x', 'a: x\n'],
  ['a: [1, 2]\n', 'a[1]', 'x,z', 'a: [1, "x,z"]\n'],
  ['{"a": 1}', 'a', { b: 'x' }, '{"a": {"b": "x"}}'],
  ['{\n "a": 1\n}', 'a', { b: 2 }, '{\n "a": {\n  "b": 2\n }\n}'],
])

edits('a new entry of a block', [
  ['a: 1\n  # About a.\n# The end.\n', 'b', 2, 'a: 1\n  # About a.\nb: 2\n# The end.\n'],
  ['a: |+\n  x\n\n', 'b', 2, 'a: |+\n  x\n\nb: 2\n'],
  ['a: |\n  x\n\n', 'b', 2, 'a: |\n  x\nb: 2\n\n'],
  ['# About a.\na: 1\n', 'replicas', 2, 'replicas: 2\n# About a.\na: 1\n'],
  ['- a: 1\n  b: 1\n', '[0].replicas', 2, '- a: 1\n  replicas: 2\n  b: 1\n'],
  ['a: 1\nmaxReplicas: 3\n', 'minReplicas', 2, 'a: 1\nminReplicas: 2\nmaxReplicas: 3\n'],
  ['a:\n  - 1\n', 'a[1]', { b: 2, c: [] }, 'a:\n  - 1\n  - b: 2\n    c: []\n'],
  ['a:\n- 1\n', 'b', [2], 'a:\n- 1\nb:\n- 2\n'],
  ['a:\n   b: 1\n', 'c', [2], 'a:\n   b: 1\nc:\n   - 2\n'],
  ['a:    {b: 1}\n', 'c[0]', 2, 'a:    {b: 1}\nc:\n  - 2\n'],
  ['<<: {a: 1}\n', 'b', 2, '<<: {a: 1}\nb: 2\n'],
  ['<<: {a: 1}\na: 2\n', 'a', 3, '<<: {a: 1}\na: 3\n'],
])

edits('a new entry in flow style', [
  ['{}', 'a', 1, '{a: 1}'],
  ['{a: 1}', 'b', 2, '{a: 1, b: 2}'],
  ['{a: 1}', 'replicas', 2, '{replicas: 2, a: 1}'],
  ['{\n  a: 1 # One.\n}', 'b', 2, '{\n  a: 1, # One.\n  b: 2\n}'],
  ['{\n  a: 1,\n}', 'b', 2, '{\n  a: 1,\n  b: 2,\n}'],
  ['{\n  a: 1}', 'b', 2, '{\n  a: 1,\n  b: 2}'],
  ['{\n  # One.\n  a: 1\n}', 'replicas', 2, '{\n  replicas: 2,\n  # One.\n  a: 1\n}'],
])

edits('a removed key', [
  ['a: 1\nb: 2 # Two.\nc: 3\n', 'b', undefined, 'a: 1\nc: 3\n'],
  ['a: 1\nb: 2\n', 'a', undefined, 'b: 2\n'],
  ['- a: 1\n  b: 2\n', '[0].a', undefined, '- b: 2\n'],
  ['a: 1\r\nb: 2\r\n', 'b', undefined, 'a: 1\r\n'],
  ['a:\n  b: 1\n', 'a.b', undefined, 'a: {}\n'],
  ['a:\n  b: 1\n', 'a.c', undefined, 'a:\n  b: 1\n'],
  ['a:\n  b: {c: 1, d: 2}\n', 'a.b.c', undefined, 'a:\n  b: {d: 2}\n'],
  ['a: 1\nb: null\n', 'b.c', undefined, 'a: 1\nb: null\n'],
  ['{a: 1, b: 2}', 'b', undefined, '{a: 1}'],
  ['{\n  a: 1,\n  b: 2\n}', 'b', undefined, '{\n  a: 1\n}'],
  ['{\n  a: 1,\n  b: 2,\n}', 'b', undefined, '{\n  a: 1,\n}'],
  ['{\n  a: 1, b: 2\n}', 'a', undefined, '{\n  b: 2\n}'],
  ['{\n  a: 1,\n  b: 2\n}', 'a', undefined, '{\n  b: 2\n}'],
])

test.each([
  ['x', 'a', 1, 'the document is not a mapping'],
  ['&all {a: 1, b: *all}', 'a', 2, 'the document has a YAML anchor'],
  ['a: {b: &one 1}\nc: *one\n', 'a', 2, 'a has a YAML anchor'],
  ['a: &a {k: 1}\nb: &b {<<: *a}\nc: {<<: [{z: 1}, *b]}\n', 'c.k', 2, 'c.k comes from a YAML merge key'],
  ['a: [1, 2]\n', 'a[0]', undefined, 'a[0] is an item of a list'],
  ['{a, b: 1}', 'a', 2, 'an entry has no value'],
])('in %j, %s cannot become %j', (text, path, value, reason) => {
  expect(() => edited(text, path, value)).toThrow(reason)
})
