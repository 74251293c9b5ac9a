/**
 * Makes `kubefold check` validate manifests against the target version, and plans substitutes that the simulated API server accepts. Only
 * whole checks import this file, so that the simulation of a Check does not need the version table. A substitute lacks the
 * fields that the target version drops, and those that the simulated version does not have. `run.ts` puts this stage into the Config.
 */

import { lazy, lazyTable } from '../../../std/cache.ts'
import { type JsonObject, jsonAtPath } from '../../../std/json-value.ts'
import { mayBeMeant, withEvidence } from '../../findings/doubts.ts'
import { unknownFieldRule } from '../../findings/manifests/unknown-field.ts'
import { featureGateRule } from '../../findings/versions/feature-gate.ts'
import { APPLIED_BY_STEP } from '../../findings/versions/version-wording.ts'
import { allKinds } from '../../knowledge/kubernetes-versions.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { Config } from '../../model/applications/config.ts'
import type { TargetVersion } from '../../model/applications/target-version.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { withDoubts } from '../../model/findings/grade.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { type FieldPath, titleOf } from '../../model/objects/identity.ts'
import { type LeftOutField, leftOutFieldText } from '../../model/objects/left-out-field.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { dropsUnknownFields } from '../../model/objects/unknown-fields.ts'
import { isAvailableIn } from '../../model/versions/availability.ts'
import {
  type KubernetesVersion,
  minorText,
  NEWEST_MINOR,
  nearestKnownVersion,
  SIMULATED_MINOR,
} from '../../model/versions/kubernetes-version.ts'
import { type Compatibility, compatibilityOf, type TargetCluster } from './compatibility.ts'
import { hasEffect } from './differences.ts'
import { explainForVersion, withGateHint, withNewerClusterDoubts, withVersionHints } from './explain.ts'
import { fieldsRelatedTo, isContainerInput } from './leave-out.ts'

const rejectsManifest = ({ severity }: Finding): boolean => severity === 'error'

/** Tells what happens to a manifest in the user's cluster. */
type Judge = (manifest: Manifest, ignoresUnknownFields: boolean) => Compatibility

const leftOutAssumption = (manifest: Manifest, path: FieldPath, message: string): Assumption => ({
  type: 'left-out',
  topic: 'behavior',
  subject: leftOutFieldText({ object: titleOf(manifest), path }),
  message,
  place: manifest.placeOf(path.map(String)),
})

const LEFT_OUT_OF_UNCHECKED = `The cluster may have this, and Kubernetes ${minorText(SIMULATED_MINOR)} does not. It was left out of the simulation.`

const leftOutMessage = ({ minor, isNewerThanKnown }: TargetCluster): string =>
  isNewerThanKnown
    ? LEFT_OUT_OF_UNCHECKED
    : `Kubernetes ${minorText(minor)} has this and ${minorText(SIMULATED_MINOR)} does not. It was checked against the schema, and left out of the simulation.`

/**
 * Returns the left-out field if its absence may cause harm in the simulation. An empty value that a newer server has filled in cannot.
 * If the whole probe or hook around the field had to go too, other fields may get the blame for that, so they are listed as related.
 */
function asPossibleCause(
  manifest: Manifest,
  simulated: JsonObject | undefined,
  path: FieldPath,
): readonly LeftOutField[] {
  const object = titleOf(manifest)
  const isParentLeftOut = !simulated || jsonAtPath(simulated, ...path.slice(0, -1)) === undefined
  if (isParentLeftOut) return [{ object, path, relatedFields: fieldsRelatedTo(path) }]
  const value = jsonAtPath(manifest.object, ...path) ?? null
  return hasEffect(String(path.at(-1)), value) ? [{ object, path, relatedFields: [] }] : []
}

/** Records the findings of a manifest, and what the simulated cluster gets in its place: a reduced object, or nothing. */
function planInput(setup: ClusterSetup, manifest: Manifest, judge: Judge, whenLeftOut: string): void {
  const { findings, leftOut, simulated } = judge(manifest, dropsUnknownFields(setup.ignoresUnknownFields, manifest))
  const rejections = findings.filter(rejectsManifest)
  setup.findings.push(...findings.filter((finding) => !rejectsManifest(finding)))
  const message = manifest.origin ? LEFT_OUT_OF_UNCHECKED : whenLeftOut
  if (rejections.length === 0) {
    for (const path of leftOut) {
      setup.assumptions.push(leftOutAssumption(manifest, path, message))
      setup.leftOutFields.push(...asPossibleCause(manifest, simulated, path))
    }
  }
  if (leftOut.some(isContainerInput)) setup.usingPlaceholders.add(manifest)
  const object = simulated ?? manifest.object
  if (rejections.length > 0) setup.substitutes.set(manifest, { object, validated: object, rejections })
  else if (!simulated) setup.substitutes.set(manifest, { object, isLeftOut: true })
  else if (simulated !== manifest.object) setup.substitutes.set(manifest, { object, validated: object })
}

/**
 * Handles an object that already exists in the cluster. It is not validated, only reduced to what the simulation
 * accepts.
 */
function planExisting({ substitutes }: ClusterSetup, manifest: Manifest, judge: Judge): void {
  const ignoresUnknownFields = true
  const { simulated: object = manifest.object } = judge(manifest, ignoresUnknownFields)
  if (object !== manifest.object) substitutes.set(manifest, { object, validated: object })
}

