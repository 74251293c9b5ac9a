/** Finds the containers that must not run as root, but leave the choice of their user to the image. */

import { containersOf, type FieldPath } from '../../api/pod-template.ts'
import type { PodSpec } from '../../api/types.generated.ts'

/** The paths of the containers that have or inherit `runAsNonRoot`, but no `runAsUser`. They cannot start if their image runs as root. */
export const containersWithoutUser = (spec: PodSpec, specPath: FieldPath): readonly FieldPath[] =>
  containersOf({ spec, specPath })
    .filter(({ container }) => {
      const { runAsNonRoot, runAsUser } = { ...spec.securityContext, ...container.securityContext }
      return runAsNonRoot === true && runAsUser === undefined
    })
    .map(({ path }) => path)
