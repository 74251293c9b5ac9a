/**
 * Finds the names that a Helm release may have if nothing states one. kubefold then uses the name of the chart.
 *
 * If the chart `shop` renders the ConfigMap `shop-config`, and a Pod asks for `prod-config`, the release may well be called `prod`.
 */
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import { kindOf, nameOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { isReleaseName } from '../helm/release-name.ts'
import { scalarFieldsIn } from '../prepare/dummy-value-guesses.ts'

/** The most names to try. Each one costs a render and a simulation. */
const MAX_NAMES = 2

/** The names of the objects, and the values of the labels of their Pods. */
const definedNames = (manifests: readonly Manifest[]): readonly string[] =>
  unique([
    ...manifests.flatMap((manifest) => nameOf(manifest) ?? []),
    ...indexManifests(manifests).workloads.flatMap(({ labels }) => Object.values(labels).map(String)),
  ])

/** The words of all values, such as `prod-db` in `postgres://prod-db:5432`. */
const wordsIn = (manifests: readonly Manifest[]): readonly string[] =>
  manifests
    .filter((manifest) => kindOf(manifest) !== 'CustomResourceDefinition')
    .flatMap(({ object }) => scalarFieldsIn(object))
    .flatMap(({ text }) => text.match(/[a-z\d-]+/g) ?? [])

/**
 * Returns the names to try, the most often implied first. If the chart defines `shop-config`, a word `prod-config` that
 * it does not define implies the name `prod`. A misspelling of the guessed name is taken for a mistake and left out.
 */
export function otherReleaseNamesOf(manifests: readonly Manifest[], guessed: string): readonly string[] {
  const defined = new Set(definedNames(manifests))
  const suffixes = [...defined].flatMap((name) => (name.startsWith(`${guessed}-`) ? name.slice(guessed.length) : []))
  const implied = unique(wordsIn(manifests))
    .filter((word) => !defined.has(word))
    .flatMap((word) => suffixes.flatMap((suffix) => (word.endsWith(suffix) ? word.slice(0, -suffix.length) : [])))
  return [...groupBy(implied, (name) => name)]
    .toSorted(([, one], [, other]) => other.length - one.length)
    .map(([name]) => name)
    .filter((name) => isReleaseName(name) && !isMisspelling(name, guessed))
    .slice(0, MAX_NAMES)
}
