/**
 * Lists the objects that the manifests use but do not define, which `kubefold init` writes under `cluster.assume`.
 *
 * The Config of `init` declares the files self-contained, so any missing object that it does not list becomes an error. If a Pod reads
 * the Secret `db-password`, and no file defines it, the list therefore gets `Secret shop/db-password`. But if the files define
 * `db-pasword`, the reference is probably a mistake. It stays off the list, so that the check goes on reporting it.
 *
 * The objects are found by checking the files twice. Without a Config, the checker assumes that some missing objects exist, and lists
 * those assumptions. With `--self-contained`, it reports missing objects as findings.
 */

import { uniqueSorted } from '../../std/lists.ts'
import { missingObjectRule } from '../findings/cluster/missing-object.ts'
import { noEndpointsRule } from '../findings/cluster/no-endpoints.ts'
import { causeUnder } from '../findings/rule.ts'
import { type Finding, type Place, placeText } from '../model/findings/finding.ts'
import type { Assumption } from '../model/objects/assumption.ts'
import type { ApplicationResult } from '../model/results/report.ts'
import { assumedEntry } from './assume-schema.ts'

interface MissingTarget {
  /** `Secret shop/db-password` */
  readonly title: string
  /** The files have an object that was probably meant instead. */
  readonly hasNearMiss: boolean
}

/** The object that a finding says is missing. Undefined for any other finding. */
function missingTargetOf(finding: Finding): MissingTarget | undefined {
  const cause = causeUnder(missingObjectRule, finding) ?? causeUnder(noEndpointsRule, finding)
  if (!cause || !('isAssumedToExist' in cause)) return undefined
  return {
    title: 'endpoints' in cause ? cause.endpoints : cause.target,
    hasNearMiss: 'intended' in cause && Boolean(cause.intended),
  }
}

/** A name with an asterisk would match other objects too. */
const isExactName = (title: string): boolean => !title.includes('*') && assumedEntry.safeParse(title).success

/** `Service shop/db` with an asterisk in place of `shop`, which matches that Service in every namespace. */
const inAnyNamespace = (title: string): string => title.replace(/ [^/]+\//, ' */')

/** The places of the addresses, such as `db:5432` in a variable, that name an unknown Service and get only a warning or a note for it. */
const addressWarningsIn = (results: readonly ApplicationResult[]): ReadonlySet<string> =>
  new Set(
    results
      .flatMap(({ findings }) => findings)
      .filter(({ rule, severity }) => rule === 'unknown-service-address' && severity !== 'error')
      .map(({ place }) => placeText(place)),
  )

const findingsIn = (results: readonly ApplicationResult[]): readonly Finding[] =>
  results.flatMap(({ findings }) => findings)

/** The places of the references that are an error in any cluster, or that the files show to be a likely mistake. */
const placesOfMistakes = (withoutConfig: readonly ApplicationResult[]): ReadonlySet<string> =>
  new Set(
    findingsIn(withoutConfig)
      .filter((finding) => finding.severity === 'error' || missingTargetOf(finding)?.hasNearMiss)
      .map(({ place }) => placeText(place)),
  )

/** The entries for the objects that the check without a Config has assumed to exist. */
function entriesOfAssumptions(
  assumptions: readonly Assumption[],
  withoutConfig: readonly ApplicationResult[],
  selfContained: readonly ApplicationResult[],
): readonly string[] {
  const defined = new Set(withoutConfig.flatMap(({ objects }) => objects.map(({ object }) => object)))
  const definedInAnyNamespace = new Set([...defined].map(inAnyNamespace))
  const suspectAddresses = addressWarningsIn(withoutConfig)
  // Even in self-contained files these are no errors, because the application may never use them.
  const optionalAddresses = addressWarningsIn(selfContained)
  return assumptions.flatMap(({ type, subject, place }) => {
    if (type !== 'assumed-to-exist' || defined.has(subject) || !isExactName(subject)) return []
    // If the files have that Service in another namespace, an address with a warning probably names the wrong namespace.
    if (definedInAnyNamespace.has(inAnyNamespace(subject))) return suspectAddresses.has(placeText(place)) ? [] : subject
    // The address of a feature that is off stays harmless when the application moves to another namespace.
    return optionalAddresses.has(placeText(place)) ? inAnyNamespace(subject) : subject
  })
}

/**
 * @param withoutConfig The results of a check without a Config.
 * @param selfContained The results of the same check with `--self-contained`.
 */
export function expectedObjectsIn(
  withoutConfig: readonly ApplicationResult[],
  selfContained: readonly ApplicationResult[],
): readonly string[] {
  const mistakes = placesOfMistakes(withoutConfig)
  const isNoMistake = ({ place }: { readonly place: Place }): boolean => !mistakes.has(placeText(place))
  const assumptions = withoutConfig.flatMap((result) => result.assumptions).filter(isNoMistake)
  const reported = findingsIn(selfContained)
    .filter(isNoMistake)
    .flatMap((finding) => missingTargetOf(finding)?.title ?? [])
  return uniqueSorted([
    ...entriesOfAssumptions(assumptions, withoutConfig, selfContained),
    ...reported.filter(isExactName),
  ])
}
