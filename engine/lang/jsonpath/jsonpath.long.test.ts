import { expect, test } from 'vitest'
import type { JsonValue } from '../../std/json-value.ts'
import { isJsonPathError, type JsonPath, parseJsonPath, printJsonPath } from './jsonpath.ts'

const DATA: JsonValue = {
  items: [
    { name: 'a', size: 1 },
    { name: 'b', size: 2, ready: true },
  ],
}

function printed(template: string): string {
  const path = parseJsonPath(template)
  if (isJsonPathError(path)) return path.problem
  const text = printJsonPath(path, DATA, { allowMissingKeys: true })
  return isJsonPathError(text) ? text.problem : text
}

test('a path picks fields of all items', () => {
  expect(printed('{.items[*].name}')).toBe('a b')
})

test('a range repeats its text for each item', () => {
  expect(printed('{range .items[*]}{.name}={.size};{end}')).toBe('a=1;b=2;')
})

test('a filter compares fields', () => {
  expect(printed('{.items[?(@.size>1)].name}')).toBe('b')
})

test('negative indexes count from the end', () => {
  expect(printed('{.items[-1].name}')).toBe('b')
})

test('an unclosed path is rejected', () => {
  expect(printed('{.items')).toBe('unclosed action')
})

test.each(['constructor', '__proto__', 'toString'])('the key %s is missing unless the data has it', (key) => {
  expect(printed(`{.${key}}{.items[?(@.${key})].name}{..${key}}`)).toBe('')
})

test('a step selects every nth item', () => {
  expect(printed('{.items[0:2:2].name} {.items[0:2:1].name}')).toBe('a a b')
})

test('recursive descent cannot follow itself', () => {
  expect(printed('{....name}')).toBe('invalid multiple recursive descent')
})

const printOn = (template: string, data: JsonValue) =>
  printJsonPath(parseJsonPath(template) as JsonPath, data, { allowMissingKeys: true })

test('a large selection is printed in full', () => {
  expect(printOn('{[*]}', Array(200_000).fill('x'))).toHaveLength(399_999)
})

test('unions that double the selection stop at the step limit', () => {
  const nested = JSON.parse(`${'['.repeat(40)}1${']'.repeat(40)}`)
  expect(printOn(`{${'[0,0]'.repeat(40)}}`, nested)).toEqual({
    problem: expect.stringContaining('steps of a JSONPath'),
  })
})

test('printing one large value many times stops at the length limit', () => {
  expect(printOn('{@}'.repeat(100), 'x'.repeat(1_000_000))).toEqual({ problem: expect.stringContaining('characters') })
})

test('deeply nested ranges stop at the nesting limit', () => {
  expect(printed('{range @}'.repeat(5000))).toContain('levels of nesting')
})
