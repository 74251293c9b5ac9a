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
   * The application to examine, if the input has several. An application is a chart, a kustomize overlay or a set of manifests that need no
   * rendering. By default, kubefold takes the one with the most workloads, and on a tie the one that is named like `prod`. It takes an
   * application only as a last resort if that is an example, has errors, is not deployed, or is named like `dev` or `staging`.
   * @example application: 'shop'
   */
  readonly application?: string | undefined
  /**
   * Tries a fix for every risk that is found. By default, fixes are tried only for the seven worst risks.
   * @example all: true
   */
  readonly all?: boolean | undefined
  /**
   * Sets the report's `exitCode` to 1 if a risk does this harm or a worse one. A risk does not count if it depends on something that
   * kubefold does not know, such as how long your program needs to start. From the worst to the mildest, the harms are `'data-loss'`
   * (storage is gone), `'stuck'` (something does not recover or finish), `'outage'` (requests fail for a time) and `'minor'` (anything
   * else). You can also give a duration such as `'30s'`, which is like `'outage'`, but ignores outages that are shorter.
   * @example failOn: 'stuck'
   */
  readonly failOn?: string | undefined
}

/** What `findRisks` returns, and what `kubefold risks --json` prints. See docs/risks.md. */
export type RisksReport = ReturnType<typeof risksJson>
