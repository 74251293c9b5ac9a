import { expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../../tests/helpers/check-files.ts'

const chartWith = (data: string): Record<string, string> => ({
  'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0',
  'web/values.yaml': 'settings:\n  port: 9090\n',
  'web/templates/settings.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata:\n${data}\n`,
})

test.each([
  ['a value that the template prints', '  port: {{ .Values.settings.port }}', 'at web/templates/settings.yaml:5.'],
  [
    'a value that a range prints',
    '  {{- range $k, $v := .Values.settings }}\n  {{ $k }}: {{ $v }}\n  {{- end }}',
    'at web/templates/settings.yaml:6.',
  ],
  [
    'a value with a quoted key',
    '  {{- range $k, $v := .Values.settings }}\n  "{{ $k }}": {{ $v }}\n  {{- end }}',
    'at web/templates/settings.yaml:6.',
  ],
  ['a value that toYaml prints', '  {{- toYaml .Values.settings | nindent 2 }}', 'Put the value in quotes.'],
  ['a number in the template', '  port: 8080', 'Put the value in quotes.'],
])('the fix for %s names the file in which quotes help', async (_title, data, fix) => {
  expect(findingsText(await checkFiles(chartWith(data), 'web', '--static'), 'invalid-manifest')).toContain(fix)
})

const chartWithArgs = (args: string): Record<string, string> => ({
  'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0',
  'web/values.yaml': 'port: 9090\nargs:\n- 7070\n',
  'web/templates/pod.yaml': `apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  containers:\n  - name: web\n    image: nginx:1.27\n    args:${args}\n`,
})

test.each([
  ['an item that the template prints', '\n    - {{ .Values.port }}', 'at web/templates/pod.yaml:9.'],
  ['an item of a flow list', ' [--port, {{ .Values.port }}]', 'at web/templates/pod.yaml:8.'],
  [
    'an item that a range prints',
    '\n    {{- range .Values.args }}\n    - {{ . }}\n    {{- end }}',
    'at web/templates/pod.yaml:10.',
  ],
  ['an item that toYaml prints', '\n    {{- toYaml .Values.args | nindent 4 }}', 'Put the value in quotes.'],
  ['an item that toJson prints', ' {{ toJson .Values.args }}', 'Put the value in quotes.'],
  ['an item in the template', '\n    - 8080', 'Put the value in quotes.'],
])('the fix for %s names the file in which quotes help', async (_title, args, fix) => {
  expect(findingsText(await checkFiles(chartWithArgs(args), 'web', '--static'), 'invalid-manifest')).toContain(fix)
})
