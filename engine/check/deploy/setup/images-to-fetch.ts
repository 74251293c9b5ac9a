/** Selects the images that `--fetch-images` asks the registries about. */

import { allContainers } from '../../../api/pod-template.ts'
import { type ImageReference, isInvalidReference, parseImage } from '../../../images/registry/image-reference.ts'
import { ruleFor } from '../../../images/registry/image-rules.ts'
import { groupBy } from '../../../std/group-by.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { madeUpImageTest } from '../../load/prepare/made-up-images.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Environment } from '../../model/applications/environment.ts'
import type { ImageToFetch } from '../../model/applications/image-facts.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { NO_NODES, startCluster } from '../apply/start.ts'
import { originOutsideRegistries } from './built-images.ts'

interface PulledImage {
  /** As the container names it. */
  readonly written: string
  readonly reference: ImageReference
}

function pulledImages(workload: Workload, application: Application, environment: Environment): PulledImage[] {
  const settings = { unknownImages: 'stand-in', rules: environment.config.images } as const
  return allContainers(workload).flatMap((container) => {
    const reference = parseImage(container.image ?? '')
    if (isInvalidReference(reference) || container.imagePullPolicy === 'Never') return []
    const isInNoRegistry =
      reference.repository.startsWith('docker.io/kubefold/') ||
      ruleFor(settings, reference, container.name)?.pull === 'fails' ||
      originOutsideRegistries(container, { builtImages: application.builtImages, environment }) !== undefined
    return isInNoRegistry ? [] : { written: container.image!, reference }
  })
}

/** The objects that only an upgrade has, such as pre-upgrade hooks. */
function upgradeOnlyManifests({ delivery, manifests }: Application): readonly Manifest[] {
  const installed = new Set(manifests.map(titleOf))
  const rendered = delivery?.render?.('upgrade', startCluster(NO_NODES, 1).world).manifests ?? []
  return rendered.filter((manifest) => !installed.has(titleOf(manifest)))
}

/** Returns a function that lists the workloads of an application that the base lacks, or has in another form. */
function changedWorkloadFinder(base: readonly Application[]): (application: Application) => readonly Workload[] {
  const byEnvironment = groupBy(base, ({ environment = '' }) => environment)
  return (application) => {
    const peers = byEnvironment.get(application.environment ?? '') ?? []
    const old = peers.find(({ name }) => name === application.name)
    const isUpgraded =
      old && !jsonEquals(old.delivery?.renderInputs?.values, application.delivery?.renderInputs?.values)
    const manifestsOf = (one: Application): readonly Manifest[] =>
      isUpgraded ? [...one.manifests, ...upgradeOnlyManifests(one)] : one.manifests
    // An application that is new by its name may have been renamed.
    const candidates = (old ? [old] : peers).flatMap(manifestsOf)
    const deployed = candidates.filter((manifest) => !old?.copiedFromNewRevision?.has(titleOf(manifest)))
    const oldManifests = groupBy(deployed, titleOf)
    return indexManifests(manifestsOf(application)).workloads.filter(
      ({ manifest }) => !oldManifests.get(titleOf(manifest))?.some(({ object }) => jsonEquals(object, manifest.object)),
    )
  }
}

/**
 * Each image once. With `base`, only those of changed workloads.
 *
 * Only the built-in kinds of workload count, and not custom resources. An image is left out if `unbuiltImages` lists
 * it, if Skaffold or Tilt builds it, if its container has `imagePullPolicy: Never`, or if it is a placeholder.
 * `${REGISTRY}/web` is a placeholder until `variables` defines that variable.
 */
export function selectImages(
  applications: readonly Application[],
  environment: Environment,
  { mask }: Secrets,
  base: readonly Application[] = [],
): readonly ImageToFetch[] {
  const changedWorkloadsOf = changedWorkloadFinder(base)
  const pulled = applications.flatMap((application) =>
    changedWorkloadsOf(application).flatMap((workload) => pulledImages(workload, application, environment)),
  )
  const isMadeUp = madeUpImageTest(applications)
  const real = pulled.filter(({ written }) => !isMadeUp(written))
  return [...groupBy(real, ({ reference }) => reference.name).values()].map((uses) => ({
    ...uses[0]!.reference,
    hasSecret: uses.some(({ written }) => mask(written) !== written),
  }))
}
