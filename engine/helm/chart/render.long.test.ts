/** Compares rendering with the recorded output and errors of Helm 4.2.0. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { lowerLimit } from '../../../tests/helpers/limits.ts'
import { catchTemplateError, isTemplateError } from '../../lang/go-template/errors.ts'
import { TEMPLATE_STEPS } from '../../lang/go-template/meter.ts'
import { KNOWN_VERSIONS } from '../known-versions.ts'
import { capabilitiesWith } from '../render-release.ts'
import { loadChart } from './chart.ts'
import { coalesceValues } from './dependencies.ts'
import { render } from './render.ts'
import '../../parts/index.ts'

const VALUES = `"n": 3
big: 12345678
f: 0.5
s: hello
b: true
l: [1, 2, 2]
m: {a: b, deep: {x: 1}}
nul: null
`

const HELPERS = `{{ define "t.name" }}{{ .Chart.Name }}{{ end }}
{{- define "t.bad" }}
  {{ .Values.s.foo }}{{ end }}{{ define "t.nested" }}{{ include "t.bad" . }}{{ end }}`

const FILES = {
  'Chart.yaml': 'apiVersion: v2\nname: t\nversion: 0.1.0+x\nappVersion: "1.2"\n',
  'values.yaml': VALUES,
  'a.txt': 'one\ntwo\n',
  'conf/b.ini': 'x=1\n',
  'templates/_h.tpl': HELPERS,
}

const RELEASE = { name: 'r', namespace: 'default', revision: 1, isUpgrade: false }

const ENVIRONMENT = {
  draw: () => 0.3,
  nowUnix: 1_767_603_600_000,
  capabilities: capabilitiesWith('v1.36.0', KNOWN_VERSIONS),
  lookup: () => ({}),
}

function renderTemplate(template: string): string {
  const chart = loadChart({ ...FILES, 'templates/x.yaml': template })
  const files = catchTemplateError(() => render(chart, coalesceValues(chart, {}), RELEASE, ENVIRONMENT))
  return isTemplateError(files) ? `Error: ${files.message}` : files['t/templates/x.yaml']!.trim()
}

/** Skips the features that file headers list as left out, such as unsigned numbers, bytes and `htpasswd` hashes. */
const LEFT_OUT =
  /uint|\[120 61 49|htpasswd|trunc 3 "äöü"|a1b2C3|range \$a, 5|\{\{ -\.Values|'''|upper"b"|else if \.Values\.b \}\}\{\{ end|fromYaml "a: \{"/

test('templates produce the same output and errors as Helm', () => {
  const recorded = JSON.parse(readFileSync(join(import.meta.dirname, '../testdata/templates.json'), 'utf8')) as [
    string,
    string,
  ][]
  const supported = recorded.filter((pair) => !LEFT_OUT.test(pair.join('')))
  expect(supported.length).toBeGreaterThan(600)
  expect(supported.map(([template]) => [template, renderTemplate(template)])).toEqual(supported)
})

test.each([
  ['{{ define "a" }}{{ template "a" . }}{{ end }}{{ template "a" . }}', 'exceeded maximum template depth'],
  ['{{ $t := "{{ tpl . . }}" }}{{ tpl $t $t }}', 'error calling tpl'],
  ['{{ $d := dict }}{{ $_ := set $d "d" $d }}{{ toYaml $d }}', 'levels of nesting in a template value'],
  ['{{ $d := dict }}{{ $_ := set $d "d" $d }}{{ $d }}', 'levels of nesting in a template value'],
  ['{{ until 100000000000 }}', 'steps of a Go template'],
  ['{{ range 100000000000 }}{{ end }}', 'steps of a Go template'],
  ['{{ $m := .Values.absent }}{{ set $m "k" 1 }}', 'assignment to entry in nil map'],
  ['{{ if false }}{{ $y := 1 }}{{ else }}{{ $y }}{{ end }}', 'undefined variable: $y'],
  ['{{ indent -1 "a" }}', 'negative Repeat count'],
  ['{{ urlParse "http://a/%zz" }}', 'invalid URL escape "%zz"'],
])('%s fails with the file and line', (template, cause) => {
  if (cause === 'steps of a Go template') lowerLimit(TEMPLATE_STEPS, 100_000)
  const output = renderTemplate(`\n${template}`)
  expect(output).toMatch(/^Error: .*t\/templates\/x\.yaml:2:/)
  expect(output).toContain(cause)
})

test('a pattern with nested repetition does not backtrack', () => {
  expect(renderTemplate(`{{ regexMatch "^(a+)+$" "${'a'.repeat(60)}!" }}`)).toBe('false')
})

test('htpasswd returns the user and a string in the format of a bcrypt hash', () => {
  expect(renderTemplate('{{ htpasswd "u" "p" }}')).toMatch(/^u:\$2a\$10\$[./A-Za-z0-9]{53}$/)
})
