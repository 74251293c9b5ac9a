/** The details and the fix that `--search-values` adds to the findings of other rules. */
import { distinctBy } from '../../../std/lists.ts'
import type { Finding } from '../../model/findings/finding.ts'

export const LONG_NAME_FIX =
  'Shorten the name in the template, such as with trunc, or refuse long release names with fail.'

/** In a command, stands for the values of a HelmRelease or an Application, which are in no file that Helm could read. */
export const DEPLOYER_VALUES = 'VALUES.yaml'

/** In a command, stands for a fetched chart. */
export const REMOTE_CHART = 'CHART'

/**
 * The line above the commands that reproduce a finding.
 *
 * @param deployer The title of the HelmRelease or Application that installs the chart, if there is one.
 */
export function reproductionIntroduction(deployer: string | undefined, isRemoteChart: boolean): string {
  if (!deployer) return 'It occurs with other values. To reproduce it:'
  const pull = isRemoteChart ? `, and pull its chart to ${REMOTE_CHART}` : ''
  return `It occurs with other values. To reproduce it, save the values of ${deployer} as ${DEPLOYER_VALUES}${pull}:`
}

const lineText = ({ place }: Finding): string => `${place.file}:${place.line}`

/** Lists the other objects whose findings are merged into `reported`, each once. Undefined if there are none. */
export function sameCauseDetail(reported: Finding, merged: readonly Finding[]): string | undefined {
  const others = distinctBy([reported, ...merged], (finding) => finding.object ?? lineText(finding)).slice(1)
  const affected = others.map((finding) => `${finding.object ?? 'a template'} (${lineText(finding)})`)
  return affected.length > 0 ? `The same cause affects ${affected.join(', ')}.` : undefined
}
