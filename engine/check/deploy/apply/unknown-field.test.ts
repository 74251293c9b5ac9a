/** The fixes that are suggested for an unknown field of a custom resource. */

import { expect, test } from 'vitest'
import { suggestCustomField } from '../../../diagnosis/manifests/field-suggestion.ts'
import { fieldSuggestionText } from '../../findings/manifests/schema-wording.ts'
import { fieldPath } from '../../model/objects/manifest.ts'

const TEXT = { type: 'string' }
const struct = (properties) => ({ type: 'object', properties })
const rules = { type: 'array', items: struct({ host: TEXT, backend: struct({ port: TEXT }) }) }
const SCHEMA = struct({ spec: struct({ timeout: TEXT, URL: TEXT, rules }) })

test.each([
  ['a misspelt field', 'spec.timeuot', 'Did you mean "timeout"?'],
  ['a field in the wrong case', 'spec.url', 'Did you mean "URL"?'],
  ['a misspelt field of the metadata', 'metadata.lables', 'Did you mean "labels"?'],
  ['a field that is indented too far', 'spec.rules[0].timeout', '"timeout" belongs in spec. Check the indentation.'],
  [
    'a field that is not indented enough',
    'spec.rules[1].port',
    '"port" belongs in spec.rules[1].backend. Check the indentation.',
  ],
  ['a field of the metadata', 'spec.annotations', '"annotations" belongs in metadata. Check the indentation.'],
  ['a field that resembles nothing', 'spec.xyzzy', undefined],
  ['a field that exists', 'spec.timeout', undefined],
])('the fix for %s', (_rule, field, fix) =>
  expect(fieldSuggestionText(suggestCustomField(SCHEMA, fieldPath(field)))).toBe(fix),
)
