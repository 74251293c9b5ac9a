/** Implements `kubefold check --mutate`, which tests the Checks themselves. */

import { mutationOutcomeOf } from '../../../engine/check/checks/mutants/outcome.ts'
import type { MutationReport } from '../../../engine/check/checks/mutants/result.ts'
import { mutationText } from '../../../engine/check/checks/mutants/text.ts'
import { mutateSources } from '../../../engine/check/mutate.ts'
import type { RunOptions } from '../../../engine/check/options.ts'
import { resolvedOptions } from '../../../engine/check/run.ts'
import { EXIT, type ParsedArgs, UsageError } from '../../arguments/command.ts'
import { NETWORK_FLAGS } from '../../fetch/flags.ts'
import { type PoolOptions, withPool } from '../../parallel/pool.ts'
import { runWorkerThread, workerThreadData } from '../../parallel/worker-thread.ts'
import { jsonText } from '../../process/printable.ts'
import { startProgress } from '../../process/progress.ts'
import type { Input } from '../access.ts'
import { SOURCE_FLAGS } from '../flags.ts'

const SUPPORTED_FLAGS = [
  ...Object.keys({ ...SOURCE_FLAGS, ...NETWORK_FLAGS }),
  ...'mutate fetch cache no-cache controllers self-contained nodes timeout seed'.split(' '),
  ...'runs exhaustive stop-after time jobs json verbose allow-inconclusive'.split(' '),
]

export function requireMutable(args: ParsedArgs): void {
  const other = args.given.find((flag) => !SUPPORTED_FLAGS.includes(flag))
  if (other)
    throw new UsageError(
      `--mutate cannot be combined with --${other}, because it only tests the Checks. Remove one of the two`,
    )
}

function mutateWithProgress(options: RunOptions & Input, poolOptions: PoolOptions): MutationReport {
  const progress = startProgress()
  try {
    return withPool(poolOptions, (executor) => {
      const onProgress = (text: string): void => {
        executor.poll()
        progress.update(() => text)
      }
      return mutateSources(options.files, { ...options, executor, onProgress })
    })
  } finally {
    progress.end()
  }
}

export async function runMutate(
  args: ParsedArgs,
  given: RunOptions & Input,
  poolOptions: PoolOptions,
): Promise<number> {
  // Here `--time` limits the mutants, and does not lift the limit on the runs of a Check.
  const options = {
    ...given,
    ...resolvedOptions(given.files, given),
    runs: args.given.includes('runs') ? given.runs : undefined,
  }
  const threadData = workerThreadData()
  if (threadData) {
    await runWorkerThread(threadData, async (executor) => mutateSources(options.files, { ...options, executor }))
    return EXIT.ok
  }
  const report = mutateWithProgress(options, poolOptions)
  const outcome = mutationOutcomeOf(report)
  const isAccepted = outcome === 'passed' || (outcome === 'inconclusive' && args.isSet('allow-inconclusive'))
  const exit = isAccepted ? EXIT.ok : EXIT[outcome]
  console.log(
    args.isSet('json')
      ? jsonText({ exit, outcome, seed: options.seed, ...report })
      : mutationText(report, args.isSet('verbose')),
  )
  return exit
}
