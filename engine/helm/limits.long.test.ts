/** Runaway charts, prototype words and large integers. Outputs without an error are those of Helm 4.2.0. */
import { expect, test } from 'vitest'
import { memoryClient } from '../../tests/fuzz/memory-client.ts'
import { executeTemplate, parseTemplate, type Template } from '../lang/go-template/template.ts'
import { bcrypt } from './functions/bcrypt.ts'
import { helm } from './helm.ts'

/** Returns the text that the template renders to, or Helm's error. */
function render(template: string, flags: readonly string[] = [], files: Readonly<Record<string, string>> = {}): string {
  const client = memoryClient({
    'c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
    'c/templates/_body.tpl': template,
    'c/templates/a.yaml': 'value: {{ include "c/templates/_body.tpl" . | toJson }}',
    ...files,
  })
  const { out, err } = helm(['template', 'r', 'c', ...flags], client)
  return err || JSON.parse(/^value: (.*)/m.exec(out)![1]!)
}

const STEPS = 'steps of a Go template'
const DEPTH = 'nested templates, blocks and pipelines'
const LENGTH = 'characters in one string'
const CYCLES = '{{ $a := dict }}{{ $_ := set $a "k" $a }}{{ $b := dict }}{{ $_ := set $b "k" $b }}'
const SHARED = '{{ $l := list 1 }}{{ range 60 }}{{ $l = list $l $l }}{{ end }}'

test.each([
  ['{{ until 1000000000 }}', STEPS],
  ['{{ seq 1000000000 }}', STEPS],
  ['{{ randAlpha 1000000000 }}', STEPS],
  ['{{ $l := list 1 }}{{ range 99 }}{{ $l = concat $l $l }}{{ end }}', STEPS],
  [`${SHARED}{{ toYaml $l }}`, STEPS],
  [`${SHARED}{{ dict $l 1 }}`, STEPS],
  [`${SHARED}{{ $_ := set .Values "l" $l }}{{ .Values.YAML }}`, STEPS],
  ['{{ $s := "a" }}{{ range 99 }}{{ $s = print $s $s }}{{ end }}', LENGTH],
  ['{{ repeat 1000000000 "a" }}', LENGTH],
  ['{{ indent 100000 (repeat 100000 "\\n") }}', LENGTH],
  ['{{ join (repeat 100000 "a") (until 100000) }}', LENGTH],
  ['{{ printf "%999999d" (until 1000) }}', LENGTH],
  [`${CYCLES}{{ merge $a $b }}`, 'levels of nesting in a template value'],
  [`${CYCLES}{{ deepEqual $a $b }}`, 'levels of nesting in a template value'],
  ['{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}', DEPTH],
  ['{{ $t := "{{ tpl . . }}" }}{{ tpl $t $t }}', DEPTH],
  ['{{ tpl (print "{{" (repeat 500 "(") 1 (repeat 500 ")") "}}") . }}', 'levels of nesting in a program'],
])('%s stops at a limit', (template, limit) => {
  expect(render(template)).toContain(limit)
})

test("kubectl's go-template output has a budget", () => {
  const template = parseTemplate('{{ range 1000000000 }}{{ $_ := printf "%999999d" 1 }}{{ end }}') as Template
  expect(executeTemplate(template, {}).problem).toContain(STEPS)
})

test.each([
  ['{{ printf "%999999999d x" 1 }}', '%!(NOVERB)%!(EXTRA int=1)'],
  ['{{ printf "%*d" 999999999 1 }}', '%!(BADWIDTH)1'],
  ['{{ printf "%.3d|% d|%U|%E" 1 3 65 1.5 }}', '001| 3|U+0041|1.500000E+00'],
  ['{{ int "9223372036854775807" }} {{ atoi "9007199254740993" }}', '9223372036854775807 9007199254740993'],
  ['{{ add 9223372036854775807 1 }} {{ int64 "99999999999999999999" }}', '-9223372036854775808 0'],
  ['{{ eq 9007199254740993 9007199254740992 }} {{ toJson (list 9007199254740993) }}', 'false [9007199254740993]'],
  ['{{ float64 "0x1p4" }} {{ float64 "0x10" }} {{ index "é" 1 }}', '16 0 169'],
  ['{{ range (int64 1) }}{{ typeOf . }}{{ end }}', 'int64'],
  ['{{ dict "__proto__" 1 "constructor" 2 | merge (dict) | toJson }}', '{"__proto__":1,"constructor":2}'],
])('%s is %s', (template, output) => {
  expect(render(template)).toBe(output)
})

test.each([
  ['{{ 08 }}', '"08"'],
  ['{{ 1e999 }}', '"1e999"'],
  ['{{ "\\q" }}', 'invalid syntax'],
])('%s is a parse error', (template, cause) => {
  expect(render(template)).toContain(`parse error at (c/templates/_body.tpl:1): ${cause}`)
})

test('prototype words are keys of values like any other', () => {
  const values = { 'c/values.yaml': '__proto__: {a: 1}\ntoString: {b: 2}\nmessage: x\n' }
  expect(render('{{ toJson .Values }}', ['--set', '__proto__.c=3,constructor[0]=4'], values)).toBe(
    '{"__proto__":{"a":1,"c":3},"constructor":[4],"message":"x","toString":{"b":2}}',
  )
})

test.each([
  ['a[999999999]=1', 'greater than maximum supported index of 65536'],
  [`${'a.'.repeat(31)}a=1`, 'greater than maximum supported nested level of 30'],
  [`a${'[0]'.repeat(300)}=1`, 'levels of nesting'],
  [`a${'[65536]'.repeat(100)}=1`, 'list elements built by one --set flag'],
])('a --set flag that is too large is an error (%#)', (assignment, cause) => {
  expect(render('', ['--set', assignment])).toContain(cause)
})

test('a chart that renders too many documents is an error', () => {
  const many = { 'c/templates/b.yaml': '{{ range 30000 }}\n---\na: 1{{ end }}' }
  expect(render('', [], many)).toContain('YAML documents rendered by a Helm chart')
})

test('a schema that refers to itself without end is an error', () => {
  expect(render('', [], { 'c/values.schema.json': '{"$ref": "#"}' })).toContain('levels of nesting')
})

test('bcrypt agrees with libxcrypt', () => {
  expect(bcrypt('pässword', 'abcdefghijklmnopqrstuu')).toBe(
    '$2a$10$abcdefghijklmnopqrstuu0y2UE7X5UDNypUhfmasP3PbPMQuqr7C',
  )
})
