/** Gives an application as it would be loaded with `--namespace shop` or `--release prod`, in place of what kubefold has guessed. */

import type { Application, InstallTarget } from '../../model/applications/application.ts'
import type { DeliveryTool } from '../../model/applications/delivery.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenNamespace } from '../files/links.ts'
import { withObject } from '../files/positions.ts'
import { namespaceSetter } from '../prepare/prepare.ts'
import { guessedNamespaceOf, type NamespacedManifests } from './other-namespaces.ts'

/** Puts the objects that name no namespace into this one. */
export function withDefaultNamespace(
  manifests: readonly Manifest[],
  namespace: string | undefined,
): readonly Manifest[] {
  const inNamespace = namespaceSetter(manifests, namespace)
  return manifests.map((manifest) => withObject(manifest, inNamespace(manifest.object)))
}

/**
 * Makes the tool put the objects that it renders later into the namespace too. A kustomization with charts needs that,
 * because it is built again for each upgrade.
 */
function deliveryIn(delivery: DeliveryTool, namespace: string | undefined): DeliveryTool {
  const { render } = delivery
  if (!render) return delivery
  return {
    ...delivery,
    render(...args) {
      const loaded = render(...args)
      return { ...loaded, manifests: withDefaultNamespace(loaded.manifests, namespace) }
    },
  }
}

/**
 * Returns the application with the namespace and the release name of `target`. It replaces only what kubefold has
 * guessed, so a namespace or a name that is stated stays as it is. An application that was moved is no longer marked as
 * a guess.
 */
export function applicationAt(application: Application, target: InstallTarget): Application {
  const { isNamespaceGuessed, renderAt, copiedFromOthers = [], createdByPipeline, ...rest } = application
  const namespace = isNamespaceGuessed && target.namespace
  const releaseName = renderAt && !application.release?.isNamed ? target.releaseName : undefined
  if (namespace === undefined && releaseName === undefined) return application
  const rendered = renderAt?.({ namespace, releaseName })
  const manifests = rendered ? [...copiedFromOthers, ...rendered.manifests] : application.manifests
  const guessed = guessedNamespaceOf(application)
  return {
    ...rest,
    manifests: withDefaultNamespace(manifests, namespace),
    installNamespace: namespace ?? application.installNamespace,
    delivery: rendered ? rendered.delivery : application.delivery && deliveryIn(application.delivery, namespace),
    release: rendered?.release,
    createdByPipeline: createdByPipeline?.map((one) =>
      namespace && one.namespace === guessed ? { ...one, namespace } : one,
    ),
  }
}

/**
 * Whether the files speak against installing the application at `target`, so that a check there would prove nothing.
 * @param from The application as kubefold has loaded it, for example into `default`.
 * @param moved The same application at `target`, for example in `shop`.
 */
export function isImplausibleMove(
  from: NamespacedManifests,
  moved: NamespacedManifests,
  { namespace }: InstallTarget,
): boolean {
  // A chart that does not render there has no objects, and so no errors either.
  if (moved.manifests.length === 0 && from.manifests.length > 0) return true
  if (namespace === undefined) return false
  const countIn = ({ manifests }: NamespacedManifests, name: string): number =>
    manifests.filter(({ object }) => writtenNamespace(object) === name).length
  // An object that is still in `default` after the move says `namespace: default` itself.
  const namingOldNamespace = countIn(moved, guessedNamespaceOf(from))
  const namingNewNamespace = countIn(from, namespace)
  const hasNoObjectMoved = countIn(moved, namespace) === namingNewNamespace
  // The move is implausible if more objects name the old namespace than the new one, or if some name the old one and
  // the move has changed nothing.
  return namingOldNamespace > namingNewNamespace || (namingOldNamespace > 0 && hasNoObjectMoved)
}
