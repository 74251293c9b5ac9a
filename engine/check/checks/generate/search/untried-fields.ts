/** Finds the fields that `where` is about and that no valid generated object had, so that a verdict can name them. */
import type { ServedKind } from '../../../../api/schema.ts'
import { isList, jsonAtPath } from '../../../../std/json-value.ts'
import { REFERENCE_FIELDS } from '../admission/built-in-reads.ts'
import { childField, fieldName, fieldText, ITEM, type SchemaField, type Step } from '../space/field-schema.ts'
import type { Candidate } from './candidate.ts'
import type { ObjectSpace } from './object-space.ts'

function hasField(value: unknown, [step, ...rest]: readonly Step[]): boolean {
  if (step === undefined || value === undefined) return value !== undefined
  if (step === ITEM) return isList(value) && value.some((item) => hasField(item, rest))
  return hasField(jsonAtPath(value, step), rest)
}

export function untriedFields(
  { root, whereFields, smallest, optOuts }: ObjectSpace,
  seen: readonly Candidate[],
  { subresources = [] }: ServedKind,
): readonly string[] {
  const wasTried = (path: readonly Step[]): boolean =>
    seen.some(({ object, answer }) => hasField(object, path) && answer().outcome !== 'invalid')
  // The keys of maps include near misses, which need not be valid.
  const isInStruct = ({ path }: SchemaField): boolean =>
    path.slice(0, -1).reduce((field, step) => childField(field, step)!, root).schema.is === 'struct'
  const untried = whereFields.filter((one) => isInStruct(one) && !wasTried(one.path) && wasTried(one.path.slice(0, -1)))
  const isAboutContainers = smallest.kind === 'Pod' && whereFields.some(({ path }) => path[1] === 'containers')
  const references =
    smallest.kind === 'Pod' ? whereFields.filter((field) => REFERENCE_FIELDS.has(fieldName(field))) : []
  const unread = isAboutContainers ? ['initContainers', 'ephemeralContainers'] : []
  return [
    ...untried.map(fieldText),
    ...(whereFields.some(({ path }) => path.join('.') === 'spec.replicas') &&
    subresources.some(({ name }) => name === 'scale')
      ? ['the subresource scale']
      : []),
    ...(isAboutContainers && whereFields.some(({ path }) => path.includes('resources'))
      ? ['the subresource resize']
      : []),
    ...optOuts.map((name) => `spec.${name}`),
    ...references.map((field) => `a ${fieldName(field)} that does not exist`),
    ...unread.filter((list) => !whereFields.some(({ path }) => path[1] === list)).map((list) => `spec.${list}`),
  ]
}
