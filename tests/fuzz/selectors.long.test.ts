/** Label selectors, field selectors and JSONPath. */
import { expect } from 'vitest'
import { matchesFields, parseFieldSelector } from '../../engine/api/field-selector.ts'
import { matchesLabels, selectorText } from '../../engine/api/selector.ts'
import { isSelectorError, parseSelector } from '../../engine/api/selector-parser.ts'
import { isJsonPathError, parseJsonPath, printJsonPath } from '../../engine/lang/jsonpath/jsonpath.ts'
import { fuzz, mutations } from './fuzz.ts'

const TOKENS = [...'=!,()<> /\\', ' in ', ' notin ']

fuzz('label selectors', mutations(['a=b,c!=d', 'a in (b,c),!d', 'a,b>1', 'a'], TOKENS), (text) => {
  const selector = parseSelector(text)
  if (isSelectorError(selector)) return
  const onlyExcludes = selector.every(({ operator }) => ['!', '!=', 'notin'].includes(operator))
  expect(matchesLabels(selector, {})).toBe(onlyExcludes)
  expect(isSelectorError(parseSelector(selectorText(selector)))).toBe(false)
})

fuzz('field selectors', mutations(['metadata.name=a,status.phase!=b\\,c'], TOKENS), (text) => {
  const selector = parseFieldSelector(text)
  if (!('error' in selector)) expect(matchesFields(selector, () => 'a')).toBeTypeOf('boolean')
})

const PATHS = [
  '{.items[*].a}',
  '{range .items[0:2:1]}{.a}{"\\n"}{end}',
  '{.items[?(@.a>=1)].b}',
  "{..b}{['x','items']}",
]
const LIST = { items: [{ a: 1, b: [null, 'c'] }, { a: 2.5 }, null], x: {} }

fuzz('JSONPath', mutations(PATHS, [...'{}[]()@$.*,:"\'?-', '..', 'range ', '{end}']), (text) => {
  const path = parseJsonPath(text)
  if (isJsonPathError(path)) return
  const printed = printJsonPath(path, LIST, { allowMissingKeys: true })
  expect(isJsonPathError(printed) ? printed.problem : printed).not.toContain('native code')
})
