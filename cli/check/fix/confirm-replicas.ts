/** Asks the user in a terminal whether `--fix` may write a second replica. */
import { createInterface } from 'node:readline'
import { printable } from '../../process/printable.ts'

export interface Streams {
  readonly stdin: NodeJS.ReadableStream & { readonly isTTY?: boolean }
  readonly stdout: { readonly isTTY?: boolean }
  readonly stderr: NodeJS.WritableStream & { readonly isTTY?: boolean }
  readonly env: NodeJS.ProcessEnv
}

/** A script that captures the output has no terminal there. Some CI systems allocate a terminal, at which no user sits. */
const isAttended = ({ stdin, stdout, stderr, env }: Streams): boolean =>
  [stdin, stdout, stderr].every(({ isTTY }) => isTTY === true) && !env.CI

const introductionOf = (workloads: readonly string[]): string =>
  [
    'The fix gives a second replica to:',
    ...workloads.map((workload) => `  ${printable(workload)}`),
    'That is unsafe for a program with sessions in memory, files or a database inside its container, or scheduled jobs.',
    'Manifests cannot show this. If you answer no, kubefold searches again as with --skip-remedy replicas.',
    '',
  ].join('\n')

/**
 * Without a user, the answer is `yes`. Ctrl-C and the end of the input give `cancelled`. There is no user if the input
 * or the output is redirected, or if the variable `CI` is set. The report then asks its reader to confirm that two
 * copies can run. To undo such a replica, revert the files and run `--fix` again with `--skip-remedy replicas`.
 */
export function confirmSecondReplicas(
  workloads: readonly string[],
  streams: Streams = process,
): Promise<'yes' | 'no' | 'cancelled'> {
  if (workloads.length === 0 || !isAttended(streams)) return Promise.resolve('yes')
  streams.stderr.write(introductionOf(workloads))
  const reader = createInterface({ input: streams.stdin, output: streams.stderr })
  return new Promise((resolve) => {
    reader.once('close', () => resolve('cancelled'))
    reader.question('Can two copies run at once? [y/N] ', (answer) => {
      resolve(/^y(?:es)?$/i.test(answer.trim()) ? 'yes' : 'no')
      reader.close()
    })
  })
}
