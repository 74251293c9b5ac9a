/**
 * Upstream's descriptions of API types and fields. They are constant data, but large and rarely read, so they are a
 * lazily loaded part. They are not in the repository: the host loads them from its build output.
 */
import { own } from '../std/own.ts'
import { isPartLoaded, part, registerPart } from '../std/part.ts'
import type { TypeName } from './schema.ts'

/** Type → field → text; a type's own text is at ''. */
export type Descriptions = Readonly<Record<TypeName, Readonly<Record<string, string>>>>

export const DESCRIPTIONS = 'descriptions'

/** `texts` may be a getter, so that a host parses the data only when it is first read. */
interface DescriptionsPart {
  readonly texts: Descriptions
}

const descriptions = part<DescriptionsPart>(DESCRIPTIONS)

export const loadDescriptions = (data: DescriptionsPart): void => registerPart(DESCRIPTIONS, data)

/** For a host without the build output, such as a unit test. */
export function loadEmptyDescriptionsIfMissing(): void {
  if (!isPartLoaded(DESCRIPTIONS)) loadDescriptions({ texts: {} })
}

export const descriptionOf = (type: TypeName, field = ''): string | undefined =>
  own(own(descriptions().texts, type), field)
