/** Exports the images beyond the core set, pull errors and image resolution. */
export { publicImages } from './public-images.ts'
export { notFound, unauthorized, unknownRepository } from './refused-image.ts'
export { resolveImage } from './resolve-image.ts'
