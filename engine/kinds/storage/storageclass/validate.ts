/**
 * Validation of StorageClasses. The provisioner, parameters, reclaim policy and binding mode are immutable.
 *
 * Upstream: pkg/apis/storage/validation/validation.go
 */
import { equalJson } from '../../../api/equal.ts'
import type { Problem } from '../../../api/problem.ts'
import type {
  StorageClass,
  TopologySelectorLabelRequirement,
  TopologySelectorTerm,
} from '../../../api/types.generated.ts'
import { all, type Check, FINE, fewBytes, filled, itemsOf, need, oneOf } from '../../../api/validate/check.ts'
import { qualifiedName } from '../../../api/validate/formats.ts'
import { unchanged } from '../../../api/validate/immutable.ts'
import { duplicate, invalid, required, tooLong } from '../../../api/validate/problems.ts'
import { labelKey } from '../../../api/validate/selectors.ts'

export const provisioner: Check<string> = (name, path) =>
  qualifiedName(name.toLowerCase()).map((detail) => invalid(path, name.toLowerCase(), detail))

const MOST_PARAMETERS = 512
const MOST_BYTES = 256 * 1024

type Texts = Readonly<Record<string, string>>

export const sizeOfAll: Check<Texts> = (map, path) => fewBytes(MOST_BYTES)(Object.entries(map).flat().join(''), path)

export const parameters: Check<Texts> = (map, path) => {
  if (Object.keys(map).length > MOST_PARAMETERS) return [tooLong(path, MOST_PARAMETERS)]
  return [...('' in map ? [invalid(path, '', 'field can not be empty.')] : FINE), ...sizeOfAll(map, path)]
}

const requirement: Check<TopologySelectorLabelRequirement> = ({ key = '', values }, path) => [
  ...(itemsOf(values).length === 0 ? [required(`${path}.values`)] : FINE),
  ...itemsOf(values).flatMap((value, index) =>
    values.indexOf(value) < index ? [duplicate(`${path}.values[${index}]`, value)] : FINE,
  ),
  ...labelKey(key, `${path}.key`),
]

const term: Check<TopologySelectorTerm> = ({ matchLabelExpressions: list = [] }, path) =>
  list.flatMap((expression, index) => {
    const at = `${path}.matchLabelExpressions[${index}]`
    const isAgain = list.findIndex(({ key }) => key === expression.key) < index
    return [...requirement(expression, at), ...(isAgain ? [duplicate(`${at}.key`, expression.key)] : FINE)]
  })

/** Normalizes a term, so that the order of its values does not matter. */
const meaning = ({ matchLabelExpressions: list = [] }: TopologySelectorTerm): object =>
  Object.fromEntries(list.map(({ key, values }) => [key, itemsOf(values).toSorted()]))

/** As upstream, an empty term counts as a duplicate of every term in the list. */
function sameBefore(terms: readonly TopologySelectorTerm[], index: number): number {
  const own = meaning(terms[index]!)
  const before = terms.slice(0, index).filter((other) => equalJson(meaning(other), own)).length
  return equalJson(own, {}) ? before + terms.length : before
}

const topologies: Check<readonly TopologySelectorTerm[]> = (terms, path) =>
  terms.flatMap((one, index) => {
    const at = `${path}[${index}]`
    const again = Array.from({ length: sameBefore(terms, index) }, () => duplicate(`${at}.matchLabelExpressions`, ''))
    return [...term(one, at), ...again]
  })

const whole = all<StorageClass>(
  need('provisioner', provisioner),
  (object, _path) => parameters(object.parameters ?? {}, 'parameters'),
  filled('reclaimPolicy', oneOf('Delete', 'Retain')),
  (object, _path) => oneOf('Immediate', 'WaitForFirstConsumer')(object.volumeBindingMode ?? '', 'volumeBindingMode'),
  (object, _path) => topologies(object.allowedTopologies ?? [], 'allowedTopologies'),
)

export const validateStorageClass = (object: StorageClass): readonly Problem[] => whole(object, '')

const FIXED = ['parameters', 'provisioner', 'reclaimPolicy', 'volumeBindingMode'] as const

export const validateStorageClassUpdate = (object: StorageClass, old: StorageClass): readonly Problem[] => [
  ...validateStorageClass(object),
  ...FIXED.flatMap((field) => unchanged(field, object[field], old[field])),
]
