/**
 * The two stages in which `--search-values` simulates a candidate, with the code of an ordinary `kubefold check`: its installation, and
 * the upgrade to the next version of the chart.
 *
 * - A signature is a text made of the traits that decide how one object behaves in a stage (see `signatures.ts`).
 * - The subjects are the objects with a signature that has not passed the stage yet, in this candidate or an earlier one.
 * - The part is the subjects and the other objects that the stage needs for them.
 * - A delivery is the tool that installs the release, such as Helm, Flux or Argo CD.
 */
import type { ApplicationOptions } from '../../deploy/cluster/installation.ts'
import { hooksAwaitedBy } from '../../deploy/delivery/awaited-hooks.ts'
import { prepare } from '../../load/prepare/prepare.ts'
import { targetTitle } from '../../load/references/edge.ts'
import { HELM_COMMAND, helmDelivery } from '../../load/steps/helm.ts'
import type { Application } from '../../model/applications/application.ts'
import type { DeliveryTool } from '../../model/applications/delivery.ts'
import type { RenderedCandidate } from '../../model/applications/values-renderer.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { isCrd } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { allReferencesOf } from '../../model/objects/references.ts'
import { validateOrSimulate } from '../../plain-check/first-install.ts'
import { tooManyPodsFinding } from '../../plain-check/too-many-pods.ts'
import { isEnabled, LINTS } from '../../rules/lints/lints.ts'
import { nextVersionFindings } from '../../rules/upgrade/next-version.ts'
import { installSignatures, type Signature, upgradeSignatures } from './signatures.ts'

export interface LifecycleStage {
  readonly signaturesOf: (rendered: RenderedCandidate) => readonly Signature[]
  /** The objects that decide the result for `subjects`. */
  readonly partFor: (subjects: readonly Manifest[], rendered: RenderedCandidate) => readonly Manifest[]
  readonly run: (part: readonly Manifest[], rendered: RenderedCandidate) => readonly Finding[]
}

/** The tool that installs the application, set up for the release that the candidate's values render. */
function candidateDelivery(application: Application, { release }: RenderedCandidate): DeliveryTool | undefined {
  const { delivery, deployedBy } = application
  // The chart refused the candidate's values, so there is no release to set the tool up for.
  if (!release) return delivery
  // The application keeps its own tool, also if Flux or Argo CD deploys it. `forRelease` gives that tool the candidate's release.
  if (delivery || deployedBy) return delivery?.forRelease?.(release) ?? delivery
  // A chart that refuses the user's own values has no delivery yet, so the candidate is installed with the helm command.
  const options = { namespace: release.namespace, variables: undefined, keepsAllHooks: true }
  return helmDelivery({ rendered: release, prepare: (loaded) => prepare(loaded, options), client: HELM_COMMAND })
}

/** These affect Pods that do not refer to them. */
const AMBIENT_KINDS = ['LimitRange', 'Namespace', 'PersistentVolume', 'ResourceQuota', 'StorageClass']

function withNeededObjects(subjects: readonly Manifest[], { manifests }: RenderedCandidate): readonly Manifest[] {
  const awaited = indexManifests(subjects).workloads.flatMap((workload) => hooksAwaitedBy(workload, manifests))
  const running = [...subjects, ...awaited.map(({ hook }) => hook)]
  const needed = new Set([...running.map(titleOf), ...allReferencesOf(indexManifests(running)).map(targetTitle)])
  return manifests.filter((manifest) => needed.has(titleOf(manifest)) || AMBIENT_KINDS.includes(kindOf(manifest)))
}

/** Leaves the upgrade to its own stage. */
const withoutRelease = ({ release: _, ...delivery }: DeliveryTool): DeliveryTool => delivery

export function installStage(application: Application, options: ApplicationOptions): LifecycleStage {
  const { onProgress: _, ...silent } = options
  const lintNames = LINTS.filter(
    (named) => named.lint.onlyIn === 'simulation' && isEnabled(named, options.lints ?? []),
  ).map(({ name }) => name)
  // Validation has already reported the other rules.
  const rules = new Set(['not-ready', 'hook-failed', ...lintNames])
  const lints = [{ all: false, ...Object.fromEntries(lintNames.map((name) => [name, true])) }]
  const installOptions = { ...silent, lints, scenarios: [], builtImages: application.builtImages }
  const run: LifecycleStage['run'] = (part, rendered) => {
    const manifests = part.filter((manifest) => !isCrd(manifest))
    const tooLarge = tooManyPodsFinding(manifests)
    if (tooLarge) {
      // It becomes a suggestion. The check of the user's own values is still conclusive.
      const { isInconclusive: _isInconclusive, ...finding } = tooLarge
      return [finding]
    }
    const delivery = candidateDelivery(application, rendered)
    const installed = { ...application, manifests, release: undefined, delivery: delivery && withoutRelease(delivery) }
    const isStatic = false
    return validateOrSimulate(installed, installOptions, isStatic).findings.filter(({ rule }) => rules.has(rule))
  }
  return { signaturesOf: installSignatures, partFor: withNeededObjects, run }
}

/**
 * The stage that upgrades a candidate to the next version of its chart. Unlike the installation, `run` ignores the part and takes all
 * manifests: a template's `lookup` may read any object, and the upgrade is cheap because it runs no Pods.
 */
export const upgradeStage = (application: Application, options: ApplicationOptions): LifecycleStage => ({
  signaturesOf: upgradeSignatures,
  partFor: (subjects) => subjects,
  run: (_part, rendered) => {
    const delivery = candidateDelivery(application, rendered)
    const installFindings: readonly Finding[] = []
    return nextVersionFindings({ ...application, manifests: rendered.manifests, delivery }, installFindings, options)
  },
})
