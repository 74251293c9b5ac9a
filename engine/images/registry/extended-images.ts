/** Exports the images beyond the core set, pull errors and image resolution. */
export { publicImages } from './public-images.ts'
export { notFound, unauthorized, unknownRepository } from './pull-errors.ts'
export { resolveImage } from './resolve-image.ts'
