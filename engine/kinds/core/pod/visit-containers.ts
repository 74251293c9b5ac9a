/**
 * Visits a Pod's init, regular and ephemeral containers with their field paths.
 *
 * Upstream: pkg/api/v1/pod/util.go (VisitContainersWithPath)
 */
import type { FieldError } from '../../../api/field-error.ts'
import type { Container, PodSpec } from '../../../api/types.generated.ts'

export type Visit = (container: Container, path: string) => readonly FieldError[]

export const visitContainers = <Found = FieldError>(
  spec: PodSpec,
  path: string,
  visit: (container: Container, path: string) => readonly Found[],
): readonly Found[] =>
  (['initContainers', 'containers', 'ephemeralContainers'] as const).flatMap((list) =>
    ((spec[list] ?? []) as readonly Container[]).flatMap((container, index) =>
      visit(container, `${path}.${list}[${index}]`),
    ),
  )
