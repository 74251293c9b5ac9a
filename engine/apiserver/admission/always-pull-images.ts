/**
 * The AlwaysPullImages admission plugin, which sets the image pull policy of every container of a new Pod to Always.
 *
 * Upstream: plugin/pkg/admission/alwayspullimages
 * Left out: updates that change an image, and image volumes.
 */
import type { Container, Pod } from '../../api/types.generated.ts'
import type { AdmissionPlugin } from './admission.ts'

const alwaysPull = (container: Container): Container => ({ ...container, imagePullPolicy: 'Always' })

export const alwaysPullImages: AdmissionPlugin = {
  name: 'AlwaysPullImages',
  isOffByDefault: true,
  operations: ['create'],
  resources: ['pods'],
  mutate(ctx) {
    const pod = ctx.object as Pod
    const { containers = [], initContainers } = pod.spec ?? {}
    const spec = {
      ...pod.spec,
      containers: containers.map(alwaysPull),
      ...(initContainers && { initContainers: initContainers.map(alwaysPull) }),
    }
    return { ...ctx, object: { ...pod, spec } }
  },
}
