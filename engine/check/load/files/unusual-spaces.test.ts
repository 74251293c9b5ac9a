import { expect, test } from 'vitest'
import { placeText } from '../../model/findings/finding.ts'
import { readManifests } from './read-manifests.ts'
import { readWithOrdinarySpaces } from './unusual-spaces.ts'

/** `·` stands for a no-break space. */
const read = (text) =>
  readWithOrdinarySpaces(text.replaceAll('·', '\u00a0'), 'f', (content) => readManifests(content, 'f'))

test.each([
  ['a:\n··b: 1\n··c: 2', ['f:2:1']],
  ['a:\n- b:·c', ['f:2:5']],
  ['a: |\n  ·text\nb:\n··c: 1', ['f:4:1']],
  ['a: |\n  ·text', []],
  ['a: b·c', []],
  ['·a: b', ['f:1:1']],
])('in %j, the no-break space that changes the structure is at %j', (text, places) =>
  expect(read(text).findings.map(({ place }) => placeText(place))).toEqual(places),
)

test('the file is read as it was meant', () =>
  expect(read('a:\n··b: 1\nc: d·e').manifests[0].object).toEqual({ a: { b: 1 }, c: 'd\u00a0e' }))
