/** The top level of `kubefold check --each`. It runs every Check once for each file, with that file's manifests in place of its own. */

import { type EachOptions, type FileCheckResult, runChecksWith, tableText } from './checks/each.ts'
import { manifestFiles } from './checks/each-files.ts'
import { type EachTable, withMaskedTable } from './checks/each-masking.ts'
import { stepFiles } from './checks/inputs/input-source.ts'
import type { TextFile } from './checks/inputs/inputs.ts'
import { withKubernetesVersion } from './deploy/versions/with-target.ts'
import { loadEnvironment } from './load/revision.ts'
import { withSelfContained } from './model/applications/config.ts'
import type { FileTree } from './model/files/file-tree.ts'
import type { RunOptions } from './options.ts'
import { EXIT_CODES } from './report/results/exit-code.ts'

export interface EachRequest
  extends Pick<
    RunOptions,
    'paths' | 'config' | 'isSelfContained' | 'kubernetesVersion' | 'nodeCount' | 'controllers' | 'seed' | 'runs'
  > {
  /** The files and folders whose manifests take the place of the Checks' own. */
  readonly each: readonly string[]
  /** Takes the place of `runCheck` for the manifests of a file, for a caller that shows the search. */
  readonly runnerFor?: ((manifests: TextFile) => EachOptions['run']) | undefined
}

function tableOf(files: FileTree, request: EachRequest): EachTable {
  const { paths, controllers, seed, runs } = request
  const checks = manifestFiles(files, paths)
  const config = withKubernetesVersion(
    withSelfContained(request.config, request.isSelfContained),
    request.kubernetesVersion,
  )
  const { environment } = loadEnvironment(files, config, request.nodeCount)
  const options = { seed, environment: { ...environment, controllers }, ...(runs !== undefined && { runs }) }
  const resultsWith = (manifests: TextFile): readonly FileCheckResult[] =>
    checks.flatMap((file) =>
      runChecksWith(file, manifests, {
        ...options,
        run: request.runnerFor?.(manifests),
        find: stepFiles(files, file.path),
      }),
    )
  const rows = manifestFiles(files, request.each).map((file) => [file.path, resultsWith(file)] as const)
  const verdicts = rows.flatMap(([, results]) => results.map(({ is: verdict }) => verdict))
  if (verdicts.length === 0) files.reject(`--each: there is no Check in ${paths.join(', ')}`)
  const text = tableText(rows)
  if (verdicts.includes('broken')) return { text, exit: EXIT_CODES.failed }
  return { text, exit: verdicts.includes('unknown') ? EXIT_CODES.inconclusive : EXIT_CODES.passed }
}

/**
 * Returns the table of verdicts, with secrets masked, and the exit code. A broken Check makes that a failure, and
 * otherwise an undecided one makes it inconclusive.
 */
export const checkEach = (files: FileTree, request: EachRequest): EachTable =>
  withMaskedTable(files, (watched) => tableOf(watched, request))
