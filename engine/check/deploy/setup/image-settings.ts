/**
 * Builds the image settings of a simulated cluster. They are part of a link to a run, so they get only those answers of `--fetch-images`
 * that the cluster needs, and no environment variables.
 */

import { allContainers } from '../../../api/pod-template.ts'
import { type ImageReference, isInvalidReference, parseImage } from '../../../images/registry/image-reference.ts'
import type {
  ImageRule,
  ImageSettings,
  PublishedImage,
  PublishedPlatform,
} from '../../../images/registry/image-settings.ts'
import { nearestTag } from '../../../images/registry/nearest-tag.ts'
import { getOwn } from '../../../std/own.ts'
import type { Environment } from '../../model/applications/environment.ts'
import type { FoundImage, MissingImage, PlatformImage } from '../../model/applications/image-facts.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { describedPools } from './nodes.ts'

function publishedPlatformFrom({ os, architecture, config }: PlatformImage): PublishedPlatform {
  if (!config) return { os, architecture }
  // `ENTRYPOINT [""]` clears the entrypoint.
  const executable = config.entrypoint[0] || config.cmd[0]
  return { os, architecture, config: { user: config.user, ...(executable !== undefined && { executable }) } }
}

function publishedImageFrom(answer: FoundImage | MissingImage, { tag, digest }: ImageReference): PublishedImage {
  if (answer.type === 'found') {
    const platforms = answer.platforms.map(publishedPlatformFrom)
    return { type: 'found', digest: answer.digest, isSingleManifest: answer.isSingleManifest === true, platforms }
  }
  if (answer.lacksRepository) return { type: 'missing', lacksRepository: true }
  const nearest = digest === undefined ? nearestTag(tag!, answer.tags) : undefined
  return { type: 'missing', ...(nearest && { nearestTag: nearest }) }
}

/** @param standIns The rules that the checker adds after those of the Config. */
export function imageSettingsFor(
  environment: Environment,
  manifests: readonly Manifest[],
  standIns: readonly ImageRule[],
): ImageSettings {
  const { config, imageFacts, assumedPrograms: assumed } = environment
  const settings: ImageSettings = {
    unknownImages: 'stand-in',
    rules: [...config.images, ...standIns],
    ...(assumed && { assumed }),
  }
  if (!imageFacts) return settings
  const images = new Map<string, PublishedImage>()
  for (const { image = '' } of indexManifests(manifests).workloads.flatMap(allContainers)) {
    const reference = parseImage(image)
    if (isInvalidReference(reference) || images.has(reference.name)) continue
    const answer = getOwn(imageFacts, reference.name)
    if (answer && answer.type !== 'unknown') images.set(reference.name, publishedImageFrom(answer, reference))
  }
  const areNodesDescribed = describedPools(environment) !== undefined
  return { ...settings, published: { images: Object.fromEntries(images), areNodesDescribed } }
}
