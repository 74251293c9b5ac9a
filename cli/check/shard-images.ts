/**
 * `--fetch-images` in a sharded check. All shards and `kubefold merge` need the same answers, and a registry may answer each differently.
 * They therefore ask no registry, and read what `kubefold fetch --fetch-images` stored.
 */
import type { ImageFacts } from '../../engine/check/model/applications/image-facts.ts'
import { REMOTE_ROOT } from '../../engine/check/model/files/remote-source.ts'
import type { RunOptions } from '../../engine/check/options.ts'
import { imagesToFetch } from '../../engine/check/run.ts'
import { type ParsedArgs, UsageError } from '../arguments/command.ts'
import { cacheFolder, sha256 } from '../fetch/cache.ts'
import { readAnswer } from '../fetch/images/image-cache.ts'
import type { FoundShard } from '../merge/shard-file.ts'
import type { Input } from './access.ts'
import { withoutShardFiles } from './shards.ts'

type Options = RunOptions & Input

/** The name of the answers among the inputs of a shard. */
const IMAGES_INPUT = `${REMOTE_ROOT}/images`

/** Undefined unless the cache has an answer for every image. */
function storedFacts(args: ParsedArgs, options: Options): ImageFacts | undefined {
  const cache = cacheFolder(args.text('cache'))
  const images = imagesToFetch(withoutShardFiles(options.files), options)
  const entries = images.flatMap(({ name }) => {
    const answer = readAnswer(cache, name)
    return answer ? [[name, answer] as const] : []
  })
  return entries.length === images.length ? Object.fromEntries(entries) : undefined
}

/** Adds the digest of the answers to `inputs`. */
export function imageFactsForShard(
  args: ParsedArgs,
  options: Options,
  inputs: Map<string, string>,
): ImageFacts | undefined {
  if (!args.isSet('fetch-images')) return undefined
  const facts = storedFacts(args, options)
  if (!facts)
    throw new UsageError(
      'all shards need the same answers about images. Run `kubefold fetch --fetch-images` once, and give its cache to each shard',
    )
  inputs.set(IMAGES_INPUT, sha256(JSON.stringify(facts)))
  return facts
}

export function imageFactsForMerge(args: ParsedArgs, options: Options, { inputs }: FoundShard): ImageFacts | undefined {
  if (!args.isSet('fetch-images')) return undefined
  const facts = storedFacts(args, options)
  if (facts && sha256(JSON.stringify(facts)) === inputs[IMAGES_INPUT]) return facts
  throw new UsageError(
    'the answers about images are not in the cache as they were for the shards. Merge with the cache that they had.',
  )
}
