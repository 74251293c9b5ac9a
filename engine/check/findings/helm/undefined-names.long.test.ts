import { chart, testRule, withFiles } from '../../../../tests/helpers/rule-cases.ts'

const VALUES = 'on: false\nbudget: {minAvailable: 2}\nitems: []\n'
const CONFIG_MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n'

/** The default values do not reach the actions. */
const unreached = (actions, helpers = '', chartFields = '') =>
  withFiles(chart(`${CONFIG_MAP}{{ if .Values.on }}\n# ${actions}\n{{ end }}`, VALUES, chartFields), {
    'web/templates/_helpers.tpl': helpers,
  })
const define = (name, body) => `{{ define "${name}" }}${body}{{ end }}\n`
const NAME = define('web.name', '{{ .Release.Name }}-{{ .Chart.Name }}')
const UNFETCHED = 'dependencies: [{name: lib, version: 1.0.0, repository: "https://charts.example.com"}]'

testRule('undefined-field', [
  ['a value without .Values', unreached('{{ .minAvailable }}'), 'warning not-in-built-in at minAvailable'],
  ['.values', unreached('{{ .values.budget }}'), 'warning not-in-built-in at values.budget'],
  ['.Release.name', unreached('{{ .Release.name }}'), 'warning not-in-built-in at Release.name'],
  ['.Chart.Foo', unreached('{{ .Chart.Foo }}'), 'warning not-in-built-in at Chart.Foo'],
  ['$ in a range', unreached('{{ range .Values.items }}{{ $.foo }}{{ end }}'), 'warning not-in-built-in at foo'],
  ['a variable for $', unreached('{{ $root := . }}{{ if $root.foo }}{{ end }}'), 'warning not-in-built-in at foo'],
  [
    'the else of with',
    unreached('{{ with .Values.budget }}{{ else }}{{ .foo }}{{ end }}'),
    'warning not-in-built-in at foo',
  ],
  ['a named template', unreached('{{ include "a" . }}', define('a', '{{ .foo }}')), 'warning not-in-built-in at foo'],
  [
    'a value without .Values that a named template tests',
    unreached('{{ include "a" . }}', define('a', '{{ if .budget }}{{ end }}')),
    'warning not-in-built-in at budget',
  ],
  ['with', unreached('{{ with .Values.budget }}{{ .minAvailable }}{{ end }}')],
  ['range', unreached('{{ range .Values.items }}{{ .name }}{{ $.Values.on }}{{ end }}')],
  ['a dict', unreached('{{ include "a" (dict "foo" 1) }}{{ include "a" . }}', define('a', '{{ .foo }}'))],
  ['an optional parameter', unreached('{{ include "a" . }}', define('a', '{{ .suffix | default "a" }}'))],
  [
    'a parameter behind hasKey',
    unreached('{{ include "a" . }}', define('a', '{{ if hasKey . "ctx" }}{{ .ctx.Values.on }}{{ end }}')),
  ],
  ['a key that is set on the root', unreached('{{ .foo }}{{ $_ := set . "foo" 1 }}')],
  ['a map that is merged into the root', unreached('{{ $_ := merge . .Values.budget }}{{ .foo }}')],
  ['a copy of the root', unreached('{{ with merge (dict "foo" 1) . }}{{ .foo }}{{ .Values.on }}{{ end }}')],
  ['existing fields', unreached('{{ .Release.Service }}{{ .Capabilities.KubeVersion.Minor }}{{ .Template.Name }}')],

  [
    '.Values inside with',
    unreached('{{ with .Values.budget }}{{ .Values.on }}{{ end }}'),
    'warning not-root-context at Values.on',
  ],
  [
    'the dot of a range as an argument',
    unreached('{{ range .Values.items }}{{ include "web.name" . }}{{ end }}{{ include "web.name" . }}', NAME),
    'warning wrong-argument at web.name',
  ],
  ['no argument', unreached('{{ template "web.name" }}', NAME), 'warning wrong-argument at web.name'],
  [
    'the root instead of a dict',
    unreached('{{ include "web.a" . }}', define('web.a', '{{ .context.Values.on }}')),
    'warning not-in-built-in at context.Values.on',
  ],
  [
    'a dict without the context',
    unreached('{{ include "web.a" (dict "ctx" .) }}', define('web.a', '{{ .context.Values.on }}')),
    'warning wrong-argument at web.a',
  ],
  ['with $', unreached('{{ range .Values.items }}{{ with $ }}{{ include "web.name" . }}{{ end }}{{ end }}', NAME)],
  [
    'an item that gets the values',
    unreached('{{ range .Values.items }}{{ $_ := set . "Values" $.Values }}{{ .Values.on }}{{ end }}'),
  ],
  [
    'a template that tests its argument',
    unreached('{{ include "a" .Values.budget }}', define('a', '{{ if hasKey . "Values" }}{{ .Values.on }}{{ end }}')),
  ],

  ['a misspelt key', unreached('{{ .Values.budget.minAvailble }}'), 'warning misspelt-key at minAvailble'],
  ['a similar key that is read too', unreached('{{ .Values.budget.minAvailble }}{{ .Values.budget.minAvailable }}')],
  ['a key without a default', unreached('{{ .Values.budget.maxUnavailable }}')],
])

testRule('undefined-template', [
  [
    'a misspelt name, twice',
    unreached('{{ include "web.nmae" . }}\n# {{ template "web.nmae" . }}', NAME),
    'warning template-not-defined at web.nmae',
  ],
  [
    'a file that does not exist',
    unreached('{{ include (print $.Template.BasePath "/secret.yaml") . }}'),
    'warning template-not-defined at include',
  ],
  ['a defined template', unreached('{{ include "web.name" . }}', NAME)],
  ['a computed name', unreached('{{ include .Values.helper . }}')],
  ['a helper that nothing calls', unreached('', define('a', '{{ include "b" . }}'))],
  ['a template of a dependency that is not fetched', unreached('{{ include "lib.name" . }}', '', UNFETCHED)],
  [
    'the prefix of the chart, with such a dependency',
    unreached('{{ include "web.labels" . }}', '', UNFETCHED),
    'warning template-not-defined at web.labels',
  ],
])
