/** Go templates in Helm and kubectl, and Helm's `--set` flags, end with output or an error for any input. */
import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { expect } from 'vitest'
import { COLLECTIONS } from '../../engine/helm/functions/collections.ts'
import { dateFunctions } from '../../engine/helm/functions/dates.ts'
import { FORMATS } from '../../engine/helm/functions/formats.ts'
import { NUMBERS } from '../../engine/helm/functions/numbers.ts'
import { REGEX_FUNCTIONS } from '../../engine/helm/functions/regex.ts'
import { STRING_FUNCTIONS } from '../../engine/helm/functions/strings.ts'
import { helm } from '../../engine/helm/helm.ts'
import { BUILT_IN } from '../../engine/lang/go-template/built-in.ts'
import type { Kind } from '../../engine/lang/go-template/call.ts'
import { executeTemplate, parseTemplate } from '../../engine/lang/go-template/template.ts'
import { fuzz, HARD_WORDS, mutations } from './fuzz.ts'
import { memoryClient } from './memory-client.ts'

/** Go's own panics are valid errors. Any other runtime error comes from JavaScript. */
const INTERNAL_ERROR =
  /runtime error: (?!invalid memory|integer divide|slice bounds|makeslice|index out of range)|native code|\[object /

function checkChart(template: string, flags: readonly string[] = []): void {
  const client = memoryClient({
    'c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
    'c/values.yaml': 's: hello\nb: true\nl: [1, 2, 2]\nm: {a: b, deep: {x: 1}}\nnul: null\n',
    'c/templates/_body.tpl': template,
    'c/templates/a.yaml': 'value: {{ include "c/templates/_body.tpl" . | trunc 500 | quote }}',
  })
  const { out, err, code } = helm(['template', 'r', 'c', ...flags], client)
  expect(out + err).not.toMatch(INTERNAL_ERROR)
  expect(code).toBe(err.includes('Error: ') ? 1 : 0)
  expect(Object.keys(Object.prototype)).toEqual([])
}

const recorded = readFileSync(new URL('../../engine/helm/testdata/templates.json', import.meta.url), 'utf8')
const SAMPLES = (JSON.parse(recorded) as [string, string][])
  .map(([template]) => template)
  .filter((template) => !/htpasswd|bcrypt/.test(template))
const TOKENS = [
  '{{',
  '}}',
  '(',
  ')',
  '|',
  '$',
  '.',
  '"',
  '\\',
  ' -',
  ':=',
  ' nil ',
  '0x',
  '%',
  '{{ end }}',
  '{{ else }}',
]

fuzz('mutated Helm templates', mutations(SAMPLES, TOKENS), checkChart)

const WORDS = [...HARD_WORDS, '', 'a b', '%d%s%.200e', '(', '1.2.3', '2006-01-02 01', '{', '\n', '/', '-1h']
const STRINGS = WORDS.map((word) => JSON.stringify(word))
const INTEGERS = ['0', '1', '-1', '7', '400', '2147483648', '9223372036854775807', '-9223372036854775808']
const MAPS = ['.Values.m', '(dict)', '(dict "__proto__" .Values.m "constructor" 1)', '$cycle']
const OTHERS = ['nil', '1.5', '1e300', '(float64 "NaN")', '.Values.l', '(list)', '(list nil .)', '.', '.Files', 'now']

function argumentsOfKind(kind: Kind): readonly string[] {
  if (kind === 'string') return STRINGS
  if (kind === 'int' || kind === 'int64') return INTEGERS
  return kind === 'map' ? MAPS : [...STRINGS, ...INTEGERS, ...MAPS, ...OTHERS]
}

const FUNCTIONS = [BUILT_IN, STRING_FUNCTIONS, NUMBERS, COLLECTIONS, FORMATS, REGEX_FUNCTIONS, dateFunctions(0)]

const calls = fc.constantFrom(...FUNCTIONS.flatMap(Object.values)).chain(({ name, parameterKinds, rest }) => {
  const kinds: readonly Kind[] = rest ? [...parameterKinds, rest, rest] : parameterKinds
  const args = fc.tuple(...kinds.map((kind) => fc.constantFrom(...argumentsOfKind(kind))))
  return args.map((texts) => `{{ $cycle := dict }}{{ $_ := set $cycle "a" $cycle }}{{ ${name} ${texts.join(' ')} }}`)
})

fuzz('Helm functions with hard arguments', calls, checkChart)

const assignments = fc.tuple(
  fc.constantFrom('--set', '--set-string', '--set-json', '--set-literal'),
  mutations(['m.a=1,l[1].b=2', 'x[0][1]={a,b}', 'a.b.c="x"', 'm={"a":[1]},s=null'], [...'.,=[]{}\\"', '-1']),
)

fuzz('--set flags', assignments, (flags) => checkChart('{{ toJson .Values }}', flags))

const OUTPUT_SAMPLES = [
  '{{range $i, $p := .items}}{{$i}} {{$p.metadata.name}}{{"\\n"}}{{end}}',
  '{{if exists . "items" 0 "metadata"}}{{index .items 0 "metadata" "name" | printf "%-8s"}}{{else}}{{len .}}{{end}}',
  '{{define "a"}}{{base64decode "YQ=="}}{{slice .items 0 1}}{{end}}{{template "a" .}}',
]

fuzz("kubectl's go-template output", mutations(OUTPUT_SAMPLES, TOKENS), (source) => {
  const template = parseTemplate(source)
  const data = { items: [{ metadata: { name: 'web', generation: 2 } }] }
  expect(JSON.stringify('problem' in template ? template : executeTemplate(template, data))).not.toMatch(INTERNAL_ERROR)
})
