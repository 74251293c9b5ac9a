/** The line above the drawing: why it is empty, or which namespace it shows. */
import type { MapContext } from './context.ts'

export function noteOf({
  objects,
  cards,
  topic,
  namespaces: [main = 'default'],
  strings,
}: MapContext): string | undefined {
  const isDump = objects.unreadNodes !== undefined
  if (objects.scene.nodes.length === 0 && !isDump)
    return objects.isUninitialized ? strings.noControlPlane : strings.noNodes
  if (cards.length === 0 && isDump) return strings.emptyDump
  if (cards.length === 0) return topic ? undefined : strings.noWorkloads
  return main === 'default' ? undefined : `${strings.namespace} ${main}`
}
