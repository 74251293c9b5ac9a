/** The words for the patches of workloads, which all reports of risks share. */
import { counted } from '../../../std/plural.ts'
import type { RiskPatch } from '../../model/risks/risk-report.ts'

export const patchTitle = ({ name }: RiskPatch): string => `Patch for ${name} (tried as a whole):`

export const patchSentence = (patch: RiskPatch): string => `${patchTitle(patch)} ${patch.summary}.`

/** Empty if all patches are shown. */
export const morePatchesText = ({ length }: readonly RiskPatch[], shown: number): string =>
  length > shown ? `The HTML and JSON reports also show the patch for ${counted(length - shown, 'more workload')}.` : ''
