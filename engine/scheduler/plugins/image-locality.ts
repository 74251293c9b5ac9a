/**
 * The ImageLocality plugin prefers nodes that already have the Pod's images. The score grows with image size and is
 * scaled by the fraction of nodes that have the image, so that Pods do not pile onto one node.
 *
 * Upstream: pkg/scheduler/framework/plugins/imagelocality
 */
import { getSorted } from '../../std/sorted.ts'
import { rememberedForAlike } from '../alike.ts'
import type { Container } from '../objects.ts'
import { type Cluster, HIGHEST_SCORE, type Plugin } from '../plugin.ts'

const MEBIBYTE = 1024 * 1024
const LEAST_BYTES = 23 * MEBIBYTE
const MOST_BYTES_PER_CONTAINER = 1000 * MEBIBYTE

/** The default tag is `latest`. */
const normalized = (image: string): string =>
  image.lastIndexOf(':') <= image.lastIndexOf('/') ? `${image}:latest` : image

const NONE: readonly Container[] = []

const imagesOf = rememberedForAlike(({ spec }): readonly string[] =>
  [...(spec.initContainers ?? NONE), ...spec.containers].map(({ image }) => normalized(image ?? '')),
)

/** The image size, scaled by the fraction of nodes that have it. */
function worth({ snapshot }: Cluster, image: string): number {
  const spread = getSorted(snapshot.images, image)
  return spread ? Math.trunc(spread.size * (spread.nodes / snapshot.facts.size)) : 0
}

export function pointsFor(bytes: number, containers: number): number {
  const most = MOST_BYTES_PER_CONTAINER * containers
  const counted = Math.min(Math.max(bytes, LEAST_BYTES), most)
  return Math.trunc((HIGHEST_SCORE * (counted - LEAST_BYTES)) / (most - LEAST_BYTES))
}

/**
 * Score returns a bit mask of the images on the node, which can be cached per node. NormalizeScore converts it using
 * cluster-wide image counts.
 */
export const imageLocality: Plugin<unknown, readonly string[]> = {
  name: 'ImageLocality',
  looksAt: 'node',
  rate: ({ pod }) => imagesOf(pod),
  score(_, { facts }, images) {
    let bits = 0
    for (let i = 0; i < images.length; i++) if (facts.images[images[i]!] !== undefined) bits += 2 ** i
    return bits
  },
  isAbsolute: true,
  spread(scores, count, images, cluster) {
    const worths = images.map((image) => worth(cluster, image))
    if (worths.every((bytes) => bytes === 0)) scores.fill(0, 0, count)
    else for (let i = 0; i < count; i++) scores[i] = pointsFor(bytesOf(scores[i]!, worths), worths.length)
  },
}

function bytesOf(bits: number, worths: readonly number[]): number {
  let sum = 0
  for (let i = 0; i < worths.length; i++) if (Math.floor(bits / 2 ** i) % 2 === 1) sum += worths[i]!
  return sum
}
