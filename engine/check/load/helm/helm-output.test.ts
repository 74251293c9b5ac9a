import { expect, test } from 'vitest'
import '../../../parts/extras.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { loadChart } from './helm.ts'

const object = (name) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  key: a\n`

const load = (template) =>
  loadChart(
    memoryFiles({ 'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0', 'web/templates/a.yaml': template }),
    'web',
    { name: 'web', namespace: undefined, values: [], set: [] },
  )

const summary = ({ findings }) => findings.map(({ place, rule, message }) => `${place.line} ${rule}: ${message}`)

const GLUED_TO_PREVIOUS =
  'glued-separator: the rendered "---" is glued to the end of the line before it, so it separates nothing'

// The numbers of objects are those of `helm template` 4.2.
test.each([
  [`${object('a')}  other: b\n  key: c`, 1, '8 duplicate-key: duplicate key "key" in the rendered data'],
  [
    `${object('a')}---\n{{- "" -}}\n${object('b')}`,
    2,
    '7 glued-separator: the rendered "---" is glued to the text after it: "---apiVersion:"',
  ],
  [`${object('a')}{{- "" -}}\n---\n${object('b')}`, 1, `8 ${GLUED_TO_PREVIOUS}`],
  [`${object('a')}{{- "" -}}\n---\n`, 1, `8 ${GLUED_TO_PREVIOUS}`],
  [
    object('a') + object('b'),
    1,
    '8 duplicate-key: duplicate key "kind": the template renders several objects without a "---" between them',
  ],
])('%j is reported', (template, count, finding) => {
  const loaded = load(template)
  expect(summary(loaded)).toEqual([finding])
  expect(loaded.manifests).toHaveLength(count)
})

test('separators with comments, and dashes in values, are not reported', () => {
  expect(summary(load(`--- # first\n${object('a')}  text: |\n    ---a\n    b---\n---\n${object('b')}`))).toEqual([])
})

test('a candidate of a search has these findings too', () => {
  const loaded = load(`${object('a')}{{- if .Values.more }}\n  key: b\n{{- end }}`)
  const rendered = loaded.rendered.renderer().render({ overrides: [{ path: ['more'], value: true, origin: 'switch' }] })
  expect(summary(loaded)).toEqual([])
  expect(summary(rendered)).toEqual(['8 duplicate-key: duplicate key "key" in the rendered data'])
})

test.each([
  ['list:\n- a: 1\n# note\n  "a": 2\n  a: 3', 10, '"a" in the rendered list[0]'],
  ['  {{ "key" }}: b\nother:\n  key: c', 7, '"key" in the rendered data'],
  ['kind: ConfigMap', 7, '"kind"'],
  ['metadata: {name: a}', 7, '"metadata"'],
])('the duplicate key in %j is reported once, on line %i', (text, line, message) => {
  const loaded = load(object('a') + text)
  expect(summary(loaded)).toEqual([expect.stringContaining(`${line} duplicate-key: duplicate key ${message}`)])
  expect(loaded.findings[0].cause.type).toBe('in-rendered-object')
})

test('dashes that an action glues to a comment are harmless', () => {
  expect(summary(load(`${object('a')}# {{ "a" }}---`))).toEqual([])
})

test('a glued separator in a template of the repository can be edited', () => {
  expect(load(`${object('a')}---${object('b')}`).findings[0].cause).toMatchObject({
    type: 'glued-to-next',
    isEditable: true,
  })
})
