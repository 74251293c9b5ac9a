/**
 * Installs the charts that a Check lists in `manifests` as Helm releases in the simulated cluster. An `Application` is
 * one rendered chart, and its `DeliveryTool` gives the operations with which a tool (kubectl or Helm) installs it.
 *
 * Left out: the notes, templates and other files of a chart in its stored release.
 */
import { sharedFrom } from '../../../cluster/history.ts'
import { manifestText, sortManifests } from '../../../helm/manifests.ts'
import { type Release, releaseSecret, toStoredChart, toStoredValues } from '../../../helm/storage.ts'
import { EPOCH, type Millis, timestamp } from '../../../std/time.ts'
import { formatYaml } from '../../../std/yaml.ts'
import { applyManifests } from '../../deploy/apply/apply.ts'
import type { DeployedCluster } from '../../deploy/cluster/deploy.ts'
import { lazyManifest } from '../../load/files/positions.ts'
import { KUBECTL } from '../../load/steps/kubectl.ts'
import { type Application, mergeLoaded } from '../../model/applications/application.ts'
import type { DeliveryTool } from '../../model/applications/delivery.ts'
import { objectIdOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

/** Installs the plain manifests with kubectl, and then each release with Helm. `render` covers only the releases. */
export function deliveryOfAll(releases: readonly Application[]): DeliveryTool {
  if (releases.length === 0) return KUBECTL
  const owners = new Map(
    releases.flatMap((release) => release.manifests.map((manifest) => [objectIdOf(manifest), release])),
  )
  const manifestsOfRelease = (manifests: readonly Manifest[], release: Application | undefined): readonly Manifest[] =>
    manifests.filter((manifest) => owners.get(objectIdOf(manifest)) === release)
  return {
    ...KUBECTL,
    render: (...renderArguments) =>
      mergeLoaded(releases.map((release) => release.delivery!.render!(...renderArguments))),
    steps: (operation, previous, next) =>
      // `undefined` stands for the manifests that belong to no release.
      [undefined, ...releases].flatMap((release) =>
        (release?.delivery ?? KUBECTL).steps(
          operation,
          manifestsOfRelease(previous, release),
          manifestsOfRelease(next, release),
        ),
      ),
  }
}

function helmReleaseRecord(
  { delivery, manifests }: Application,
  now: Millis,
  failedHook: Manifest | undefined,
): Release {
  const hasFailed = failedHook && manifests.some((one) => objectIdOf(one) === objectIdOf(failedHook))
  const { name, namespace, chart, values, contentsOf, renderFirst } = delivery!.release!
  const { objects, hooks } = contentsOf(renderFirst().manifests)
  const text = [...objects, ...hooks].map(({ object }) => formatYaml(object)).join('---\n')
  const sorted = sortManifests({ [`${chart.metadata.name}/templates`]: text })
  return {
    name,
    info: {
      first_deployed: timestamp(now),
      last_deployed: timestamp(now),
      description: hasFailed ? `Release "${name}" failed` : 'Install complete',
      status: hasFailed ? 'failed' : 'deployed',
    },
    chart: toStoredChart({ ...chart, templates: {}, files: {} }),
    ...toStoredValues(values),
    manifest: manifestText(sorted.manifests),
    ...(sorted.hooks.length > 0 && { hooks: sorted.hooks }),
    version: 1,
    namespace,
    apply_method: 'ssa',
  }
}

export interface WithReleases extends DeployedCluster {
  /** The identities of the objects of the stored releases. */
  readonly released?: ReadonlySet<string>
}

/** Adds the Secrets in which Helm stores the releases, so that the `helm` command of a step finds them. */
export function withStoredReleases(deployed: DeployedCluster, releases: readonly Application[]): WithReleases {
  if (releases.length === 0) return deployed
  const { now } = deployed.world
  const secrets = releases.map((release) =>
    lazyManifest(
      releaseSecret(helmReleaseRecord(release, now, deployed.failedInstallation?.stoppedAt), 'createdAt', EPOCH + now),
      () => release.manifests[0]!.place,
    ),
  )
  const { history, findings } = applyManifests(deployed.history, secrets)
  return {
    ...deployed,
    released: new Set(releases.flatMap(({ manifests }) => manifests.map(objectIdOf))),
    history,
    world: history.world,
    // The recording from which the browser replays the run must include these Secrets.
    replayRecording: sharedFrom(history),
    findings: [...deployed.findings, ...findings],
  }
}
