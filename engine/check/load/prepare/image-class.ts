/**
 * Classifies an image without running it: `modelled` (kubefold simulates its program), `described` (by a rule in
 * kubefold.yaml), `stand-in` or `unavailable`.
 */

import { type ImageReference, isInvalidReference, parseImage } from '../../../images/registry/image-reference.ts'
import type { ImageRule, ImageSettings } from '../../../images/registry/image-settings.ts'
import { publishedImageOf } from '../../../images/registry/published-images.ts'
import {
  bareNameOf,
  type ContainerUsingImage,
  resolveImage,
  type Unavailability,
} from '../../../images/registry/resolve-image.ts'
import { similarOfficialImage } from '../../../images/registry/similar-image.ts'
import {
  describeUnavailability,
  type ImageUnavailability,
  type UnavailabilityText,
} from '../../findings/unavailable-image.ts'

export type ImageClass =
  | { readonly type: 'modelled' }
  | { readonly type: 'stand-in' }
  | { readonly type: 'described'; readonly rule: ImageRule }
  | ({ readonly type: 'unavailable'; readonly cause: ImageUnavailability } & UnavailabilityText)

const unavailableImage = (cause: ImageUnavailability): ImageClass => ({
  type: 'unavailable',
  cause,
  ...describeUnavailability(cause),
})

function unavailabilityOf(
  image: string,
  reference: ImageReference,
  settings: ImageSettings,
  type: Unavailability,
  rule?: ImageRule,
): ImageUnavailability {
  const name = bareNameOf(reference) ?? reference.repository
  if (type === 'rule') return { type, match: rule?.match }
  if (type === 'not-in-registry') {
    const published = publishedImageOf(settings, { image })
    const missing = published?.type === 'missing' ? published : undefined
    if (missing?.lacksRepository) return { type: 'missing-repository', repository: reference.path }
    if (reference.digest !== undefined) return { type: 'missing-digest' }
    return { type: 'missing-tag', tag: reference.tag, nearestTag: missing?.nearestTag }
  }
  if (type === 'unknown-tag') return { type, name, tag: reference.tag }
  if (type === 'not-modelled') return { type }
  return { type: 'unknown-name', name, similarImage: similarOfficialImage(image, name) }
}

/** `use` is the container, or its `name` and `imagePullPolicy`. */
export function classifyImage(image: string, settings: ImageSettings, use?: ContainerUsingImage): ImageClass {
  const reference = parseImage(image)
  if (isInvalidReference(reference)) return unavailableImage({ type: 'invalid-reference', error: reference.problem })
  const resolved = resolveImage(reference, settings, use)
  if (resolved.kind === 'unavailable')
    return unavailableImage(unavailabilityOf(image, reference, settings, resolved.cause, resolved.rule))
  return resolved.kind === 'described' ? { type: 'described', rule: resolved.rule } : { type: resolved.kind }
}

/** The values of the fields `image`, at any depth, whose name no registry has. */
export function unknownImageNamesIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, inner]) => {
    if (key === 'openAPIV3Schema') return []
    if (key !== 'image' || typeof inner !== 'string') return unknownImageNamesIn(inner)
    const imageClass = classifyImage(inner, { unknownImages: 'stand-in', rules: [] })
    return imageClass.type === 'unavailable' && imageClass.cause.type === 'unknown-name' ? [inner] : []
  })
}
