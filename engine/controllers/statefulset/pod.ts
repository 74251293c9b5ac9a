/**
 * Builds the StatefulSet Pod for an ordinal.
 *
 * Upstream: pkg/controller/statefulset/stateful_set_utils.go (newStatefulSetPod)
 */

import { controllerReference } from '../../api/object.ts'
import type { Pod, PodTemplateSpec, StatefulSet } from '../../api/types.generated.ts'
import { POD_INDEX_LABEL, POD_NAME_LABEL, REVISION_HASH_LABEL } from '../../api/well-known-names.ts'
import { inheritedMetadata } from '../pod-template.ts'
import { volumesFor } from './claims.ts'
import { podName } from './identity.ts'

/** Restores the identity labels if the pod-name label was removed or changed. */
export function withIdentityLabels(pod: Pod, ordinal: number): Pod {
  const { name, labels = {} } = pod.metadata
  if (labels[POD_NAME_LABEL] === name) return pod
  return {
    ...pod,
    metadata: { ...pod.metadata, labels: { ...labels, [POD_INDEX_LABEL]: String(ordinal), [POD_NAME_LABEL]: name } },
  }
}

export function newStatefulSetPod(
  set: StatefulSet,
  template: PodTemplateSpec,
  revision: string,
  ordinal: number,
): Record<string, unknown> {
  const name = podName(set, ordinal)
  const volumes = volumesFor({ ...set, spec: { ...set.spec, template } }, name)
  const identityLabels = { [POD_INDEX_LABEL]: String(ordinal), [REVISION_HASH_LABEL]: revision, [POD_NAME_LABEL]: name }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...inheritedMetadata(template),
      name,
      generateName: `${set.metadata.name}-`,
      namespace: set.metadata.namespace,
      labels: { ...template.metadata?.labels, ...identityLabels },
      ownerReferences: [controllerReference(set)],
    },
    spec: {
      ...template.spec,
      hostname: name,
      ...(set.spec.serviceName && { subdomain: set.spec.serviceName }),
      ...(volumes.length > 0 && { volumes }),
    },
  }
}
