/** Why an image cannot be pulled, and the wording that the rules which report it share. */

export type ImageUnavailability =
  /** `error` is that of the parser of image references. */
  | { readonly type: 'invalid-reference'; readonly error: string }
  /** `similarImage` is a whole image reference. */
  | { readonly type: 'unknown-name'; readonly name: string; readonly similarImage: string | undefined }
  | { readonly type: 'unknown-tag'; readonly name: string; readonly tag: string | undefined }
  /** These three are answers of the real registry. */
  | { readonly type: 'missing-repository'; readonly repository: string }
  | { readonly type: 'missing-tag'; readonly tag: string | undefined; readonly nearestTag: string | undefined }
  | { readonly type: 'missing-digest' }
  /** An image rule of kubefold.yaml says so. */
  | { readonly type: 'rule'; readonly match: string | undefined }
  | { readonly type: 'not-modelled' }

export interface UnavailabilityText {
  /** A clause that follows "cannot be pulled: ". */
  readonly reason: string
  readonly fix: string
}

const DESCRIBE_IMAGE = 'describe it under `images` in kubefold.yaml'
const IF_UNBUILT = 'If the same pipeline has yet to build the image, list it under `unbuiltImages` in kubefold.yaml.'

export function describeUnavailability(cause: ImageUnavailability): UnavailabilityText {
  switch (cause.type) {
    case 'invalid-reference':
      return { reason: cause.error, fix: 'Write it as [REGISTRY/]NAME[:TAG][@DIGEST].' }
    case 'unknown-name': {
      const otherwise = `If it is your own image, add its registry, set imagePullPolicy: Never, or ${DESCRIBE_IMAGE}.`
      return {
        reason: `"${cause.name}" has no registry or owner, and Docker Hub has no official image of that name`,
        fix: cause.similarImage ? `Did you mean "${cause.similarImage}"? ${otherwise}` : otherwise,
      }
    }
    case 'unknown-tag':
      return {
        reason: `${cause.name} has no tag "${cause.tag}"`,
        fix: `Correct the tag. If it does exist, ${DESCRIBE_IMAGE}.`,
      }
    case 'missing-repository':
      return {
        reason: `the registry has no repository "${cause.repository}"`,
        fix: `Correct the name of the image. ${IF_UNBUILT}`,
      }
    case 'missing-tag': {
      const correction = cause.nearestTag ? `The nearest tag is "${cause.nearestTag}".` : 'Correct the name or the tag.'
      return { reason: `the registry has no tag "${cause.tag}"`, fix: `${correction} ${IF_UNBUILT}` }
    }
    case 'missing-digest':
      return {
        reason: 'the registry has no image with this digest',
        fix: `Correct the digest, which takes precedence over a tag. ${IF_UNBUILT}`,
      }
    case 'rule':
      return {
        reason: `the image rule "${cause.match}" has \`pull: fails\``,
        fix: 'Use another image, or change the rule.',
      }
    case 'not-modelled':
      return {
        reason: 'kubefold has no model of it, and stand-ins are turned off',
        fix: `To run it, ${DESCRIBE_IMAGE}.`,
      }
  }
}
