/** Lists what applications expect from their cluster, for `cluster.assume`. */

import { uniqueSorted } from '../../std/lists.ts'
import { missingObjectRule } from '../findings/cluster/missing-object.ts'
import { noEndpointsRule } from '../findings/cluster/no-endpoints.ts'
import { causeUnder } from '../findings/rule.ts'
import { type Finding, type Place, placeText } from '../model/findings/finding.ts'
import type { Assumption } from '../model/objects/assumption.ts'
import type { ApplicationResult } from '../model/results/report.ts'
import { assumedEntry } from './assume-schema.ts'

/** The object that a finding says is missing, and what the files suggest was meant instead. */
function missingTargetOf(finding: Finding): { readonly title: string; readonly intended: unknown } | undefined {
  const cause = causeUnder(missingObjectRule, finding) ?? causeUnder(noEndpointsRule, finding)
  if (!cause || !('isAssumedToExist' in cause)) return undefined
  return {
    title: 'endpoints' in cause ? cause.endpoints : cause.target,
    intended: 'intended' in cause && cause.intended,
  }
}

/** A name with an asterisk would match other objects too. */
const isExactName = (title: string): boolean => !title.includes('*') && assumedEntry.safeParse(title).success

const inAnyNamespace = (title: string): string => title.replace(/ [^/]+\//, ' */')

/** The places of the addresses that are reported, but not as errors. */
const addressWarningsIn = (results: readonly ApplicationResult[]): ReadonlySet<string> =>
  new Set(
    results
      .flatMap(({ findings }) => findings)
      .filter(({ rule, severity }) => rule === 'unknown-service-address' && severity !== 'error')
      .map(({ place }) => placeText(place)),
  )

/**
 * Leaves out the target of a reference that is an error in any cluster, or that the files show to be a likely mistake.
 * @param assuming The results without a Config.
 * @param selfContained The results with `--self-contained`.
 */
export function expectedObjectsIn(
  assuming: readonly ApplicationResult[],
  selfContained: readonly ApplicationResult[],
): readonly string[] {
  const defined = new Set(assuming.flatMap(({ objects }) => objects.map(({ object }) => object)))
  const mistakes = new Set(
    assuming
      .flatMap(({ findings }) => findings)
      .filter((finding) => finding.severity === 'error' || missingTargetOf(finding)?.intended)
      .map(({ place }) => placeText(place)),
  )
  const isSound = ({ place }: { readonly place: Place }): boolean => !mistakes.has(placeText(place))
  const spareAddresses = addressWarningsIn(selfContained)
  const definedAnywhere = new Set([...defined].map(inAnyNamespace))
  const suspectAddresses = addressWarningsIn(assuming)
  const isInWrongNamespace = ({ subject, place }: Assumption): boolean =>
    suspectAddresses.has(placeText(place)) && definedAnywhere.has(inAnyNamespace(subject))
  // The address of a feature that is off stays harmless when the application moves to another namespace.
  const entryOf = ({ subject, place }: Assumption): string =>
    spareAddresses.has(placeText(place)) && !definedAnywhere.has(inAnyNamespace(subject))
      ? inAnyNamespace(subject)
      : subject
  const assumed = assuming
    .flatMap(({ assumptions }) => assumptions)
    .filter((one) => one.type === 'assumed-to-exist' && isSound(one) && !defined.has(one.subject))
    .filter((one) => isExactName(one.subject) && !isInWrongNamespace(one))
    .map(entryOf)
  const reported = selfContained
    .flatMap(({ findings }) => findings)
    .filter(isSound)
    .flatMap((finding) => missingTargetOf(finding)?.title ?? [])
  return uniqueSorted([...assumed, ...reported.filter(isExactName)])
}
