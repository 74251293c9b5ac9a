/** What registries hold beside nginx and the cluster's own images, and what they say when they have nothing. */
export { publicImages } from './public-images.ts'
export { notFound, refusal, unknown } from './refused-image.ts'
export { resolveImage } from './resolve-image.ts'
