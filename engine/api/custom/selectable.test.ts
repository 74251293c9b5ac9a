import { expect, test } from 'vitest'
import { validateSelectableFields } from './selectable.ts'

test('selectableFields must be unique scalar fields of the schema', () => {
  const properties = { spec: { type: 'object', properties: { color: { type: 'string' }, list: { type: 'array' } } } }
  const paths = ['.spec.color', '.spec.nope', '.spec.list', 'x', '', '.spec.color']
  const version = {
    name: 'v1',
    served: true,
    storage: true,
    schema: { openAPIV3Schema: { type: 'object', properties } },
    selectableFields: paths.map((jsonPath) => ({ jsonPath })),
  }
  expect(validateSelectableFields(version, 'f').map(({ field, message }) => `${field}: ${message}`)).toEqual([
    'f[1].jsonPath: Invalid value: ".spec.nope": is an invalid path: does not refer to a valid field',
    'f[2].jsonPath: Invalid value: ".spec.list": must point to a field of type string, boolean or integer. ' +
      'Enum string fields and strings with formats are allowed.',
    'f[3].jsonPath: Invalid value: "x": is an invalid path: expected [ or . but got: x',
    'f[4].jsonPath: Required value',
    'f[5].jsonPath: Duplicate value: ".spec.color"',
  ])
})
