/** Lists the targets of links that the input lacks as assumptions, so that no pass relies on one silently. The setup lists what Pods need. */

import { groupBy } from '../../../std/group-by.ts'
import { ASSUMED_TO_EXIST } from '../../deploy/setup/missing-objects.ts'
import { targetTitle } from '../../load/references/edge.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { assumedServices } from './addresses.ts'
import { indexLintInput } from './input/indexed-input.ts'
import type { LintInput } from './input/lint-input.ts'
import { unresolvedReferences } from './references/missing-targets.ts'

/** @param findings Those of the lints. A target that an error reports as missing is not assumed to exist. */
export function assumedTargets(input: LintInput, findings: readonly Finding[]): readonly Assumption[] {
  const lintInput = indexLintInput(input)
  const failed = new Set(findings.filter(({ severity }) => severity === 'error').map(({ place }) => placeText(place)))
  const named = unresolvedReferences(lintInput).map(({ from, path, target }) => ({
    subject: targetTitle(target),
    place: from.placeOf(path.map(String)),
  }))
  return [...groupBy([...named, ...assumedServices(lintInput)], ({ subject }) => subject).values()]
    .filter((same) => !same.some(({ place }) => failed.has(placeText(place))))
    .map(([first]) => ({ topic: 'objects', ...ASSUMED_TO_EXIST, ...first! }))
}
