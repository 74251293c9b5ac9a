/**
 * Makes `kubefold check` validate manifests against the target version, and plans substitutes that the simulated API server accepts. Only
 * whole checks import this file, so that the simulation of a Check does not need the version table. A substitute lacks the
 * fields that the target version drops, and those that the simulated version does not have. `run.ts` puts this stage into the Config.
 */

import { lazyTable } from '../../../std/cache.ts'
import { mayBeMeant, withEvidence } from '../../findings/doubts.ts'
import { APPLIED_BY_STEP } from '../../findings/versions/version-wording.ts'
import { allKinds } from '../../knowledge/kubernetes-versions.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { Config } from '../../model/applications/config.ts'
import type { TargetVersion } from '../../model/applications/target-version.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { withDoubts } from '../../model/findings/grade.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { dropsUnknownFields } from '../../model/objects/unknown-fields.ts'
import { isAvailableIn } from '../../model/versions/availability.ts'
import { type KubernetesVersion, minorText } from '../../model/versions/kubernetes-version.ts'
import { compatibilityOf } from './compatibility.ts'
import { explainForVersion, withVersionHints } from './explain.ts'

const rejectsManifest = ({ severity }: Finding): boolean => severity === 'error'

/** Records the findings of a manifest, and what the simulated cluster gets in its place: a reduced object, or nothing. */
function planInput(setup: ClusterSetup, manifest: Manifest, minor: number): void {
  const { findings, assumptions, simulated } = compatibilityOf(
    manifest,
    minor,
    dropsUnknownFields(setup.ignoresUnknownFields, manifest),
  )
  const rejections = findings.filter(rejectsManifest)
  setup.findings.push(...findings.filter((finding) => !rejectsManifest(finding)))
  if (rejections.length === 0) setup.assumptions.push(...assumptions)
  const object = simulated ?? manifest.object
  if (rejections.length > 0) setup.substitutes.set(manifest, { object, validated: object, rejections })
  else if (!simulated) setup.substitutes.set(manifest, { object, isLeftOut: true })
  else if (simulated !== manifest.object) setup.substitutes.set(manifest, { object, validated: object })
}

/**
 * Handles an object that already exists in the cluster. It is not validated, only reduced to what the simulation
 * accepts.
 */
function planExisting({ substitutes }: ClusterSetup, manifest: Manifest, minor: number): void {
  const ignoresUnknownFields = true
  const { simulated: object = manifest.object } = compatibilityOf(manifest, minor, ignoresUnknownFields)
  if (object !== manifest.object) substitutes.set(manifest, { object, validated: object })
}

const STEP_MAY_FAIL = withEvidence(mayBeMeant('the step may be meant to fail, or may never run'))

/** Handles a manifest that a step of a Check (a test scenario) may apply later. */
function planLater(setup: ClusterSetup, manifest: Manifest, minor: number): void {
  const ignoresUnknownFields = false
  const { findings, assumptions } = compatibilityOf(manifest, minor, ignoresUnknownFields)
  setup.findings.push(
    ...findings.map(
      (finding): Finding => ({
        ...withDoubts(finding, rejectsManifest(finding) ? [STEP_MAY_FAIL] : []),
        because: [APPLIED_BY_STEP],
      }),
    ),
  )
  const message = `Kubernetes ${minorText(minor)} has this, and the simulation does not. ${APPLIED_BY_STEP}`
  setup.assumptions.push(...assumptions.map((assumption) => ({ ...assumption, message })))
}

/** The Config is part of the key of queries, so the functions for one version must keep their identity. */
const targetVersionOf = lazyTable((minor: number): TargetVersion => {
  const served = allKinds().filter(({ history }) => isAvailableIn(history, minor))
  return {
    builtInApis: [...new Set(served.flatMap(({ apiVersion, kind }) => [apiVersion, `${apiVersion}/${kind}`]))],
    plan(setup, existing, later) {
      for (const manifest of existing) planExisting(setup, manifest, minor)
      for (const manifest of setup.input.manifests) planInput(setup, manifest, minor)
      for (const manifest of later) planLater(setup, manifest, minor)
    },
    explain: (findings) => explainForVersion(findings, minor),
  }
})

/** If the user gives no version, findings only get hints about the versions that would accept the manifest. */
const NO_VERSION: TargetVersion = {
  builtInApis: undefined,
  plan: () => {},
  explain: (findings, { input }) => withVersionHints(findings, input.manifests),
}

/**
 * Adds the Kubernetes version of the user's cluster to the Config. A full version such as `1.32.4-eks-abc` works too.
 * The cluster is assumed to have the default feature gates of its version, and without a version there is no warning
 * about gated fields.
 *
 * Values, CEL expressions and Pod Security levels are validated as in the simulated version (`SIMULATED_MINOR`), and
 * the kinds and fields that it lacks are not simulated. The steps of a Check, `kubefold serve` and the library always
 * use the API of that version.
 *
 * A chart whose `kubeVersion` excludes the version is an error. A chart sees another version if its Argo CD Application
 * sets `helm.kubeVersion`, or if it is listed under `helmCharts`, where the `kubeVersion` of its entry counts.
 *
 * @param fromFlag `--kubernetes-version`, which overrides `cluster.version`.
 */
export function withKubernetesVersion(config: Config, fromFlag: KubernetesVersion | undefined): Config {
  const version = fromFlag ?? config.version
  return version ? { ...config, version, target: targetVersionOf(version.minor) } : { ...config, target: NO_VERSION }
}
