/**
 * Runs images that the repository builds itself, or that a webhook injects, as stand-ins, because no registry has them.
 * So does a chart's placeholder.
 *
 * A bare name that is no Docker Official Image counts as built locally on any of this evidence:
 * - The container has `imagePullPolicy: Never`, or a `skaffold.yaml` or a `Tiltfile` builds the image.
 * - Its tag is `local` or `dev`, or it is named after a folder with a Dockerfile.
 * - A script, Makefile, workflow or README beside or above the manifests names it in `docker build -t`, `kind load
 *   docker-image`, `minikube image load` or `k3d image import`.
 *
 * A tag, a Dockerfile or a command counts only if the pull policy is not `Always`, which is the default for `latest`.
 */

import { containersOf } from '../../../api/pod-template.ts'
import type { Container } from '../../../api/types.generated.ts'
import { isInvalidReference, parseImage } from '../../../images/registry/image-reference.ts'
import { matchesImage } from '../../../images/registry/image-rules.ts'
import type { ImageRule, ImageSettings } from '../../../images/registry/image-settings.ts'
import { pullPolicyOf } from '../../../kinds/core/pod/image-name.ts'
import { INJECTED_SIDECARS } from '../../knowledge/injected-sidecars.ts'
import { matchesLocalImage } from '../../load/files/local-images.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import type { BuiltImage } from '../../model/applications/application.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { PlanOptions } from './plan.ts'

/** A rule that runs an image as a stand-in, and the assumption that reports it. */
export interface ImageFallback {
  readonly rule: ImageRule
  readonly assumption: Assumption
}

/** The evidence that an image whose name no registry has is on the nodes already. With `Always`, the kubelet pulls it all the same. */
function evidenceOfLoading(
  { image = '', imagePullPolicy }: Pick<Container, 'image' | 'imagePullPolicy'>,
  builtImages: readonly BuiltImage[],
  images: ImageSettings,
): string | undefined {
  if ((imagePullPolicy ?? pullPolicyOf(image)) === 'Always') return undefined
  const imageClass = classifyImage(image, images, imagePullPolicy ? { imagePullPolicy } : {})
  if (imageClass.type !== 'unavailable' || imageClass.cause.type !== 'unknown-name') return undefined
  if (/:(local|dev)$/.test(image)) return 'because of its tag'
  const { similarImage } = imageClass.cause
  // A variable is no evidence for a name such as `ngnix`.
  const isLoaded = ({ name }: BuiltImage): boolean =>
    matchesLocalImage(image, name) && !(similarImage && name.startsWith('*'))
  return builtImages.some(isLoaded) ? 'after a build from the repository' : undefined
}

type BuiltImageOptions = Pick<PlanOptions, 'builtImages' | 'environment'>

/** Where the image comes from if no registry has it yet, as a clause that follows "is". */
export function originOutsideRegistries(
  container: Container,
  { builtImages = [], environment }: BuiltImageOptions,
): string | undefined {
  const { image = '' } = container
  const { unbuiltImages = [], images: rules } = environment.config
  const reference = parseImage(image)
  if (!isInvalidReference(reference) && unbuiltImages.some((pattern) => matchesImage(pattern, reference)))
    return 'yet to be built'
  const tool = builtImages.find(({ name, tool }) => tool && (image === name || image.startsWith(`${name}:`)))?.tool
  if (tool) return `built by ${tool}`
  const injector = INJECTED_SIDECARS.find(
    ({ placeholder }) => placeholder?.image === image && placeholder.container === container.name,
  )
  if (injector) return `chosen by ${injector.product}`
  const evidence = evidenceOfLoading(container, builtImages, { unknownImages: 'stand-in', rules })
  return evidence && `assumed to be loaded into the nodes ${evidence}`
}

/** The `image.repository` and the `appVersion` that `helm create` writes. */
const STARTER_IMAGE = 'nginx:1.16.0'

/** A chart's container still has the image of `helm create`, but gets credentials in variables, which nginx does not read. */
function keepsStarterImage({ manifest }: Workload, { image, env = [], envFrom = [] }: Container): boolean {
  if (image !== STARTER_IMAGE || !/(?:^|\/)templates\//.test(manifest.place.file)) return false
  return env.some(({ valueFrom }) => valueFrom?.secretKeyRef) || envFrom.some(({ secretRef }) => secretRef)
}

const STARTER_ORIGIN = 'taken for the placeholder of "helm create" (give the real image with --set)'

export function builtImageFallbacks(
  { workloads }: ManifestIndex,
  options: BuiltImageOptions,
): readonly ImageFallback[] {
  const images: ImageSettings = { unknownImages: 'stand-in', rules: options.environment.config.images }
  const fallbacks = workloads.flatMap((workload) =>
    containersOf(workload).flatMap(({ container, path }): readonly ImageFallback[] => {
      const { image = '' } = container
      const origin = keepsStarterImage(workload, container)
        ? STARTER_ORIGIN
        : originOutsideRegistries(container, options)
      // An image rule in the user's Config takes precedence.
      if (!origin || classifyImage(image, images).type === 'described') return []
      const place = workload.manifest.placeOf([...path, 'image'].map(String))
      const message = `is ${origin}, and runs as a stand-in`
      return [{ rule: { match: image }, assumption: { topic: 'images', subject: image, message, place } }]
    }),
  )
  return [...new Map(fallbacks.map((fallback) => [fallback.rule.match, fallback])).values()]
}
