/** Phrases that the rules `unread-value` and `misspelt-value` share. */
import { type FieldPath, pathText } from '../../model/objects/identity.ts'
import { quote } from '../wording.ts'

/** A value that the user gives to a chart. */
export interface GivenValue {
  readonly chartName: string
  readonly path: FieldPath
  readonly isFromSetFlag: boolean
}

/** `"image.tag" (from --set)` */
export function givenValueName({ path, isFromSetFlag }: GivenValue): string {
  const name = quote(pathText(path))
  return isFromSetFlag ? `${name} (from --set)` : name
}

export const didYouMeanKeys = (keys: readonly string[]): string => `Did you mean ${keys.map(quote).join(' or ')}?`
