/**
 * Merges the findings that a long release name causes. The API server rejects an overlong name in every field that holds it, but that is
 * only one bug.
 */
import { groupBy } from '../../../std/group-by.ts'
import { rejectedStringWith } from '../../deploy/apply/parse-api-error.ts'
import { apiErrorOf } from '../../findings/manifests/api-errors.ts'
import { LONG_NAME_FIX } from '../../findings/values/search-text.ts'
import type { Finding } from '../../model/findings/finding.ts'

/** The rejected name that is built from the release name, or an empty string. */
function rejectedName(finding: Finding, releaseName: string): string {
  const error = finding.rule === 'invalid-manifest' ? apiErrorOf(finding) : undefined
  return (error && rejectedStringWith(error, releaseName)) ?? ''
}

const isAboutObjectName = (finding: Finding): boolean => apiErrorOf(finding)?.field.startsWith('metadata.name') === true

const isAboutLength = (finding: Finding): boolean => apiErrorOf(finding)?.isTooLong === true

/** @param releaseName The name that the candidate gives the release, if it changes it. */
export function oncePerLongName(findings: readonly Finding[], releaseName: string | undefined): readonly Finding[] {
  if (releaseName === undefined) return findings
  // An object whose name collides is left out, which breaks the selectors and references to it.
  const hasCollision = findings.some(({ rule }) => rule === 'duplicate-object')
  const rootCauses = hasCollision
    ? findings.filter(({ rule }) => rule === 'duplicate-object' || rule === 'invalid-manifest')
    : findings
  const byName = groupBy(rootCauses, (finding) => rejectedName(finding, releaseName))
  return [...byName].flatMap(([name, group]) => {
    const tooLong = group.find(isAboutLength)
    if (name === '' || !tooLong) return group
    // The object that has the name is a better place than those that refer to it.
    const reported = group.find(isAboutObjectName) ?? tooLong
    return { ...reported, fix: LONG_NAME_FIX }
  })
}
