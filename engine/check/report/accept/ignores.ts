/**
 * Matches findings against the `ignore` entries in the Config and the `ignore.kubefold/RULE` annotations, and reports those that match
 * nothing. A deployer's ignores apply to all the manifests that it deploys.
 */

import { didYouMean } from '../../../std/did-you-mean.ts'
import { groupBy } from '../../../std/group-by.ts'
import { isMap, type JsonValue } from '../../../std/json-value.ts'
import { matchesWildcard } from '../../../std/wildcard.ts'
import { unusedIgnoreRule } from '../../findings/config/unused-ignore.ts'
import { createFinding } from '../../findings/rule.ts'
import { ignoreRulesOf, matches } from '../../load/files/exclusions.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Config, IgnoreEntry } from '../../model/applications/config.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { isPartialFile } from '../../model/files/template-files.ts'
import { isDiagnosed } from '../../model/findings/baseline-id.ts'
import { type Finding, type Place, placeText } from '../../model/findings/finding.ts'
import { NOT_TESTED_RULE } from '../../model/findings/risk-rule.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { IGNORE_PREFIX } from '../../rules/ignore-annotations.ts'
import { canonicalRule } from '../../rules/registry.ts'
import { isKnownRule, RULE_NAMES, rulesCovering } from '../../rules/rule-names.ts'
import type { RunScope } from './extent.ts'

export interface Annotation {
  readonly rule: string
  readonly reason: string
  readonly manifest: Manifest
  readonly key: string
}

export function annotationsOf(manifest: Manifest): readonly Annotation[] {
  const annotations = writtenMetadata(manifest.object).annotations
  return Object.entries(isMap(annotations) ? annotations : {}).flatMap(([key, reason]) =>
    key.startsWith(IGNORE_PREFIX) && typeof reason === 'string' && reason.trim()
      ? [{ rule: canonicalRule(key.slice(IGNORE_PREFIX.length)), reason, manifest, key }]
      : [],
  )
}

/** The application's deployer, the deployer of that one, and so on. */
export function deployerFinder(applications: readonly Application[]): (one: Application) => readonly Manifest[] {
  const parents = new Map(applications.flatMap((one) => one.manifests.map((manifest) => [manifest, one] as const)))
  return (application) => {
    const chain = new Set<Manifest>()
    for (let next = application.deployedBy; next && !chain.has(next); next = parents.get(next)?.deployedBy)
      chain.add(next)
    return [...chain]
  }
}

/** The places of all its fields, which may lie in patches, named templates and values files. */
function placesIn(manifest: Manifest, value: JsonValue | undefined, path: readonly string[] = []): readonly Place[] {
  const fields = typeof value === 'object' && value !== null ? Object.entries(value) : []
  return [manifest.placeOf(path), ...fields.flatMap(([key, inner]) => placesIn(manifest, inner, [...path, key]))]
}

/** The manifest in whose text the place is. Of those that include a named template, only one with annotations is looked for. */
function manifestAt(manifests: readonly Manifest[], at: Place): Manifest | undefined {
  if (isPartialFile(at.file))
    return manifests.find(
      (one) => annotationsOf(one).length > 0 && placesIn(one, one.object).map(placeText).includes(placeText(at)),
    )
  return manifests
    .filter(({ place }) => place.file === at.file && place.line <= at.line)
    .sort((one, other) => other.place.line - one.place.line)[0]
}

/** Where the object of a finding is written, if the finding points elsewhere: into a named template, or at a root cause in another object. */
export function placesOfObject(finding: Finding, manifests: readonly Manifest[]): readonly Place[] {
  const { place, object, rootCause } = finding
  const isInOtherObject = isDiagnosed(finding) && rootCause?.object !== object
  if (!isInOtherObject && !isPartialFile(place.file)) return []
  return manifests
    .filter((manifest) => titleOf(manifest) === object)
    .flatMap((manifest) => (isInOtherObject ? placesIn(manifest, manifest.object) : manifest.place))
}

/**
 * Returns a function that finds the annotations which ignore a finding. If a lint warns of the same problem, an annotation for that lint
 * on the object at fault, such as a PodDisruptionBudget, counts too.
 */
export function annotationFinder(
  manifests: readonly Manifest[],
  deployers: readonly Manifest[],
): (finding: Finding) => readonly Annotation[] {
  const inherited = deployers.flatMap(annotationsOf)
  const byTitle = groupBy(manifests.flatMap(annotationsOf), ({ manifest }) => titleOf(manifest))
  return (finding) => {
    if (byTitle.size + inherited.length === 0) return []
    const culprit = finding.predictedBy && manifestAt(manifests, finding.place)
    const onObject = byTitle.get(finding.object ?? '') ?? []
    const rules = rulesCovering(finding)
    return [
      ...[...onObject, ...inherited].filter(({ rule }) => rules.includes(rule)),
      ...(culprit ? annotationsOf(culprit).filter(({ rule }) => finding.predictedBy!.includes(rule)) : []),
    ]
  }
}

