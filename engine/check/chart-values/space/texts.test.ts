import { expect, test } from 'vitest'
import { valueNode } from './fixtures.ts'
import { textVariantsOf } from './texts.ts'

const LOOP = '{{ range $v }}{{ . }}{{ end }}'
const TPL = '{{ tpl (toYaml $v) . }}'

test.each([
  ['labels', LOOP, { a: 'x', b: 'x' }, [{ a: 'x', b: 'true' }]],
  ['env', LOOP, [{ value: 'x' }, { value: 'x' }], [[{ value: 'x' }, { value: 'true' }]]],
  ['env', LOOP, [{ name: 'x' }], [[{ name: 'x' }]]],
  ['env', LOOP, { a: 1 }, [{ a: 1 }]],
  ['env', LOOP, 'x', ['x']],
  ['other', LOOP, { a: 'x' }, []],
  ['annotations', TPL, { a: 'x' }, [{ a: '{{ .Release.Name }}' }]],
  ['labels', TPL, { a: 'x' }, []],
])('%s, written by %s, varies %j as %j', (key, template, value, expected) => {
  expect(textVariantsOf(valueNode(key, '', `{{ $v := .Values.${key} }}${template}`), value)).toEqual(expected)
})
