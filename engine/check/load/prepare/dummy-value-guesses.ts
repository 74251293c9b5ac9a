/** Decides which findings may be caused by a dummy value: the value that the checker made up for a placeholder such as `${PORT}`. */
import type { JsonValue } from '../../../std/json-value.ts'
import { pathArgument } from '../../../std/shell-word.ts'
import { objectNotInInput } from '../../findings/cluster/missing-object.ts'
import { unknownFieldOf } from '../../findings/manifests/api-errors.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Guess } from '../../model/applications/guess.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import type { Assumption, DummyValueField } from '../../model/objects/assumption.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { DECRYPTED_DUMMY_VALUE } from '../files/sops.ts'

export interface ScalarField {
  readonly path: readonly string[]
  readonly text: string
}

export function scalarFieldsIn(value: JsonValue | undefined, path: readonly string[] = []): readonly ScalarField[] {
  if (typeof value !== 'object' || value === null) return [{ path, text: String(value) }]
  return Object.entries(value).flatMap(([key, inner]) => scalarFieldsIn(inner, [...path, key]))
}

/** Whether the value is a word of the message, or the name in a title such as `Secret shop/db`. It depends on no wording. */
const quotes = (message: string, value: string): boolean =>
  message.split(/[\s"',]+/).some((word) => word === value || word.endsWith(`/${value}`))

/** All fields that one `include` or `toYaml` of a chart prints have the same place. A finding there must also quote the dummy value. */
function isAboutField(manifests: readonly Manifest[], { path, place }: DummyValueField, finding: Finding): boolean {
  if (placeText(finding.place) !== placeText(place)) return false
  const manifest = manifests.find((candidate) => titleOf(candidate) === finding.object)
  if (!manifest) return true
  const atPlace = scalarFieldsIn(manifest.object).filter(
    (scalar) => placeText(manifest.placeOf(scalar.path)) === placeText(place),
  )
  const dummyValue = atPlace.find((scalar) => scalar.path.join('\0') === path.join('\0'))
  return atPlace.length <= 1 || (dummyValue !== undefined && quotes(finding.message, dummyValue.text))
}

/** Whether the real name could be that of the missing object: `flags-${ENV}` may be `flags-prod`, but not `db`. */
function mayBeNameOf(
  manifests: readonly Manifest[],
  { path, place, writtenName }: DummyValueField,
  title: string,
): boolean {
  // Only a dummy value for the name of an object has a `writtenName`, which is that name with its placeholder.
  if (writtenName === undefined) return false
  const name = title.split(/[ /]/).at(-1)!
  // The literal text before and after the placeholder: `flags-` and `.yaml` in `flags-${ENV}.yaml`.
  const prefix = /^[a-z0-9][a-z0-9.-]*/.exec(writtenName)?.[0] ?? ''
  const suffix = /[.-][a-z0-9.-]*[a-z0-9]$/.exec(writtenName)?.[0] ?? ''
  const hasThisName = (manifest: Manifest): boolean => placeText(manifest.placeOf(path)) === placeText(place)
  const isSameKind = manifests.some((manifest) => title.startsWith(`${kindOf(manifest)} `) && hasThisName(manifest))
  return isSameKind && name.startsWith(prefix) && name.endsWith(suffix)
}

function mayCause(manifests: readonly Manifest[], field: DummyValueField, finding: Finding): boolean {
  // A dummy value replaces only a value, so it cannot cause an unknown field.
  if (unknownFieldOf(finding) !== undefined) return false
  const missing = objectNotInInput(finding)
  if (missing !== undefined && mayBeNameOf(manifests, field, missing)) return true
  return isAboutField(manifests, field, finding)
}

/** The values that a message puts in quotation marks, as opposed to its own words. */
const quotedValuesIn = (message: string): readonly string[] => message.split('"').filter((_, index) => index % 2 === 1)

/** Whether the finding is about the text that stands for an encrypted value. SOPS encrypts a whole file. */
const quotesEncryptedValue = (assumption: Assumption, { place, message }: Finding): boolean =>
  assumption.type === 'sops-encrypted' &&
  assumption.place?.file === place.file &&
  quotedValuesIn(message).includes(DECRYPTED_DUMMY_VALUE)

export const judgesEncryptedValue = ({ assumptions }: Application, finding: Finding): boolean =>
  assumptions.some((assumption) => quotesEncryptedValue(assumption, finding))

/** A dummy value is never the real value, so `confirm` is no answer. */
const WITH_REAL_VALUES = {
  command: 'COMMAND | kubefold check -  # COMMAND prints the manifests with their placeholders filled in',
} as const

export const dummyValueGuesses = ({ manifests, assumptions }: Application): readonly Guess[] =>
  assumptions.flatMap((assumption): readonly Guess[] => {
    if (assumption.type === 'sops-encrypted') {
      const answer = { command: `sops --decrypt ${pathArgument(assumption.place.file)} | kubefold check -` }
      return [{ assumption, answer, mayCause: (finding) => quotesEncryptedValue(assumption, finding) }]
    }
    const fields = assumption.standInFields
    if (!fields) return []
    const variable = /^\$\{(\w+)\}$/.exec(assumption.subject)?.[1]
    const answer = variable ? { config: `variables: {${variable}: VALUE}` } : WITH_REAL_VALUES
    return [{ assumption, answer, mayCause: (finding) => fields.some((field) => mayCause(manifests, field, finding)) }]
  })
