/** `--search-values` tries strings that are valid in an environment variable, but that break a careless template. */
import { describe, expect, test } from 'vitest'
import { check } from '../../engine/index.ts'

const POD = `apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: web
    image: nginx:1.27
    env:
`

/** Searches a chart whose Pod has these lines under `env`, and returns the Helm command of each finding. */
function failingCommands(values, ...lines) {
  const files = {
    'web/Chart.yaml': '{apiVersion: v2, name: web, version: 1.0.0}',
    'web/values.yaml': values,
    'web/templates/pod.yaml': POD + lines.map((line) => `    ${line}\n`).join(''),
  }
  const { findings } = check({ files, paths: ['web'] }, { searchValues: true, static: true, lints: { all: false } })
  return findings.map(({ trigger }) => trigger.commands.helm)
}

const loopOverMap = (key, filter) =>
  failingCommands(
    `${key}: {}`,
    `{{- range $name, $value := .Values.${key} }}`,
    '- name: {{ $name }}',
    `  value: {{ $value ${filter} }}`,
    '{{- end }}',
  )

const loopOverList = (key, filter) =>
  failingCommands(
    `${key}: []`,
    `{{- range .Values.${key} }}`,
    '- name: {{ .name }}',
    `  value: {{ .value ${filter} }}`,
    '{{- end }}',
  )

describe.each([
  ['a map', loopOverMap],
  ['a list', loopOverList],
])('a loop over %s of environment variables', (_, search) => {
  test.each(['env', 'extraEnvs', 'extraEnvVars', 'environment'])('fails for the string "true" in %s', (key) => {
    expect(search(key, '')).toEqual([expect.stringMatching(/=true|"true"/)])
  })

  test('has no finding if it quotes the values', () => {
    expect(search('env', '| quote')).toEqual([])
  })
})

test('environment variables that pass through tpl get a template, which needs the root context', () => {
  const withContext = (context) =>
    failingCommands('env: []', '{{- with .Values.env }}', `{{- tpl (toYaml .) ${context} | nindent 4 }}`, '{{- end }}')
  expect(withContext('$.Values')).toEqual([expect.stringContaining('.Release.Name')])
  expect(withContext('$')).toEqual([])
})
