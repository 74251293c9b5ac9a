/** A JSONPath template yields text or an error value, never an exception. */
import fc from 'fast-check'
import { expect } from 'vitest'
import {
  isJsonPathError,
  parseJsonPath,
  printJsonPath,
  printJsonPathAsJson,
} from '../../engine/lang/jsonpath/jsonpath.ts'
import { fuzz, mutations } from './fuzz.ts'

const DATA = JSON.parse('{"items":[{"name":"a","size":1,"tags":[[],null,1.5]},{"name":"b","__proto__":{"a.b":true}}]}')

const STEPS = [
  '.items',
  '.name',
  '.tags',
  '.*',
  '..',
  '[*]',
  '[-1]',
  '[0:9:2]',
  '[::9e9]',
  '[0,1]',
  "['a\\.b']",
  '.constructor',
  '.__proto__',
  '[?(@.size>=1)]',
  '[?(@.name=="a")]',
  '[?(@.tags)]',
  '}{',
  '}{range ',
  '}{end}{',
  '"\\n"',
  ' 1',
  '@',
]

const SAMPLES = [
  '{range .items[*]}{.name}{"\\t"}{.tags[0:2]}{end}',
  `{.items[?(@.name!='b')]['name','size']}`,
  '{..name}',
]

function expectTextOrError(template: string): void {
  const path = parseJsonPath(template)
  const results = isJsonPathError(path)
    ? [path]
    : [
        printJsonPath(path, DATA, { allowMissingKeys: true }),
        printJsonPathAsJson(path, DATA, { allowMissingKeys: false }),
      ]
  for (const result of results)
    expect(isJsonPathError(result) ? result.problem : result).not.toMatch(/undefined|\[object |native code/)
}

fuzz('JSONPath evaluates generated templates', fc.array(fc.constantFrom(...STEPS), { maxLength: 8 }), (steps) =>
  expectTextOrError(`{${steps.join('')}}`),
)

fuzz(
  'JSONPath evaluates or rejects mutated templates',
  mutations(SAMPLES, [...STEPS, ...'{}[]()\'"\\,:']),
  expectTextOrError,
)
