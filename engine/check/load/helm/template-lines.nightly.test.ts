import fc from 'fast-check'
import { expect, test } from 'vitest'
import '../../../parts/extras.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { placeText } from '../../model/findings/finding.ts'
import { loadChart } from './helm.ts'

const chartYaml = (name) => `apiVersion: v2\nname: ${name}\nversion: 1.0.0`
const HEAD = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ $.Release.Name }}\ndata:'
const RELEASE = { name: 'web', namespace: undefined, values: [], set: [] }

const load = (files) => loadChart(memoryFiles({ 'web/Chart.yaml': chartYaml('web'), ...files }), 'web', RELEASE)

const loadTemplate = (template, helpers = '') =>
  load({ 'web/templates/a.yaml': template, 'web/templates/_h.tpl': helpers })

/** Ways to write one field. Keys repeat, so only the mark, which is the value of the field, tells which line wrote it. */
const FIELDS = {
  literal: (key, mark, pad) => `${pad}${key}: ${mark}`,
  computedKey: (key, mark, pad) => `${pad}{{ "${key}" }}: ${mark}`,
  noValue: (key, mark, pad) => `${pad}${key}: ${mark}{{ $.Values.unset }}{{ $.Values.unset }}`,
  trimmed: (key, mark, pad) => `\n{{- /* a\ncomment */}}\n${pad}{{ "" -}}\n\n   ${key}: ${mark}`,
  unicode: (key, mark, pad) => `${pad}# é😀\n${pad}${key}: ${mark}`,
  toYaml: (key, mark, pad) =>
    `{{- toYaml (dict "${key}" (dict "a" "${mark}" "b" "${mark}")) | nindent ${pad.length} }}`,
  tpl: (key, mark, pad) => `{{- tpl "# a\\n${key}: {{ print \`${mark}\` }}" $ | nindent ${pad.length} }}`,
  passedOn: (key, mark, pad) => `{{- include "pass" "${key}: ${mark}" | nindent ${pad.length} }}`,
}

/** Ways to enclose fields. `body` writes them with new marks, and `define` returns the name of a new named template. */
const BLOCKS = {
  map: ({ key, pad, body }) => `${pad}${key}:\n${body(`${pad}  `)}`,
  if: ({ pad, body }) => `{{- if true }}\n${body(pad)}\n{{- else }}\n${body(pad)}\n{{- end }}`,
  else: ({ pad, body }) => `{{ if false }}\n${body(pad)}\n{{ else }}\n${body(pad)}\n{{ end }}`,
  with: ({ pad, body }) => `{{- with $.Release }}\n${body(pad)}\n{{- end }}`,
  range: ({ key, pad, body }) =>
    `${pad}${key}:\n{{- range until 2 }}\n${pad}-\n${body(`${pad}  `)}\n{{- end }}\n${pad}-\n${body(`${pad}  `)}`,
  nindent: ({ pad, body, define }) => `{{- include "${define(body(''))}" $ | nindent ${pad.length} }}`,
  trim: ({ pad, body, define }) => `{{ include "${define(body(''))}" $ | trim | indent ${pad.length} }}`,
  template: ({ pad, body, define }) => `{{- template "${define(body(pad))}" $ }}`,
  includeInTpl: ({ pad, body, define }) =>
    `{{- tpl \`{{ include "${define(body(''))}" $ }}\` $ | nindent ${pad.length} }}`,
}

const anyKey = fc.constantFrom('a', 'b', 'c', 'd')
const anyField = fc.record({ key: anyKey, form: fc.constantFrom(...Object.keys(FIELDS)) })

function anyNodes(depth) {
  const block = () =>
    fc.record({ key: anyKey, form: fc.constantFrom(...Object.keys(BLOCKS)), nodes: anyNodes(depth - 1) })
  return fc.array(depth === 0 ? anyField : fc.oneof(anyField, block()), { minLength: 1, maxLength: 3 })
}

const anyChart = fc.record({
  documents: fc.array(anyNodes(3), { minLength: 1, maxLength: 3 }),
  folder: fc.constantFrom('web', 'web/charts/folder'),
  lineEnd: fc.constantFrom('\n', '\r\n'),
})

