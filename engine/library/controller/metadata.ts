/**
 * Owner references and finalizers, for users' controllers.
 *
 * Upstream: sigs.k8s.io/controller-runtime/pkg/controller/controllerutil
 */
import { controllerReference, type KubeObject, type OwnerReference } from '../../api/object.ts'
import { fail } from '../arguments.ts'
import type { WritableObject } from './types.ts'

interface Metadata {
  namespace?: string | undefined
  ownerReferences?: OwnerReference[]
  finalizers?: string[]
}

/**
 * Makes `owner` the controller of `object`, by adding an owner reference. The option `owns` and the garbage collector both follow
 * this reference. It changes `object` and returns it.
 * @example client.create(setControllerReference(deployment, configMap))
 */
export function setControllerReference<T extends WritableObject>(owner: WritableObject, object: T): T {
  const reference = controllerReference(owner as KubeObject)
  const metadata: Metadata = object.metadata
  const { namespace } = owner.metadata
  if (!reference.uid)
    fail('setControllerReference: the owner has no UID. Pass an object that the client returned first.')
  if (namespace && namespace !== (metadata.namespace ?? 'default'))
    fail(`setControllerReference: the object must be in the namespace of its owner. Set it to "${namespace}".`)
  const others = (metadata.ownerReferences ?? []).filter(
    ({ kind, name }) => kind !== reference.kind || name !== reference.name,
  )
  const rival = others.find(({ controller }) => controller)
  if (rival) fail(`setControllerReference: the object is already controlled by ${rival.kind} "${rival.name}".`)
  metadata.ownerReferences = [...others, reference]
  return object
}

/**
 * Adds a finalizer to the object, and returns true if the object did not have it yet. Call `client.update` to store the object.
 * @example if (addFinalizer(deployment, 'example.com/cleanup')) client.update(deployment)
 */
export function addFinalizer(object: WritableObject, finalizer: string): boolean {
  const metadata: Metadata = object.metadata
  if (metadata.finalizers?.includes(finalizer)) return false
  metadata.finalizers = [...(metadata.finalizers ?? []), finalizer]
  return true
}

/**
 * Removes a finalizer from the object, and returns true if the object had it. Call `client.update` to store the object.
 * @example if (removeFinalizer(deployment, 'example.com/cleanup')) client.update(deployment)
 */
export function removeFinalizer(object: WritableObject, finalizer: string): boolean {
  const metadata: Metadata = object.metadata
  if (!metadata.finalizers?.includes(finalizer)) return false
  metadata.finalizers = metadata.finalizers.filter((other) => other !== finalizer)
  return true
}
