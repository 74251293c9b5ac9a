import { expect, test } from 'vitest'
import { placeText } from '../../model/findings/finding.ts'
import { fieldPath } from '../../model/objects/manifest.ts'
import { mapping, object } from '../fixtures.ts'
import { follow, pathStepsOf, placeInText, placeOfTexts, startOf, withPlaces } from './positions.ts'

const POD = object(
  'Pod',
  'spec: {containers: [{name: a}, {name: b, args: [x, z]}, {name: c}, {name: d}], volumes: [{}], hostname: h}',
)
const TEMPLATE = `# A comment
kind: Service
name: web
---
kind: Pod
---
kind: Pod
metadata:
  name: "web"
spec:
  containers:
{{- if .Values.b }}
  - args:
    - x
    - z
    name: b
  - name: a
    hostname: nested
  - name: {{ .Values.name }}
  "volumes": {{ .Values.volumes }}
status:
  hostname: other`

test.each([
  ['', '', '7:1'],
  ['spec.containers[0]', '', '17:5'],
  ['spec.containers[0].name', '', '17:5'],
  ['spec.containers[1]', 'name: a', '13:5'],
  ['spec.containers[1].name', '', '16:5'],
  ['spec.containers.args', '', '13:5'],
  ['spec.containers.args', 'z', '15:7'],
  ['spec.containers.args[1]', '', '15:7'],
  ['spec.containers[3]', '', '19:5'],
  ['spec.containers', 'volumes', '11:3'],
  ['spec.volumes[0]', '', '20:3'],
  ['spec.hostname', '', '10:1'],
])('in a template, the field %j with the word %j is at %s', (path, word, expected) =>
  expect(placeText(placeInText('t', TEMPLATE, POD, pathStepsOf(POD, fieldPath(path)), word))).toBe(`t:${expected}`),
)

test.each([
  ['Pod other', 6],
  ['Secret', 3],
])('the best document for a %s starts on line %i', (title, line) =>
  expect(placeInText('t', `---\n${TEMPLATE}`, object(title), []).line).toBe(line),
)

test('a field ends with its document', () =>
  expect(placeInText('t', 'spec:\n---\n  a: 1', {}, ['spec', 'a']).line).toBe(1))

test.each([
  ['spec.missing.a', ['spec']],
  ['spec.hostname.a', ['spec', 'hostname']],
  ['spec.containers[9]', ['spec', 'containers']],
])('the path %s exists as far as %j', (path, expected) => expect(pathStepsOf(POD, fieldPath(path))).toEqual(expected))

test.each([
  ['[{name: b}, {name: a}]', 'b', ['env', '0']],
  ['[{name: b}, {name: b}]', 'b', ['env', '1']],
  ['[{}, {name: a}]', undefined, ['env', '1']],
  ['[{}, {name: a}]', 'b', ['env']],
  ['{}', 'b', ['env']],
])('in %s, what was the second item, named %s, is at %j', (list, name, expected) =>
  expect(follow(mapping(`env: ${list}`), ['env', { index: 1, name }]).path).toEqual(expected),
)

test.each([
  [['a'], 1],
  [['b', 'a'], 4],
  [['b', 'c'], 3],
  [['b', 'missing'], 3],
])('the texts %j lead to line %i', (texts, line) =>
  expect(placeOfTexts('t', 'a\n# b\nb c\na c', texts).line).toBe(line),
)

test.each([
  ['resources:\n- old-web.yaml\n- web.yaml', 3],
  ['resources:\n- ../web.yaml\n- "web.yaml" # the front end', 3],
  ['resources:\n- path: old-web.yaml\n- {path: web.yaml}', 3],
  ['resources:\n- db.yaml\n- key=web.yaml', 3],
])('an entry is not found inside a longer one: %j', (text, line) =>
  expect(placeOfTexts('t', text, ['resources:', 'web.yaml']).line).toBe(line),
)

test('places are mapped in findings and assumptions too', () => {
  const loadedFrom = (file) => ({
    manifests: [],
    findings: [{ place: startOf(file) }],
    assumptions: [{ place: startOf(file) }, {}],
    chartInputs: ['values'],
  })
  expect(withPlaces(loadedFrom('a'), () => startOf('b'))).toEqual(loadedFrom('b'))
})