function filesOf({ documents, folder, lineEnd }, lastLine = '') {
  const helpers = ['{{ define "pass" }}{{ tpl . dict }}{{ end }}']
  let marks = 0
  const define = (text) => `h${helpers.push(`{{ define "h${helpers.length + 1}" }}\n${text}\n{{- end }}`)}`
  const write = (nodes, pad) => nodes.map((node) => writeNode(node, pad)).join('\n')
  // The comment gives each named template text of its own.
  const writeNode = ({ key, form, nodes }, pad) =>
    nodes
      ? BLOCKS[form]({ key, pad, define, body: (inner) => `${inner}# body\n${write(nodes, inner)}` })
      : FIELDS[form](key, `mark${marks++}x`, pad)
  const template = documents.map((nodes) => `${HEAD}\n${write(nodes, '  ')}\n`).join('---\n') + lastLine
  return {
    [`${folder}/Chart.yaml`]: chartYaml('part'),
    [`${folder}/templates/a.yaml`]: template.replaceAll('\n', lineEnd),
    [`${folder}/templates/_h.tpl`]: helpers.join('\n').replaceAll('\n', lineEnd),
  }
}

const scalarsIn = (value, path) =>
  typeof value === 'object'
    ? Object.entries(value).flatMap(([key, inner]) => scalarsIn(inner, [...path, key]))
    : [{ path, value }]

const lineAt = (files, { file, line }) => files[file].split('\n')[line - 1]

test('on generated charts, the reported line holds the field, also when the output is reused', () => {
  const holdsField = (chart) => {
    const files = filesOf(chart)
    const loaded = load(files)
    expect(loaded.manifests).toHaveLength(chart.documents.length)
    const { render } = loaded.rendered.renderer()
    for (const { manifests } of [loaded, render({ overrides: [] }), render({ overrides: [] })])
      for (const { object, placeOf } of manifests)
        for (const { path, value } of scalarsIn(object.data, ['data']))
          expect(lineAt(files, placeOf(path))).toContain(value)
  }
  fc.assert(fc.property(anyChart, holdsField))
})

test('on generated charts, invalid YAML is reported at the line that wrote it', () => {
  const holdsMistake = (chart, mistake) => {
    const files = filesOf(chart, `last: 1\n${mistake}\nafter: 1\n`)
    expect(load(files).findings.map(({ place }) => lineAt(files, place).trim())).toEqual([mistake])
  }
  const anyMistake = fc.constantFrom('bad: a: b', 'bad: {{ "@" }}', '{{- "bad: 1" | nindent 3 }}', '- bad', 'bad')
  fc.assert(fc.property(anyChart, anyMistake, holdsMistake))
})

test('identical documents each have their own line', () => {
  expect(loadTemplate(`${HEAD}\n---\n${HEAD}`).manifests.map(({ place }) => place.line)).toEqual([1, 7])
})

test('an included object stays in the file that Helm renders, and its fields are in the named template', () => {
  const [{ place, placeOf }] = loadTemplate('\n{{ include "a" . }}', `{{ define "a" }}\n${HEAD}{{ end }}`).manifests
  expect([place, placeOf(['kind'])].map(placeText)).toEqual(['web/templates/a.yaml:2:1', 'web/templates/_h.tpl:3:1'])
})

test('output that an action transforms is reported at that action', () => {
  const template = `${HEAD}\n  {{- include "a" . | fromYaml | toYaml | nindent 2 }}`
  const [{ placeOf }] = loadTemplate(template, '{{ define "a" }}\nb: c\na: d{{ end }}').manifests
  expect(placeText(placeOf(['data', 'a']))).toBe('web/templates/a.yaml:6:3')
})

test.each([
  ['db:80', 8],
  ['cache:80', 6],
])('the word %s is looked for only in the lines of the field', (word, line) => {
  const [{ placeOf }] = loadTemplate(`${HEAD}\n  a: |\n    first\n    to db:80\n  b: cache:80`).manifests
  expect(placeOf(['data', 'a'], word).line).toBe(line)
})
