/**
 * Replaces kubefold's model of an image with a stand-in if the model fails for a reason that may not apply to the real image.
 *
 * Parses text from: the logs of containers.
 */

import type { Container, Pod } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { hasExitedWithError, statusesOf } from '../../../diagnosis/readiness/pod-problems.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import { sourcesOfVolume } from '../../../links/config-sources.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import { failingContainersOf } from '../images/failure-evidence.ts'
import { type UntrustedImage, untrustedImages } from '../images/untrusted.ts'
import type { PodFailure } from '../readiness/diagnosis.ts'
import type { ImageFallback } from '../setup/built-images.ts'
import { isMadeUp } from '../setup/planning.ts'

/** The titles of the ConfigMaps and Secrets whose files the container sees. */
function mountedTitles({ metadata, spec }: Pod, { volumeMounts = [] }: Container): readonly string[] {
  const mounted = (spec.volumes ?? []).filter((volume) => volumeMounts.some(({ name }) => name === volume.name))
  return mounted.flatMap(sourcesOfVolume).map(({ kind, name }) => `${kind} ${metadata.namespace}/${name}`)
}

/**
 * The data of a placeholder is made up, so a program that rejects it, or does not find its files, proves nothing. An OOM kill does not
 * depend on that data.
 * @param lacked The titles of the objects that an error says the workload lacks, and of the ConfigMaps that were made up.
 */
function failedOnPlaceholder(world: World, pod: Pod, lacked: readonly string[]): readonly UntrustedImage[] {
  const hasCrashed = ({ name }: Container): boolean =>
    statusesOf(pod).some((status) => status.name === name && hasExitedWithError(status))
  const lacksFiles = (container: Container): boolean =>
    mountedTitles(pod, container).some((title) => lacked.includes(title))
  return failingContainersOf(world, pod)
    .filter(({ container }) => hasCrashed(container) || lacksFiles(container))
    .map(({ container: { image = '', name } }) => ({
      image,
      reason: 'it reads a Secret or ConfigMap whose data is not in the input',
      rule: { match: image, container: name },
    }))
}

/** A database needs the password of its administrator only to initialize an empty volume. A claim that exists already may hold its data. */
function failedOnEmptyClaim(world: World, pod: Pod, madeUpClaims: readonly string[]): readonly UntrustedImage[] {
  const isMadeUpVolume = (volumeName: string): boolean => {
    const claim = pod.spec.volumes?.find(({ name }) => name === volumeName)?.persistentVolumeClaim
    return madeUpClaims.includes(`PersistentVolumeClaim ${pod.metadata.namespace}/${claim?.claimName}`)
  }
  return failingContainersOf(world, pod)
    .filter(({ output }) => output.includes('Database is uninitialized'))
    .filter(({ container }) => container.volumeMounts?.some(({ name }) => isMadeUpVolume(name)))
    .map(({ container: { image = '', name } }) => ({
      image,
      reason: 'it has no password for a new database, but its claim is not in the input and may hold one already',
      rule: { match: image, container: name },
    }))
}

/** A failure has a `world` of its own if its Pods no longer exist in the final one, as with a failed Job. */
export function imageFallbacksFor(
  { failures, world }: { readonly failures: readonly PodFailure[]; readonly world: World },
  setup: ClusterSetup,
  images: ImageSettings,
): readonly ImageFallback[] {
  const usingPlaceholders = new Set([...setup.usingPlaceholders].map(titleOf))
  const lacked = new Map([...setup.lacking].map(([manifest, titles]) => [titleOf(manifest), titles]))
  const madeUpOfKind = (kind: string): readonly string[] =>
    setup.placeholders.filter((one) => isMadeUp(one) && kindOf(one) === kind).map(titleOf)
  const madeUp = madeUpOfKind('ConfigMap')
  const lackedBy = (title: string): readonly string[] => [...(lacked.get(title) ?? []), ...madeUp]
  const fallbacks = failures.flatMap(({ manifest, explanation: { pods }, world: earlier }) =>
    [
      ...untrustedImages(earlier ?? world, pods),
      ...pods.flatMap((pod) => failedOnEmptyClaim(earlier ?? world, pod, madeUpOfKind('PersistentVolumeClaim'))),
      ...(usingPlaceholders.has(titleOf(manifest))
        ? pods.flatMap((pod) => failedOnPlaceholder(earlier ?? world, pod, lackedBy(titleOf(manifest))))
        : []),
    ]
      .filter(({ image }) => classifyImage(image, images).type === 'modelled')
      .map(({ image, reason, rule }): ImageFallback => {
        const message = `runs as a stand-in instead of kubefold's model of it, only in container "${rule.container}": ${reason}`
        return {
          rule,
          assumption: { topic: 'images', subject: image, message, place: manifest.place },
        }
      }),
  )
  return [
    ...new Map(fallbacks.map((fallback) => [`${fallback.rule.match} ${fallback.rule.container}`, fallback])).values(),
  ]
}
