/**
 * The ephemeral volume controller creates a PersistentVolumeClaim, owned by the Pod, for each generic ephemeral volume.
 *
 * Upstream: pkg/controller/volume/ephemeral/controller.go
 */
import { controllerReference, isDeleting, type Key, type KubeObject, keyFor, keyOf } from '../../api/object.ts'
import type { Pod, Volume } from '../../api/types.generated.ts'
import { EXISTENCE } from '../../client/change-mask.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import { claimNameOf } from '../../kinds/core/persistentvolumeclaim/claim-name.ts'
import { create, record } from '../requests.ts'

const CLAIMS = 'persistentvolumeclaims'

const templatesOf = ({ spec }: Pod): readonly Volume[] => (spec.volumes ?? []).filter(({ ephemeral }) => ephemeral)

const isOwnedBy = ({ metadata }: KubeObject, pod: Pod): boolean =>
  (metadata.ownerReferences ?? []).some(({ uid, controller }) => controller && uid === pod.metadata.uid)

function handleVolume(view: View, pod: Pod, volume: Volume): readonly Command[] {
  const name = claimNameOf(pod.metadata.name, volume)!
  const { namespace } = pod.metadata
  const existing = view.get<KubeObject>(CLAIMS, keyFor(namespace, name))
  if (existing && isOwnedBy(existing, pod)) return []
  if (existing) {
    const cause = `PVC ${keyOf(existing)} was not created for pod ${keyOf(pod)} (pod is not owner)`
    return [record(pod, 'Warning', 'FailedBinding', `ephemeral volume ${volume.name}: ${cause}`), { kind: 'requeue' }]
  }
  const { metadata, spec } = volume.ephemeral!.volumeClaimTemplate!
  const { annotations, labels } = metadata ?? {}
  const templateMetadata = { ...(annotations && { annotations }), ...(labels && { labels }) }
  const owned = { name, ...templateMetadata, ownerReferences: [controllerReference(pod)] }
  return [create(CLAIMS, namespace, { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: owned, spec })]
}

function reconcile(view: View, key: Key): readonly Command[] {
  const pod = view.get<Pod>('pods', key)
  return pod && !isDeleting(pod) ? templatesOf(pod).flatMap((volume) => handleVolume(view, pod, volume)) : []
}

export const ephemeralVolumeController: Controller = {
  name: 'ephemeral-volume-controller',
  eventSource: 'ephemeral_volume',
  workers: 10,
  predicates: { pods: EXISTENCE },
  watches: {
    pods: ({ key, after }) => (after && templatesOf(after as Pod).length > 0 ? [key] : []),
    // A deleted claim is recreated if its Pod still exists.
    [CLAIMS]: ({ before, after }) => {
      const owner = after ? undefined : before?.metadata.ownerReferences?.find(({ kind }) => kind === 'Pod')
      return owner ? [keyFor(before!.metadata.namespace, owner.name)] : []
    },
  },
  reconcile,
}
