/** `kubefold fetch`: downloads the remote sources of a repository into the cache. */

import { EXIT, type ParsedArgs, parseFlags, type Subcommand } from '../arguments/command.ts'
import { filesAfterFetch } from '../check/access.ts'
import { CHECK_FLAGS, SOURCE_FLAGS } from '../check/flags.ts'
import { optionsOf } from '../check/run-options.ts'
import { CACHE_FLAG, NETWORK_FLAGS } from '../fetch/flags.ts'
import { BUG, INPUT_TASKS } from '../help/shared.ts'
import { flagWords } from '../parallel/flags.ts'
import { check } from './check.ts'

async function run(args: ParsedArgs): Promise<number> {
  const { fetchImages, fetchSources, imageSummaryOf, outcomeLine, summaryOf } = await import('../check/fetch-input.ts')
  const checkArgs = parseFlags(check, ['--fetch', ...flagWords(fetchCommand, args), '--', ...args.positionals])
  const options = await optionsOf(checkArgs)
  const { outcomes, failures } = await fetchSources(checkArgs, options)
  for (const outcome of outcomes)
    if (outcome.state !== 'stale') console['message' in outcome ? 'error' : 'log'](outcomeLine(outcome))
  console.log(summaryOf(outcomes))
  if (args.isSet('fetch-images')) {
    const files = filesAfterFetch(options, checkArgs, failures)
    console.log(imageSummaryOf(await fetchImages(checkArgs, { ...options, files })))
  }
  return outcomes.every((outcome) => 'version' in outcome) ? EXIT.ok : EXIT.failed
}

export const fetchCommand: Subcommand = {
  name: 'fetch',
  usage: '[PATH…] [flags]',
  summary: 'Downloads the charts, OCI artifacts, git repositories and URLs that the manifests in PATH refer to.',
  details: [
    'The downloads are stored in a cache, so later runs of `kubefold check` need no network. `kubefold check --fetch` does both steps at once. Version ranges, tags and branches are resolved again each time that you fetch. Without a PATH, the command uses the sources that kubefold.yaml lists, or else the current folder.',
    'A pull request can name any address, so kubefold allows only HTTPS and SSH to public addresses, unless --allow-host or --mirror names the host. It uses your logins of Helm, Docker and git, and the variables HTTPS_PROXY and NO_PROXY.',
  ],
  examples: [
    ['Download everything that the repository needs.', 'kubefold fetch .'],
    ['Also download what the main branch needs, to check a change.', 'kubefold fetch . --base origin/main'],
    ['Allow a chart repository on a private network.', 'kubefold fetch . --allow-host charts.corp.example'],
    ['Download from a mirror of ghcr.io.', 'kubefold fetch . --mirror ghcr.io=registry.corp.example/ghcr'],
  ],
  commonFlags: ['base', 'fetch-images', 'values', 'mirror'],
  tasks: { 'choose what is downloaded': ['base', 'fetch-images'], ...INPUT_TASKS },
  exitCodes: {
    0: 'Every source is in the cache.',
    1: 'A source does not exist, or could not be downloaded.',
    2: 'The command line or kubefold.yaml is invalid, or the cache cannot be written.',
    3: BUG,
  },
  pages: ['sources.md'],
  flags: {
    'fetch-images': {
      help: 'Also ask the registries about the images. The answers are stored for `kubefold check --fetch-images --shard`, because a shard does not use the network.',
    },
    cache: CACHE_FLAG,
    ...NETWORK_FLAGS,
    base: {
      ...CHECK_FLAGS.base!,
      help: 'Also download what the files at this git ref need. Use it before `kubefold check --base`.',
    },
    ...SOURCE_FLAGS,
  },
  maxPositionals: Number.POSITIVE_INFINITY,
  completion: 'file',
  run,
}
