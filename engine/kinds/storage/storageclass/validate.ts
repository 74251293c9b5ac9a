/**
 * Validation of StorageClasses. The provisioner, parameters, reclaim policy and binding mode are immutable. A `Check`
 * is a validator, usually named after what it checks: it takes a value and its field path, and returns field errors.
 *
 * Upstream: pkg/apis/storage/validation/validation.go
 */
import { equalJson } from '../../../api/equal.ts'
import type { FieldError } from '../../../api/field-error.ts'
import type {
  StorageClass,
  TopologySelectorLabelRequirement,
  TopologySelectorTerm,
} from '../../../api/types.generated.ts'
import {
  all,
  atMostBytes,
  type Check,
  ifNotEmpty,
  itemsOf,
  NO_ERRORS,
  oneOf,
  requiredField,
} from '../../../api/validate/check.ts'
import { duplicate, invalid, required, tooLong } from '../../../api/validate/field-errors.ts'
import { qualifiedName } from '../../../api/validate/formats.ts'
import { validateImmutableField } from '../../../api/validate/immutable.ts'
import { labelKey } from '../../../api/validate/selectors.ts'

export const provisioner: Check<string> = (name, path) =>
  qualifiedName(name.toLowerCase()).map((detail) => invalid(path, name.toLowerCase(), detail))

const MAX_PARAMETERS = 512
const MAX_PARAMETER_BYTES = 256 * 1024

type StringMap = Readonly<Record<string, string>>

export const totalSize: Check<StringMap> = (map, path) =>
  atMostBytes(MAX_PARAMETER_BYTES)(Object.entries(map).flat().join(''), path)

export const parameters: Check<StringMap> = (map, path) => {
  if (Object.keys(map).length > MAX_PARAMETERS) return [tooLong(path, MAX_PARAMETERS)]
  return [...('' in map ? [invalid(path, '', 'field can not be empty.')] : NO_ERRORS), ...totalSize(map, path)]
}

const requirement: Check<TopologySelectorLabelRequirement> = ({ key = '', values }, path) => [
  ...(itemsOf(values).length === 0 ? [required(`${path}.values`)] : NO_ERRORS),
  ...itemsOf(values).flatMap((value, index) =>
    values.indexOf(value) < index ? [duplicate(`${path}.values[${index}]`, value)] : NO_ERRORS,
  ),
  ...labelKey(key, `${path}.key`),
]

const term: Check<TopologySelectorTerm> = ({ matchLabelExpressions: list = [] }, path) =>
  list.flatMap((expression, index) => {
    const childPath = `${path}.matchLabelExpressions[${index}]`
    const isDuplicate = list.findIndex(({ key }) => key === expression.key) < index
    return [
      ...requirement(expression, childPath),
      ...(isDuplicate ? [duplicate(`${childPath}.key`, expression.key)] : NO_ERRORS),
    ]
  })

/** Normalizes a term, so that the order of its values does not matter. */
const normalizeTerm = ({ matchLabelExpressions: list = [] }: TopologySelectorTerm): object =>
  Object.fromEntries(list.map(({ key, values }) => [key, itemsOf(values).toSorted()]))

/** As upstream, an empty term counts as a duplicate of every term in the list. */
function countDuplicates(terms: readonly TopologySelectorTerm[], index: number): number {
  const normalized = normalizeTerm(terms[index]!)
  const before = terms.slice(0, index).filter((other) => equalJson(normalizeTerm(other), normalized)).length
  return equalJson(normalized, {}) ? before + terms.length : before
}

const topologies: Check<readonly TopologySelectorTerm[]> = (terms, path) =>
  terms.flatMap((item, index) => {
    const childPath = `${path}[${index}]`
    const duplicates = Array.from({ length: countDuplicates(terms, index) }, () =>
      duplicate(`${childPath}.matchLabelExpressions`, ''),
    )
    return [...term(item, childPath), ...duplicates]
  })

const storageClass = all<StorageClass>(
  requiredField('provisioner', provisioner),
  (object, _path) => parameters(object.parameters ?? {}, 'parameters'),
  ifNotEmpty('reclaimPolicy', oneOf('Delete', 'Retain')),
  (object, _path) => oneOf('Immediate', 'WaitForFirstConsumer')(object.volumeBindingMode ?? '', 'volumeBindingMode'),
  (object, _path) => topologies(object.allowedTopologies ?? [], 'allowedTopologies'),
)

export const validateStorageClass = (object: StorageClass): readonly FieldError[] => storageClass(object, '')

const IMMUTABLE_FIELDS = ['parameters', 'provisioner', 'reclaimPolicy', 'volumeBindingMode'] as const

export const validateStorageClassUpdate = (object: StorageClass, old: StorageClass): readonly FieldError[] => [
  ...validateStorageClass(object),
  ...IMMUTABLE_FIELDS.flatMap((field) => validateImmutableField(field, object[field], old[field])),
]
