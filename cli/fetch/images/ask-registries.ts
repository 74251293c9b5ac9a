/** Asks the registries about images. An image is missing only if its registry says so of the tag or digest. Any failure leaves it unknown. */
import type {
  ImageAnswer,
  ImageFacts,
  ImageToFetch,
  MissingImage,
} from '../../../engine/check/model/applications/image-facts.ts'
import { removeAbandoned } from '../../disk/temporary.ts'
import type { Network } from '../connect.ts'
import { DIGEST } from '../digest.ts'
import { FetchFailure, unavailable } from '../failure.ts'
import { LIMITS, MEBIBYTE } from '../limits.ts'
import type { Repository } from '../registry.ts'
import { startSession } from '../session.ts'
import { isUnknownRepository, TAG, tagPages } from '../tags.ts'
import { resolveDigest } from './documents.ts'
import { readAnswer, storeAnswer } from './image-cache.ts'
import { asksDockerHub, type ImageRun, openImageRepository } from './image-repository.ts'
import { describeImage } from './platforms.ts'

export interface ImageJob {
  readonly images: readonly ImageToFetch[]
  readonly cache: string
  readonly network: Network
  /** Gets the number of images that have an answer. */
  readonly onProgress?: (count: number) => void
}

/** The tags only serve a suggestion, so a part of them is enough. */
async function visibleTags(repository: Repository): Promise<readonly string[]> {
  let tags: readonly string[] = []
  try {
    for await (const page of tagPages(repository)) {
      tags = tags.concat(page.filter((tag) => TAG.test(tag)))
      if (tags.length >= LIMITS.imageTags) break
    }
  } catch (error) {
    if (!(error instanceof FetchFailure)) throw error
  }
  return tags.slice(0, LIMITS.imageTags)
}

const isCertainlyUnknown = (repository: Repository): Promise<boolean> =>
  isUnknownRepository(repository).catch((error) => {
    if (error instanceof FetchFailure) return false
    throw error
  })

async function confirmMissing({ session }: ImageRun, repository: Repository, reference: string): Promise<MissingImage> {
  const tags = await session.once(`visible tags ${repository.name}`, () => visibleTags(repository))
  if (tags.includes(reference))
    throw unavailable(`${repository.name} lists the tag "${reference}", but did not send its manifest`)
  if (tags.length === 0 && repository.lacksLogin())
    throw unavailable(
      `${repository.name} is private or does not exist. Check the name, or run docker login ${repository.host}`,
    )
  const lacksRepository =
    tags.length === 0 && (await session.once(`lacks ${repository.name}`, () => isCertainlyUnknown(repository)))
  return { type: 'missing', tags, ...(lacksRepository && { lacksRepository }) }
}

async function askAbout(run: ImageRun, image: ImageToFetch): Promise<ImageAnswer> {
  if (image.hasSecret) return { type: 'unknown', reason: 'its name contains the value of a Secret', hasSecret: true }
  if (image.name.length > LIMITS.addressLength) throw unavailable('the reference is too long')
  if (image.digest && !DIGEST.test(image.digest)) throw unavailable('the digest is neither SHA-256 nor SHA-512')
  const repository = await openImageRepository(run, image)
  // The container runtime ignores a tag beside a digest. A digest cannot move, so one that was found is not asked about again.
  const reference = image.digest ?? image.tag ?? 'latest'
  const isKnown = image.digest !== undefined && readAnswer(run.cache, image.name)?.type === 'found'
  const digest = isKnown ? image.digest : await resolveDigest(run, repository, reference)
  return digest ? describeImage(run, repository, digest) : confirmMissing(run, repository, reference)
}

function asUnknown(error: unknown): ImageAnswer {
  if (error instanceof FetchFailure) return { type: 'unknown', reason: error.message }
  throw error
}

/** Returns a function that passes answers on until they exceed their limit together. A missing image then loses only its suggestion. */
function answerLimiter(): (answer: ImageAnswer) => ImageAnswer {
  let bytesLeft: number = LIMITS.imageFactsBytes
  return (answer) => {
    if (answer.type === 'unknown') return answer
    if (bytesLeft >= 0) bytesLeft -= JSON.stringify(answer).length
    if (bytesLeft >= 0) return answer
    if (answer.type === 'missing') return { ...answer, tags: [] }
    return { type: 'unknown', reason: `the facts about images exceed ${LIMITS.imageFactsBytes / MEBIBYTE} MiB in all` }
  }
}

/**
 * The answers are in the order of the images, and are also stored in the cache.
 *
 * A 404 does not count if the registry asks for a login, the user has none, and it lists no tags for the image, because
 * it may be hiding a private image. After any other failure, the image is not checked, even if the cache has an earlier
 * answer.
 */
export async function askRegistries({ images, cache, network, onProgress }: ImageJob): Promise<ImageFacts> {
  removeAbandoned(cache)
  const run: ImageRun = { session: startSession(network), cache, failures: new Map(), bytes: 0 }
  const answers = new Map<string, ImageAnswer>()
  const withinLimit = answerLimiter()
  const record = ({ name }: ImageToFetch, answer: ImageAnswer): void => {
    answers.set(name, answer)
    storeAnswer(cache, name, answer)
    onProgress?.(answers.size)
  }
  const askAll = (selected: readonly ImageToFetch[], concurrency: number): Promise<unknown> => {
    const queue = selected.values()
    const work = async (): Promise<void> => {
      for (const image of queue) record(image, await askAbout(run, image).then(withinLimit, asUnknown))
    }
    return Promise.all(Array.from({ length: concurrency }, work))
  }
  const admitted = images.slice(0, LIMITS.images)
  const onDockerHub = admitted.filter((image) => asksDockerHub(run.session, image))
  const elsewhere = admitted.filter((image) => !asksDockerHub(run.session, image))
  await Promise.all([askAll(onDockerHub, LIMITS.dockerHubConcurrency), askAll(elsewhere, LIMITS.imageConcurrency)])
  for (const image of images.slice(LIMITS.images))
    record(image, { type: 'unknown', reason: `there are more than ${LIMITS.images} images` })
  return Object.fromEntries(images.map(({ name }) => [name, answers.get(name)!]))
}
