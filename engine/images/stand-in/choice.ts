/** Decides whether a container runs as the generic stand-in or as the model of its image. */
import type { Container, Pod } from '../../api/types.generated.ts'
import { isInvalidReference, parseImage } from '../registry/image-reference.ts'
import type { ImageSettings, StandIn } from '../registry/image-settings.ts'
import { resolveImage } from '../registry/resolve-image.ts'
import { modelLimitOf } from './model-limits.ts'

const UNDESCRIBED: StandIn = {}

/** Undefined if the model runs. */
export function standInFor(settings: ImageSettings, _pod: Pod, container: Container): StandIn | undefined {
  const reference = parseImage(container.image ?? '')
  if (isInvalidReference(reference)) return undefined
  const resolved = resolveImage(reference, settings, container)
  if (resolved.kind === 'described') return { rule: resolved.rule }
  const isBeyondModel =
    resolved.kind === 'modelled' && settings.unknownImages === 'stand-in' && modelLimitOf(container, resolved.image)
  return resolved.kind === 'stand-in' || isBeyondModel ? UNDESCRIBED : undefined
}
