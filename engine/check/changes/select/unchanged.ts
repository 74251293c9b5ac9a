/**
 * Decides whether a change can affect an application: through its objects, its deployment options or its dependencies.
 *
 * A chart that uses `lookup`, `.Release.Revision`, random functions or the time can render the same objects and still upgrade differently.
 * Any change to its files or values therefore counts.
 */

import { lazy, memoizeWithDependency, optimizationsEnabled } from '../../../std/cache.ts'
import { isMap, jsonEquals } from '../../../std/json-value.ts'
import { NO_NODES, startCluster } from '../../deploy/apply/start.ts'
import type { ApplicationOptions } from '../../deploy/cluster/installation.ts'
import { isCreatedNamespace } from '../../load/argocd/sync-steps.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Outline } from '../../model/files/outline.ts'
import { stableMessage } from '../../model/findings/stable-text.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { isSameData } from '../../queries/same-data.ts'
import { dependenciesOf, gitOpsObjectInputsOf, settingsAndSchemasOf } from './dependencies.ts'
import { objectKey } from './pairs.ts'
import { haveSameSourceFiles } from './source-files.ts'
import { missingObjectCausesOf } from './unrendered.ts'

/** An application in one revision. */
export interface ApplicationVersion {
  readonly application: Application
  readonly options: ApplicationOptions
  readonly files: FileTree
}

const sortedObjects = (manifests: readonly Manifest[]): readonly unknown[] =>
  manifests
    .map((one) => ({ key: objectKey(one), object: one.object }))
    .sort((one, other) => (one.key < other.key ? -1 : Number(one.key > other.key)))

/** These fields of a GitOps object say what is rendered and when, and not how it is applied. */
const RENDERING_FIELDS =
  /^(interval|retryInterval|dependsOn|path|sourceRef|sources?|chart|chartRef|values|valuesFrom|patches|images|components|postBuild|info)$/

function deliveryOptionsOf({ delivery, deployedBy, manifests }: Application): readonly unknown[] {
  const { spec } = deployedBy?.object ?? {}
  const { name, namespace, storageNamespace, chartName } = delivery?.release ?? {}
  return [
    [delivery?.tool, name, namespace, storageNamespace, chartName],
    // Helm deletes a CRD that moves from templates/ to crds/.
    delivery?.release?.contentsOf(manifests).crds.map(objectKey).sort(),
    Object.fromEntries(Object.entries(isMap(spec) ? spec : {}).filter(([field]) => !RENDERING_FIELDS.test(field))),
  ]
}

const SEED = 1

const emptyCluster = lazy(() => startCluster(NO_NODES, SEED).world)

/** An upgrade has hooks and branches that an installation lacks. What a branch behind `lookup` renders is not known without a cluster. */
function haveSameUpgrade({ delivery: old }: Application, { delivery: next }: Application): boolean {
  if (old === next) return true
  if (!old?.render || !next?.render) return !old?.render && !next?.render
  // `renderInputs.values` holds the files of the chart as well as its values. `readsCluster` means that a template calls `lookup`.
  const oldInputs = old.renderInputs
  const newInputs = next.renderInputs
  if (jsonEquals(oldInputs?.values, newInputs?.values)) return true
  if (oldInputs?.readsCluster || newInputs?.readsCluster) return false
  // An upgrade that runs has the next revision number, another time and new random values, so equal templates may give other objects.
  const runsUpgrade = !jsonEquals(oldInputs?.upgradeTriggers, newInputs?.upgradeTriggers)
  if (runsUpgrade && next.release?.inputs.has('revision')) return false
  const before = old.render('upgrade', emptyCluster())
  // Another attempt draws other random values.
  const attempt = runsUpgrade ? 1 : 0
  const after = next.render('upgrade', emptyCluster(), attempt)
  return (
    jsonEquals(sortedObjects(before.manifests), sortedObjects(after.manifests)) &&
    jsonEquals(before.findings.map(stableMessage), after.findings.map(stableMessage))
  )
}

/** A deferred source may fail when it is rendered, and would then depend on every file in its folders. */
const mayBeDeferred = ({ outline, manifests }: Application): boolean =>
  outline !== undefined && manifests.every(isCreatedNamespace)

/** What was not rendered is unchanged only if everything that it would be rendered from is. */
function haveSameOmissions(before: ApplicationVersion, after: ApplicationVersion): boolean {
  const old = missingObjectCausesOf(before.application)
  const next = missingObjectCausesOf(after.application)
  if (old.length !== next.length) return false
  if (next.length === 0) return !mayBeDeferred(after.application) || haveSameSourceFiles(before, after)
  return (
    jsonEquals(
      gitOpsObjectInputsOf(before.application, before.options),
      gitOpsObjectInputsOf(after.application, after.options),
    ) &&
    jsonEquals(before.application.chartValues, after.application.chartValues) &&
    haveSameSourceFiles(before, after)
  )
}

const haveSameObjects = ({ manifests: old }: Application, { manifests: next }: Application): boolean =>
  old === next || jsonEquals(sortedObjects(old), sortedObjects(next))

const areEqualInOrder = memoizeWithDependency(
  (old: readonly Manifest[], next: readonly Manifest[]) =>
    old === next ||
    (old.length === next.length && old.every(({ object }, index) => jsonEquals(object, next[index]!.object))),
)

const surroundingsOf = ({ environment, peers, neighbours }: ApplicationOptions): readonly (readonly Manifest[])[] => [
  environment.existing,
  peers?.inventory.allManifests() ?? [],
  neighbours?.allManifests() ?? [],
]

/** In an environment that the change does not reach, no reference needs to be followed. */
function haveSameDependencies(before: ApplicationVersion, after: ApplicationVersion): boolean {
  const next = surroundingsOf(after.options)
  const isOutOfReach =
    optimizationsEnabled() &&
    areEqualInOrder(before.application.manifests, after.application.manifests) &&
    surroundingsOf(before.options).every((old, index) => areEqualInOrder(old, next[index]!))
  const describe = isOutOfReach ? settingsAndSchemasOf : dependenciesOf
  return jsonEquals(describe(before.application, before.options), describe(after.application, after.options))
}

const inputsOf = ({ deferred, otherInputs }: Outline): unknown => [deferred.map(({ inputs }) => inputs), otherInputs]

const haveSameInputs = memoizeWithDependency((old: Outline, next: Outline) => isSameData(inputsOf(old), inputsOf(next)))

/** Also true if both are rendered in full. */
const haveSameOutline = ({ outline: old }: Application, { outline: next }: Application): boolean =>
  old === next || (old !== undefined && next !== undefined && haveSameInputs(old, next))

/** Both revisions share one render, or one entry of the index. */
const isSameRender = (old: Application, next: Application): boolean =>
  old.manifests === next.manifests &&
  old.delivery === next.delivery &&
  jsonEquals(old.deployedBy?.object, next.deployedBy?.object)

const haveSameRenders = (old: Application, next: Application): boolean =>
  isSameRender(old, next) || (haveSameObjects(old, next) && jsonEquals(deliveryOptionsOf(old), deliveryOptionsOf(next)))

/**
 * A dump does not show all that was deployed, so it cannot prove that nothing changes. Only a base from a dump has
 * `copiedFromNewRevision`.
 */
export const isUnaffected = (before: ApplicationVersion, after: ApplicationVersion): boolean =>
  before.application.copiedFromNewRevision === undefined &&
  haveSameOutline(before.application, after.application) &&
  haveSameRenders(before.application, after.application) &&
  haveSameOmissions(before, after) &&
  haveSameDependencies(before, after) &&
  haveSameUpgrade(before.application, after.application)