export const annotationPlace = ({ manifest, key }: Annotation): Place =>
  manifest.placeOf(['metadata', 'annotations', key])

/** The same for every copy of the annotation, such as those in the overlays of one kustomize base. */
export const annotationKey = (annotation: Annotation): string =>
  `${placeText(annotationPlace(annotation))} ${annotation.rule}`

/**
 * `object` and `path` match the finding's own, or those of a deployer of its application. `path` also matches
 * `otherPlaces`.
 *
 * A finding must match every field of the entry. Unlike with `exclude`, the files under an ignored `path` are still
 * read, so other objects can refer to them.
 */
export function entryFinder(
  files: FileTree,
  { ignore = [], directory }: Config,
): (
  finding: Pick<Finding, 'rule' | 'predictedBy' | 'object' | 'place'>,
  deployers: readonly Manifest[],
  otherPlaces?: () => readonly Place[],
) => readonly IgnoreEntry[] {
  const patterns = new Map(
    ignore.map((entry) => [
      entry,
      entry.path && ignoreRulesOf(files.realPath(directory), entry.path.replace(/^\.\//, '/')),
    ]),
  )
  return (finding, deployers, otherPlaces) =>
    ignore.filter((entry) => {
      const { rule, object } = entry
      const pattern = patterns.get(entry)
      const isFolder = false
      const isInPath = ({ file }: Place): boolean => !pattern || matches([pattern], files.realPath(file), isFolder)
      const subjects = [finding, ...deployers.map((one) => ({ object: titleOf(one), place: one.place }))]
      return (
        (!rule || rulesCovering(finding).some((name) => matchesWildcard(name, canonicalRule(rule)))) &&
        (!object || subjects.some((one) => one.object !== undefined && matchesWildcard(one.object, object))) &&
        (subjects.some(({ place }) => isInPath(place)) || otherPlaces?.().some(isInPath))
      )
    })
}

/** The entries without a rule that match an object. They may be there for its risks, which only `kubefold risks` finds. */
export function entriesForAnyRisk(
  files: FileTree,
  config: Config,
  applications: readonly Application[],
): ReadonlySet<IgnoreEntry> {
  const ignore = config.ignore?.filter(({ rule }) => !rule) ?? []
  if (ignore.length === 0) return new Set()
  const entriesFor = entryFinder(files, { ...config, ignore })
  const manifests = applications.flatMap((one) => one.manifests)
  return new Set(
    manifests.flatMap((one) => entriesFor({ rule: NOT_TESTED_RULE, object: titleOf(one), place: one.place }, [])),
  )
}

export const unknownRule = (field: string, name: string, place: Place): Finding =>
  createFinding(
    unusedIgnoreRule,
    { place },
    { type: 'unknown-rule', field, value: name, suggestion: didYouMean(name, RULE_NAMES) },
  )

/** The finding about an entry that matched nothing, unless this run cannot tell. */
export function unusedEntry(
  entry: IgnoreEntry,
  index: number,
  runScope: RunScope,
  checksWholeRepository: boolean,
): readonly Finding[] {
  const { rule, object, place } = entry
  const field = `ignore[${index}]`
  // An entry without a rule may be meant for a finding of the simulation, so it is unused only if that ran.
  const rules = rule ? RULE_NAMES.filter((name) => matchesWildcard(name, canonicalRule(rule))) : ['not-ready']
  if (rules.length === 0) return [unknownRule(field, rule!, place)]
  if (!checksWholeRepository || !rules.every((name) => runScope.hasExamined(name, object))) return []
  return [createFinding(unusedIgnoreRule, { place }, { type: 'unused-entry', field })]
}

/**
 * The finding about an annotation that matched nothing, unless this run cannot tell. That of a deployer covers other objects too,
 * so it needs a run in which nothing was left out.
 */
export function unusedAnnotation(annotation: Annotation, runScope: RunScope, isDeployer: boolean): readonly Finding[] {
  const { rule, key, manifest } = annotation
  const object = titleOf(manifest)
  if (!isKnownRule(rule) || !runScope.hasExamined(rule, isDeployer ? undefined : object)) return []
  const location = { place: annotationPlace(annotation), object }
  return [createFinding(unusedIgnoreRule, location, { type: 'unused-annotation', key })]
}
