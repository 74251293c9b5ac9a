/** Finds the fields in which kubefold made up a value for a placeholder such as `${HOST}`. A lint must not judge such a value. */
import { jsonAtPath } from '../../../../std/json-value.ts'
import { hasString } from '../../../load/files/strings.ts'
import { placeText } from '../../../model/findings/finding.ts'
import type { FieldPath } from '../../../model/objects/identity.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import type { LintInput } from './lint-input.ts'

/** `__VPN_IPS__` stands for a value that only the pipeline knows. It stays in a field in which the API server accepts any text. */
const isUnreplaced = (text: string): boolean => /__[A-Z][A-Z\d_]{0,60}__/.test(text)

const valueAt = ({ object }: Manifest, field: FieldPath) => jsonAtPath(object, ...field.map(String))

/** Whether the field, or one below it, has a dummy value. */
export const hasDummyValue = ({ standInFields = [] }: LintInput, manifest: Manifest, field: FieldPath): boolean =>
  hasString(valueAt(manifest, field), isUnreplaced) ||
  standInFields.some(
    ({ path, place }) =>
      field.every((key, index) => `${key}` === path[index]) && placeText(manifest.placeOf(path)) === placeText(place),
  )

/** Whether the field is a scalar with a dummy value. A structure has other fields, which a lint may judge. */
export const isDummyValue = (lintInput: LintInput, manifest: Manifest, field: FieldPath): boolean =>
  typeof valueAt(manifest, field) !== 'object' && hasDummyValue(lintInput, manifest, field)
