/** A mistake in a user's model of an image. Programs and shells pass it on, so that it ends the user's test. */
export const IMAGE_ERROR = 'ImageError'

export const isImageError = (thrown: unknown): boolean => thrown instanceof Error && thrown.name === IMAGE_ERROR