const STEP_MAY_FAIL = withEvidence(mayBeMeant('the step may be meant to fail, or may never run'))

/** Handles a manifest that a step of a Check (a test scenario) may apply later. */
function planLater(setup: ClusterSetup, manifest: Manifest, target: TargetCluster): void {
  const ignoresUnknownFields = false
  const { findings, leftOut } = compatibilityOf(manifest, target, ignoresUnknownFields)
  setup.findings.push(
    ...findings.map(
      (finding): Finding => ({
        ...withDoubts(finding, rejectsManifest(finding) ? [STEP_MAY_FAIL] : []),
        because: [APPLIED_BY_STEP],
      }),
    ),
  )
  const message = `Kubernetes ${minorText(target.minor)} has this, and the simulation does not. ${APPLIED_BY_STEP}`
  setup.assumptions.push(...leftOut.map((path) => leftOutAssumption(manifest, path, message)))
}

const minorOfOrigin = ({ origin }: Manifest): number | undefined =>
  origin?.version === undefined ? undefined : nearestKnownVersion(origin.version).minor

function targetVersionFor(target: TargetCluster): TargetVersion {
  const { minor } = target
  const served = allKinds().filter(({ history }) => isAvailableIn(history, minor))
  const judge: Judge = (manifest, ignoresUnknownFields) =>
    compatibilityOf(manifest, { ...target, isSourceOfDump: minorOfOrigin(manifest) === minor }, ignoresUnknownFields)
  return {
    builtInApis: [...new Set(served.flatMap(({ apiVersion, kind }) => [apiVersion, `${apiVersion}/${kind}`]))],
    plan(setup, existing, later) {
      for (const manifest of existing) planExisting(setup, manifest, judge)
      for (const manifest of setup.input.manifests) planInput(setup, manifest, judge, leftOutMessage(target))
      for (const manifest of later) planLater(setup, manifest, target)
    },
    explain: (findings, { input }) =>
      explainForVersion(target.isNewerThanKnown ? withNewerClusterDoubts(findings, input.manifests) : findings, minor),
  }
}

/** The Config is part of the key of queries, so the functions for one version must keep their identity. */
const targetVersionOf = lazyTable((minor: number) => targetVersionFor({ minor }))
const newerTargetVersion = lazy(() => targetVersionFor({ minor: NEWEST_MINOR, isNewerThanKnown: true }))

/** Without a target version, a dumped object is only reduced to what the simulation accepts, and the simulated API server judges the rest. */
const judgeDumped: Judge = (manifest, ignoresUnknownFields) => {
  const source = { minor: minorOfOrigin(manifest) ?? SIMULATED_MINOR, isSourceOfDump: true }
  const compatibility = compatibilityOf(manifest, source, ignoresUnknownFields)
  const { findings } = compatibility
  if (findings.some(rejectsManifest)) return { findings: [], leftOut: [], simulated: manifest.object }
  return { ...compatibility, findings: findings.filter(({ rule }) => rule === unknownFieldRule.name) }
}

/** The simulated API server drops a field whose feature gate is off as silently as a real one does, so the user is told here. */
function gatedFieldFindings(manifest: Manifest): readonly Finding[] {
  const ignoresUnknownFields = false
  const { findings } = compatibilityOf(manifest, { minor: SIMULATED_MINOR }, ignoresUnknownFields)
  return findings.filter(({ rule }) => rule === featureGateRule.name).map(withGateHint)
}

/** If the user gives no version, the simulated API server judges, and findings get hints about the versions that would accept the manifest. */
const NO_VERSION: TargetVersion = {
  builtInApis: undefined,
  plan(setup, existing) {
    for (const manifest of existing) if (manifest.origin) planExisting(setup, manifest, judgeDumped)
    for (const manifest of setup.input.manifests) {
      if (manifest.origin) planInput(setup, manifest, judgeDumped, LEFT_OUT_OF_UNCHECKED)
      else setup.findings.push(...gatedFieldFindings(manifest))
    }
  },
  explain: (findings, { input }) => withVersionHints(findings, input.manifests),
}

/**
 * Adds the Kubernetes version of the user's cluster to the Config. A full version such as `1.32.4-eks-abc` works too.
 * The cluster is assumed to have the default feature gates of its version.
 *
 * Apart from the rows of `value-rules.ts` and `stricter-validation.ts`, values and CEL expressions are validated as in
 * the simulated version (`SIMULATED_MINOR`). Pod Security levels are those of the simulated cluster's own version. The
 * kinds and fields that it lacks are not simulated. The steps of a Check, `kubefold serve` and the library always
 * use the API of that version.
 *
 * A chart whose `kubeVersion` excludes the version is an error. A chart sees another version if its Argo CD Application
 * sets `helm.kubeVersion`, or if it is listed under `helmCharts`, where the `kubeVersion` of its entry counts.
 *
 * @param fromFlag `--kubernetes-version`, which overrides `cluster.version`.
 */
export function withKubernetesVersion(config: Config, fromFlag: KubernetesVersion | undefined): Config {
  const version = fromFlag ?? config.version
  if (!version) return { ...config, target: NO_VERSION }
  return {
    ...config,
    version,
    target: version.isNewerThanKnown ? newerTargetVersion() : targetVersionOf(version.minor),
  }
}
