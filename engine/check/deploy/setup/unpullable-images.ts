/** Images that cannot be pulled, found without running the Pods that use them. */

import { containersOf } from '../../../api/pod-template.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import { notReadyRule } from '../../findings/cluster/not-ready.ts'
import { createFinding } from '../../findings/rule.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { locationIn } from '../../model/objects/identity.ts'
import type { Workload } from '../../model/objects/workload.ts'

export const unpullableImages = (workloads: readonly Workload[], images: ImageSettings): readonly Finding[] =>
  workloads.flatMap((workload) =>
    containersOf(workload).flatMap(({ container, path }) => {
      const image = container.image ? classifyImage(container.image, images, container) : undefined
      if (image?.type !== 'unavailable') return []
      return createFinding(notReadyRule, locationIn(workload.manifest, [...path, 'image']), {
        type: 'unpullable-image',
        container: container.name,
        image: container.image,
        unavailability: image.cause,
      })
    }),
  )
