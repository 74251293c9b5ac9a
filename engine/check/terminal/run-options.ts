/** The options of the checker in the terminal of the course, which has no kubefold.yaml. */
import { DEFAULT_TIMEOUT } from '../deploy/cluster/deploy.ts'
import { DEFAULT_CONFIG } from '../model/config.ts'
import type { RunOptions } from '../options.ts'
import { DEFAULT_PAGE } from '../specs/link.ts'

export interface TerminalRequest {
  readonly paths: readonly string[]
  readonly seed: number
  readonly runs?: number | undefined
}

export const runOptionsOf = ({ paths, seed, runs }: TerminalRequest): RunOptions => ({
  paths,
  // Nothing is written, so the diff may name any file of the learner.
  editablePaths: ['.', ...paths],
  seed,
  runs,
  config: DEFAULT_CONFIG,
  timeout: DEFAULT_TIMEOUT,
  nodeCount: undefined,
  lints: {},
  scenarios: [],
  isStatic: false,
  forbidsAssumptions: false,
  page: DEFAULT_PAGE,
})
