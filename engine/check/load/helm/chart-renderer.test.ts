import { expect, test } from 'vitest'
import { placeText } from '../../model/findings/finding.ts'
import { NO_OVERRIDES } from '../../model/findings/values-candidate.ts'
import { configMap, load, type Repository, titlesOf } from '../discovery/fixtures.ts'

const head = (name: string, more = '') => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${more}`

const rendererOf = (files: Repository, options = {}) =>
  load(
    { 'web/Chart.yaml': head('web'), 'web/templates/z.yaml': configMap('z'), ...files },
    options,
  ).applications[0]!.release!.renderer()

const override = (values: Record<string, unknown>) => ({
  overrides: Object.entries(values).map(([path, value]) => ({ path: path.split('.'), value, origin: 'switch' })),
})

test("overrides apply after the user's values, and objects get the release's name and namespace", () => {
  const data = '{all: {{ toJson .Values | quote }}, type: {{ typeOf .Values.n }}}'
  const { render, values } = rendererOf(
    { 'web/values.yaml': '{a: {b: 1, c: 1, d: 1}}', 'web/templates/a.yaml': configMap('{{ .Release.Name }} ', data) },
    { set: ['a.b=2,a.c=2'], namespace: 'shop' },
  )
  expect(values).toEqual({ a: { b: 2n, c: 2n, d: 1 } })
  expect(render({ ...override({ 'a.c': true, n: 3 }), releaseName: 'other' }).manifests[0]!.object).toMatchObject({
    metadata: { name: 'other', namespace: 'shop' },
    data: { all: '{"a":{"b":2,"c":true,"d":1},"n":3}', type: 'int64' },
  })
})

test('each way through if, with and range is a branch with a line', () => {
  const { render, branches } = rendererOf({
    'web/templates/_h.tpl': '{{ define "h" }}\n{{ range .Values.list }}{{ end }}{{ end }}',
    'web/templates/a.yaml': '{{ if .Values.on }}\n{{ with .Values.list }}{{ include "h" $ }}{{ end }}{{ end }}',
  })
  expect(branches.map(({ place }) => `${place.file.slice(14)}:${place.line}`)).toEqual(
    ['_h.tpl:2', 'a.yaml:1', 'a.yaml:2'].flatMap((place) => [place, place]),
  )
  const taken = (values) => [...render(override(values)).branches].sort()
  expect([{}, { on: true }, { on: true, list: [1] }, {}].map(taken)).toEqual([[3], [2, 5], [0, 2, 4], [3]])
})

test('required, fail and the schema refuse values; a fault that looks like them does not', () => {
  const { render } = rendererOf({
    'web/values.schema.json': '{"properties": {"n": {"type": "integer"}}}',
    'web/templates/a.yaml': [
      '{{ define "h" }}{{ required "need x" .Values.x }}{{ end }}',
      '{{ if .Values.needs }}{{ tpl `{{ include "h" . }}` . }}{{ end }}',
      '{{ if .Values.fails }}{{ fail "no" }}{{ end }}',
      '{{ if .Values.faults }}{{ include "HELM_ERR_STARTxHELM_ERR_END" . }}{{ end }}',
      '{{ if .Values.nil }}{{ .Values.a.b }}{{ end }}',
    ].join('\n'),
  })
  for (const [key, message] of Object.entries({ needs: 'need x', fails: ': no', n: 'want integer' }))
    expect(render(override({ [key]: true }))).toMatchObject({
      rejection: expect.stringContaining(message),
      findings: [],
    })
  const faults = ['faults', 'nil'].map((key) => render(override({ [key]: true })))
  expect(faults.map(({ rejection, findings }) => [rejection, findings[0]!.place.line])).toEqual([
    [undefined, 4],
    [undefined, 5],
  ])
})

test('a disabled subchart has defaults and can be enabled; one that is absent hides no fault', () => {
  const dependency = (name) => `- {name: ${name}, version: 1.0.0, condition: ${name}.enabled, repository: '@x'}\n`
  const { render, values } = rendererOf({
    'web/Chart.yaml': head('web', `dependencies:\n${dependency('db')}${dependency('absent')}`),
    'web/values.yaml': '{db: {enabled: false}, absent: {enabled: false}}',
    'web/templates/a.yaml': '{{ if .Values.nil }}{{ .Values.a.b }}{{ end }}',
    'web/charts/db/Chart.yaml': head('db'),
    'web/charts/db/values.yaml': 'name: db',
    'web/charts/db/templates/db.yaml': configMap('{{ .Values.name }} '),
  })
  expect(values.db).toMatchObject({ name: 'db' })
  expect(titlesOf(render(NO_OVERRIDES))).toEqual(['ConfigMap/z'])
  const [db] = render(override({ 'db.enabled': true })).manifests
  expect(placeText(db!.place)).toBe('web/charts/db/templates/db.yaml:1:1')
  expect(render(override({ nil: true })).findings).toMatchObject([{ message: expect.stringContaining('nil pointer') }])
})
