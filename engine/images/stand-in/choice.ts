/**
 * Decides whether a container runs the model of its image, which is a built-in simulation of a program such as nginx,
 * or a stand-in. The stand-in runs if the image has no model, if the model cannot run the container's command, or if
 * one of the user's image rules matches (`described`).
 */
import type { Container, Pod } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { isInvalidReference, parseImage } from '../registry/image-reference.ts'
import type { ImageSettings, StandIn } from '../registry/image-settings.ts'
import { resolveImage } from '../registry/resolve-image.ts'
import { withAssumedProgram } from './assumed-programs.ts'
import { modelLimitOf } from './model-limits.ts'

const STAND_IN_WITHOUT_RULE: StandIn = {}

function statedStandIn(settings: ImageSettings, container: Container): StandIn | undefined {
  const reference = parseImage(container.image ?? '')
  if (isInvalidReference(reference)) return undefined
  const resolved = resolveImage(reference, settings, container)
  if (resolved.kind === 'described') return { rule: resolved.rule }
  // There, the container's command runs as far as it can.
  if (settings.unknownImages === 'plausible') return undefined
  const isUnsupportedByModel =
    resolved.kind === 'modelled' && settings.unknownImages === 'stand-in' && modelLimitOf(container, resolved.image)
  return resolved.kind === 'stand-in' || isUnsupportedByModel ? STAND_IN_WITHOUT_RULE : undefined
}

/** Returns the container's stand-in, or undefined if the container runs the model of its image. */
export function standInFor(settings: ImageSettings, pod: Pod, container: Container, view?: View): StandIn | undefined {
  const standIn = statedStandIn(settings, container)
  return standIn && withAssumedProgram(standIn, settings, pod, container, view)
}
