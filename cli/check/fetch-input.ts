/** Fetches what a run of `kubefold check` needs, and reports on standard error. The network code is loaded only with this module. */
import { leavesWorkTree } from '../../engine/check/load/files/read-gate.ts'
import type { Config } from '../../engine/check/model/applications/config.ts'
import type { ImageAnswer, ImageFacts } from '../../engine/check/model/applications/image-facts.ts'
import { sourceText } from '../../engine/check/model/files/remote-source.ts'
import type { RunOptions } from '../../engine/check/options.ts'
import { checkSources, imagesToFetch } from '../../engine/check/run.ts'
import { counted } from '../../engine/std/plural.ts'
import { type ParsedArgs, UsageError } from '../arguments/command.ts'
import { diskFiles } from '../disk/files.ts'
import { cacheFolder } from '../fetch/cache.ts'
import { failuresOf, fetchAll, type Outcome } from '../fetch/fetch-all.ts'
import { networkOf } from '../fetch/flags.ts'
import { askRegistries } from '../fetch/images/ask-registries.ts'
import type { Failures } from '../fetch/mount.ts'
import { printable, withoutWorkflowCommand } from '../process/printable.ts'
import { startProgress } from '../process/progress.ts'
import type { Input } from './access.ts'

export interface Fetched {
  readonly outcomes: readonly Outcome[]
  readonly failures: Failures
}

const safeLine = (text: string): string => withoutWorkflowCommand(printable(text))

export function outcomeLine(outcome: Outcome): string {
  const name = sourceText(outcome.source)
  if (outcome.state === 'stale') return safeLine(`using the cached ${outcome.version} of ${name}: ${outcome.message}`)
  if ('message' in outcome) return safeLine(`${outcome.state.replace('-', ' ')}: ${name}: ${outcome.message}`)
  const resolution = name.endsWith(`(${outcome.version})`) ? '' : ` at ${outcome.version}`
  return safeLine(`${outcome.state} ${name}${resolution}`)
}

const countsText = (counts: Readonly<Record<string, number>>): string =>
  Object.entries(counts)
    .flatMap(([label, number]) => (number > 0 ? `${number} ${label}` : []))
    .join(', ')

export function summaryOf(outcomes: readonly Outcome[]): string {
  const count = (...states: readonly Outcome['state'][]): number =>
    outcomes.filter(({ state }) => states.includes(state)).length
  const counts = {
    downloaded: count('downloaded'),
    'from the cache': count('cached', 'stale'),
    'not found': count('not-found'),
    unavailable: count('unavailable'),
  }
  return outcomes.length > 0
    ? `${counted(outcomes.length, 'remote source')}: ${countsText(counts)}.`
    : 'No remote sources.'
}

/** A catalog of schemas is asked for every kind, and need not have it. */
function isCatalogMiss({ crds = [] }: Config, { source, state }: Outcome): boolean {
  const isBelow = (entry: string): boolean =>
    source.type === 'url' && entry.includes('{') && source.url.startsWith(entry.slice(0, entry.indexOf('{')))
  return state === 'not-found' && crds.some(isBelow)
}

function writableCache(args: ParsedArgs): string {
  const cache = cacheFolder(args.text('cache'))
  if (leavesWorkTree(diskFiles, cache))
    throw new UsageError(`the cache ${cache} is behind a symbolic link that leaves its git work tree. Remove the link`)
  return cache
}

export async function fetchSources(args: ParsedArgs, options: RunOptions & Input): Promise<Fetched> {
  const cache = writableCache(args)
  const network = networkOf(args)
  const progress = startProgress()
  // This executor computes nothing, so the checker only reads its input. An environment may be defined in a remote source.
  const loading = { ...options, executor: { results: () => [] }, allowsEmpty: true, environmentName: undefined }
  const all = await fetchAll({
    ...{ cache, network, files: options.localFiles },
    load: (files) => checkSources(files, loading),
    onProgress: (text) => progress.update(() => safeLine(text)),
  }).finally(progress.end)
  const outcomes = all.filter((outcome) => !isCatalogMiss(options.config, outcome))
  for (const outcome of outcomes) {
    if (outcome.state === 'stale') console.error(outcomeLine(outcome))
    if ('warning' in outcome) console.error(safeLine(`warning: ${sourceText(outcome.source)}: ${outcome.warning}`))
  }
  return { outcomes, failures: failuresOf(all) }
}

/** It names no image, because a name may hold a secret value, which only the report masks. */
export function imageSummaryOf(facts: ImageFacts): string {
  const answers = Object.values(facts)
  const count = (wanted: ImageAnswer['type']): number => answers.filter(({ type }) => type === wanted).length
  const counts = { found: count('found'), 'not found': count('missing'), unavailable: count('unknown') }
  return answers.length > 0 ? `${counted(answers.length, 'image')}: ${countsText(counts)}.` : 'No images to ask about.'
}

/** Implements `--fetch-images`. */
export async function fetchImages(args: ParsedArgs, options: RunOptions & Input): Promise<ImageFacts> {
  const cache = writableCache(args)
  const network = networkOf(args)
  const images = imagesToFetch(options.files, options)
  const progress = startProgress()
  const onProgress = (count: number): void => progress.update(() => `asked about ${count} of ${images.length} images`)
  return askRegistries({ images, cache, network, onProgress }).finally(progress.end)
}
