import { expect, test } from 'vitest'
import { findingText, placeText } from '../../model/findings/finding.ts'
import { fieldPath } from '../../model/objects/manifest.ts'
import { readManifests } from './read-manifests.ts'

const summary = (text: string, file = 'f'): readonly string[] => {
  const { manifests, findings } = readManifests(text, file)
  return [...manifests.map(({ object, place }) => `${placeText(place)} ${object.kind}`), ...findings.map(findingText)]
}

test('finds fields through lists, aliases and merge keys', () => {
  const text =
    '# c\n---\nkind: Pod\nbase: &b\n  image: x\nspec:\n  containers:\n  - name: a\n    <<: *b\n    args: [p, q]\n'
  const { placeOf } = readManifests(text, 'f').manifests[0]!
  const at = (path: string, word?: string): string => placeText(placeOf(fieldPath(path), word))
  expect(at('spec.containers[0].image')).toBe('f:5:3')
  expect(at('spec.containers.args', 'q')).toBe('f:10:15')
  expect(at('spec.containers[0].missing')).toBe('f:8:5')
})

test('reads JSON streams and arrays', () => {
  expect(summary('{"kind": "A"}{"kind": "B", "a": "}\\/"}\n{\n\t"kind": "C"\n}')).toEqual([
    'f:1:1 A',
    'f:1:14 B',
    'f:2:1 C',
  ])
  expect(summary('[{"kind": "A"},\n {"kind": "B"}]')).toEqual(['f:1:2 A', 'f:2:2 B'])
  expect(summary('[{"a": 1}]', 'f.json')).toEqual([expect.stringContaining('note: skipped')])
})

test('replaces lists by their items', () => {
  expect(summary('kind: List\nitems:\n- kind: A\n- apiVersion: v1\n  kind: PodList\n  items: [{}]')).toEqual([
    'f:3:3 A',
    'f:6:11 Pod',
  ])
  expect(summary('kind: List\nitems:\n---\nkind: AccessList')).toEqual(['f:4:1 AccessList'])
  expect(summary('kind: List\nitems: [a]')).toEqual([
    expect.stringContaining('f:2:9: error: expected a Kubernetes object, found a string'),
  ])
})

test('warns about content that kubectl drops', () => {
  expect(summary('---\nkind: A\nkind: B')).toEqual([
    'f:2:1 B',
    expect.stringContaining('f:3:1: warning: duplicate key "kind": kubectl silently drops the value on line 2'),
  ])
  expect(summary(' kind: A\nspec: {}')).toEqual(['f:1:2 A', expect.stringContaining('f:2:1: warning: kubectl ignores')])
})

test.each([
  ['a: 1\nb:2\n\nc: 3', /^f:4:1: error: invalid YAML: could not find expected ':'\n.*space after the colon/],
  ['a: "b\nc: d', /^f:3:4: .*\n.*Close the quoted string/],
  ['a:\n\tb: c', /^f:4:1: .*\n.*not tabs/],
  ['a: {{ .Values.a }}', /^f:3:5: .*\n.*Render the template/],
  ['--- a: b', /^f:3:1: .*document separator: a: b\n/],
])('points at the mistake in %j and keeps the other documents', (text, finding) => {
  expect(summary(`kind: A\n---\n${text}`)).toEqual(['f:1:1 A', expect.stringMatching(finding)])
})

test.each([
  [
    'apiVersion: v1, kind: PodList, items: [{}, {kind: A}, {apiVersion: v2}, null]',
    [{ apiVersion: 'v1', kind: 'Pod' }, { kind: 'A' }, { apiVersion: 'v2' }],
  ],
  ['apiVersion: v1, kind: List, items: [{}]', [{}]],
  ['kind: PodList, items: [{}]', [{}]],
  ['kind: PodList, items: null', []],
  ['kind: List', []],
  ['kind: List, items: a', [{ kind: 'List', items: 'a' }]],
  ['kind: Menu, items: []', [{ kind: 'Menu', items: [] }]],
])('the objects in %s', (fields, expected) => {
  const { manifests, findings } = readManifests(`{${fields}}`, 'f')
  expect(manifests.map((one) => one.object)).toEqual(expected)
  expect(findings).toEqual([])
})

test.each([
  ['a.yaml', '- kind: Pod', [{ found: 'list' }]],
  ['a.yaml', '9007199254740993', [{ found: 'number' }]],
  ['a.yaml', '{apiVersion: v1, kind: PodList, items: [true]}', [{ found: 'boolean' }]],
  ['a.yaml', '# empty', []],
  ['a.json', 'null', []],
  ['a.json', '{"apiVersion": "v1"}', []],
  ['a.json', '{"kind": "Pod"}', []],
  ['a.json', '1', [{ type: 'unrelated-json' }]],
  ['a.yaml', 'a: 1\n--- b', [{ mistake: 'text-after-separator' }]],
  ['a.yaml', 'apiVersion: kubefold/v1\nkind: Check\nalways: !ready', [{ type: 'unquoted-negation' }]],
])('the problems of %s with %j', (file, text, causes) =>
  expect(readManifests(text, file).findings.map(({ cause }) => cause)).toMatchObject(causes),
)

test('a word is found anywhere in an object', () =>
  expect(placeText(readManifests('kind: Pod\na: word', 'f').manifests[0].placeOf([], 'word'))).toBe('f:2:4'))
