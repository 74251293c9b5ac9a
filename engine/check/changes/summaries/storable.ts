/** Decides whether a summary may stand in for a unit, and keeps secrets out of it. A unit without a summary is always rendered. */

import { stringifyJson } from '../../../std/int64.ts'
import { releasesOfRevision } from '../../load/input-secrets.ts'
import { mayAffectGitOps } from '../../load/outline/deferrable.ts'
import { scalarsIn } from '../../load/secrets/scalars.ts'
import { affectsMasking } from '../../load/secrets/secrets.ts'
import { givenValuesAt, unreadKeysOf } from '../../load/unused-values/summarised-values.ts'
import type { Application } from '../../model/application.ts'
import type { FileTree } from '../../model/file-tree.ts'
import { type FieldPath, kindOf } from '../../model/identity.ts'
import type { Manifest } from '../../model/manifest.ts'
import type { Secrets } from '../../model/secrets.ts'
import type { UnitSummary } from '../../model/summary.ts'
import { mayRestOnGuess } from '../../plain-check/stored-result.ts'
import { maskResultAndTell } from '../../report/mask/mask-results.ts'
import { mayUseAnyObject } from '../select/whole-input.ts'
import type { RenderedUnit } from './rendered-units.ts'
import { summaryOf } from './summarise.ts'

export interface SummaryContext {
  readonly files: FileTree
  readonly secrets: Secrets
  /** The keys that are unread in some unit of either revision. */
  readonly unreadPaths: readonly FieldPath[]
}

/** Discovery follows the Flux and Argo CD objects of a source, and skips a source that gives nothing. */
function isNeededByDiscovery({ manifests, sourceFindings }: RenderedUnit): boolean {
  if (!sourceFindings) return false
  const isEmpty = manifests.length + sourceFindings.length === 0
  return isEmpty || manifests.some(({ object }) => mayAffectGitOps(stringifyJson(object)))
}

/** The base then confirms that guess for no application. See `withoutGuessesProvenByBase`. */
const castsDoubtOnGuess = ({ guesses = [], findings }: Application): boolean =>
  guesses.some(({ isConfirmedByBase, mayCause }) => isConfirmedByBase && findings.some(mayCause))

const definesPlugin = (manifest: Manifest): boolean =>
  kindOf(manifest) === 'ConfigMap' && stringifyJson(manifest.object).includes('ConfigManagementPlugin')

const affectsOthers = (files: FileTree, { manifests, applications }: RenderedUnit): boolean =>
  affectsMasking({ manifests, releases: () => releasesOfRevision({ files, applications }) }) ||
  manifests.some(definesPlugin)

const hasSecret = (texts: readonly string[], { mask }: Secrets): boolean => texts.some((text) => mask(text) !== text)

/** A value can be guessed from its digest, so that of a secret is not stored. */
function hasSecretAt(path: FieldPath, applications: readonly Application[], secrets: Secrets): boolean {
  const given = applications.flatMap(({ release }) => release?.valuesReport?.givenAt(path) ?? [])
  const texts = given.flatMap(({ value }) => scalarsIn(value)).map(({ text }) => text)
  return hasSecret([...path.map(String), ...texts], secrets)
}

/** The texts that a summary takes from objects. A variable of Flux or a value of a chart can put a secret into any of them. */
function textsOfObjects(summary: UnitSummary): readonly string[] {
  const { manifests, objectNames, images, references, valuesSources } = summary
  const scalars = manifests.flatMap((one) => (typeof one === 'number' ? [] : scalarsIn(one.object)))
  return [...scalars.map(({ text }) => text), ...objectNames, ...images, ...references, ...valuesSources]
}

/** Drops the values in the causes of findings. Undefined if a text has a secret. */
function masked(summary: UnitSummary, secrets: Secrets): UnitSummary | undefined {
  const { result: applications, hasHiddenText } = maskResultAndTell(summary.applications, secrets)
  return hasHiddenText || hasSecret(textsOfObjects(summary), secrets) ? undefined : { ...summary, applications }
}

export function storableSummaryOf(unit: RenderedUnit, context: SummaryContext): UnitSummary | undefined {
  const { files, secrets, unreadPaths } = context
  const { deployment } = unit
  const deployed = deployment?.applications ?? []
  if (isNeededByDiscovery(unit) || deployed.some(castsDoubtOnGuess)) return undefined
  // Any change may affect an application that takes objects from the whole input.
  if (deployed.some(mayUseAnyObject)) return undefined
  const results = deployment && deployed.map(deployment.resultOf)
  if (results?.some(({ findings }) => findings.some(mayRestOnGuess))) return undefined
  const isPublic = (path: FieldPath): boolean => !hasSecretAt(path, deployed, secrets)
  const unreadKeys = unreadKeysOf(files, deployed)
  if (!unreadKeys.every(({ path }) => isPublic(path))) return undefined
  const summary = summaryOf(unit, results, {
    affectsOthers: deployment !== undefined && affectsOthers(files, unit),
    unreadKeys,
    givenValues: givenValuesAt(files, deployed, deployment ? unreadPaths.filter(isPublic) : []),
  })
  return masked(summary, secrets)
}
