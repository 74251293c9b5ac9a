/** The public types of `findRisks`. */

import type { risksJson } from '../check/report/risks/json.ts'
import type { CheckOptions } from './check-types.ts'

type SharedOption =
  | 'config'
  | 'seed'
  | 'namespace'
  | 'kubernetesVersion'
  | 'values'
  | 'set'
  | 'setString'
  | 'setJson'
  | 'release'
  | 'apiVersions'
  | 'exclude'
  | 'allowPaths'
  | 'cache'

/**
 * The options of `findRisks`. It also takes these options of `check`: `config`, `seed`, `namespace`, `kubernetesVersion`,
 * `values`, `set`, `setString`, `setJson`, `release`, `apiVersions`, `exclude`, `allowPaths` and `cache`.
 */
export interface FindRisksOptions extends Pick<CheckOptions, SharedOption> {
  /**
   * The application to examine, if the input has several. By default, the largest is examined.
   * @example application: 'shop'
   */
  readonly application?: string | undefined
  /**
   * Tries a fix for every risk, instead of the worst seven.
   * @example all: true
   */
  readonly all?: boolean | undefined
  /**
   * Sets the report's `exitCode` to 1 if a risk does this harm or a worse one. A risk does not count if it depends on something that
   * kubefold does not know, such as how long your program needs to start. The harms are `'data-loss'`, `'stuck'`, `'outage'` and `'minor'`.
   * You can also give the length of an outage, such as `'30s'`.
   * @example failOn: 'stuck'
   */
  readonly failOn?: string | undefined
}

/** What `findRisks` returns, and what `kubefold risks --json` prints. See docs/risks.md. */
export type RisksReport = ReturnType<typeof risksJson>
