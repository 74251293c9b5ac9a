/** `kubefold snapshot`: writes what `kubefold check --context` would read from a cluster to a file. */

import { snapshotText } from '../../engine/check/load/snapshot/file.ts'
import { subjectOf } from '../../engine/check/load/snapshot/gaps.ts'
import { EXIT, type ParsedArgs, parseFlags, type Subcommand, UsageError } from '../arguments/command.ts'
import { CHECK_FLAGS, SOURCE_FLAGS } from '../check/flags.ts'
import { optionsOf, withFetched } from '../check/run-options.ts'
import { CONNECTION_FLAG_NAMES, CONNECTION_FLAGS, clusterChoiceOf } from '../cluster/flags.ts'
import { readContext, snapshotSummary } from '../cluster/read-context.ts'
import { writeOutput } from '../disk/write-output.ts'
import { CACHE_FLAG, NETWORK_FLAGS } from '../fetch/flags.ts'
import { BUG, INPUT_TASKS } from '../help/shared.ts'
import { flagWords } from '../parallel/flags.ts'
import { printable } from '../process/printable.ts'
import { check } from './check.ts'

async function run(args: ParsedArgs): Promise<number> {
  if (args.text('context') === undefined)
    throw new UsageError('name the cluster to read, for example: kubefold snapshot . --context prod -o cluster.json')
  const checkArgs = parseFlags(check, [...flagWords(snapshotCommand, args, ['output']), '--', ...args.positionals])
  const options = await withFetched(checkArgs, await optionsOf(checkArgs))
  const snapshot = await readContext(clusterChoiceOf(args), options.files, options)
  const text = snapshotText(snapshot, new Date().toISOString())
  const file = args.text('output')
  if (file === undefined) process.stdout.write(text)
  else writeOutput(file, text)
  console.error(snapshotSummary(snapshot))
  for (const item of snapshot.unread) console.error(printable(`  ${item.failure}: ${subjectOf(item)}`))
  if (file !== undefined) console.error(printable(`Wrote ${file}.`))
  return snapshot.unread.length > 0 ? EXIT.inconclusive : EXIT.ok
}

export const snapshotCommand: Subcommand = {
  name: 'snapshot',
  usage: '[PATH…] --context NAME [flags]',
  summary:
    'Saves the facts of a real cluster that the manifests in PATH depend on, so that `kubefold check --snapshot` needs no access to the cluster.',
  details: [
    'The command reads the cluster with your kubectl, as `kubefold check --context` does, and changes nothing. Without a PATH, it uses the sources that kubefold.yaml lists, or else the current folder.',
    'The file has no value of a Secret. It does have the ConfigMaps and other objects that the manifests name, every Namespace, and the Services and PersistentVolumeClaims in the namespaces of the manifests. All of them keep their annotations, so read the file before you publish it.',
  ],
  examples: [
    [
      'Save what the manifests in deploy/ need to know about production.',
      'kubefold snapshot deploy/ --context prod -o cluster.json',
    ],
    ['Check against that file, for example in CI.', 'kubefold check deploy/ --snapshot cluster.json'],
  ],
  commonFlags: ['context', 'output', 'environment', 'values', 'fetch'],
  tasks: {
    'choose the cluster and the file': ['context', 'output', 'environment'],
    'connect to the cluster': CONNECTION_FLAG_NAMES,
    ...INPUT_TASKS,
  },
  exitCodes: {
    0: 'Everything was read.',
    2: 'The command line or kubefold.yaml is invalid, the cluster cannot be reached, or the file cannot be written.',
    3: BUG,
    4: 'The file was written, but it is incomplete, because a request failed or was denied.',
  },
  pages: ['cluster.md'],
  flags: {
    context: {
      value: 'NAME',
      example: 'prod',
      help: 'Read the cluster of this kubeconfig context. This flag is required. In a Pod without a kubeconfig, the name `in-cluster` selects the cluster of that Pod.',
    },
    ...CONNECTION_FLAGS,
    output: {
      value: 'FILE',
      short: 'o',
      completion: 'file',
      example: 'cluster.json',
      help: 'Write to this file instead of standard output.',
    },
    environment: {
      value: 'NAME',
      example: 'prod',
      help: 'Read only what one environment needs. An environment is what Flux or Argo CD deploys to one of your clusters.',
    },
    ...SOURCE_FLAGS,
    fetch: CHECK_FLAGS.fetch!,
    cache: CACHE_FLAG,
    ...NETWORK_FLAGS,
  },
  maxPositionals: Number.POSITIVE_INFINITY,
  completion: 'file',
  run,
}
