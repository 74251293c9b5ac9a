import { expect, test } from 'vitest'
import { isBrokenAction, literalsIn } from './template-literals.ts'

test.each([
  ['default "abc" .a', ['abc']],
  ['default `abc` .a', ['abc']],
  ['default 123456 .a', ['123456']],
  ['default "IfNotPresent" .a', []],
  ['default list .a', []],
  ['printf "%s\\n%d" .a 12', []],
  ['include "name" "abc"', ['abc']],
  ['hasKey .Values "name"', []],
  ['include "name abc "', ['name abc ']],
  ['include "name abc', ['name abc }}']],
  ['abc | quote', ['abc']],
  ['end', []],
])('the values in {{ %s }} are %j', (action, expected) => expect(literalsIn(`{{ ${action} }}`)).toEqual(expected))

test.each([
  '{ { .Values.owner } }',
  '{ .Values.owner }}',
  '.Release.Name',
  '{ { - include "web.labels" . | nindent 4 } }',
  '{ { default "abc" .Values.a } }',
  '{ { end } }',
])('%s is an action with wrong braces', (text) => {
  expect(isBrokenAction(text)).toBe(true)
})

test.each([
  '{ { hunter2 } }',
  'hunter2{ .Values.a }',
  '{ .Values.a }hunter2',
  'if [ $A ]; then login=abc',
  'with love',
])('%s may be a value', (text) => {
  expect(isBrokenAction(text)).toBe(false)
})
