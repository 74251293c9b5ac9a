/**
 * The small text on the map's objects: the tags of a topic, and symptoms.
 *
 * A green label is one by which a Service selects the Pods, or under the topic NetworkPolicies, one by which a policy
 * does.
 */
import type { Line } from '../../../../shared/drawing/model.ts'
import { POD_TONES } from '../../../../shared/drawing/pod-states.ts'
import type { Tag } from '../topics.ts'
import type { MapContext } from './context.ts'

const MAX_TAGS = 8
const NEARLY_FULL = 0.9

export const phrase = (parts: readonly (string | false | undefined)[], separator = ' · '): string =>
  parts.filter(Boolean).join(separator)

export const moreLines = (count: number): readonly Line[] => (count > 0 ? [{ text: `+${count}` }] : [])

function tagLine({ strings }: MapContext, { field, value, isLink, isWarning, isData, health, share }: Tag): Line {
  // A size, or a path with an arrow, is no name of a field.
  const text = phrase([field, value], /^\d|→$/.test(field) ? ' ' : ': ')
  if (share !== undefined) return { text, fill: share, tone: share < NEARLY_FULL ? 'good' : 'warning' }
  if (isData) return { text, isData }
  if (health === 'failing' || health === 'unready')
    return { text: phrase([text, strings.notReady]), tone: POD_TONES[health], wraps: true }
  if (isWarning) return { text, tone: 'warning', wraps: true }
  return { text, tone: isLink ? 'good' : undefined, wraps: true }
}

export const tagLines = (context: MapContext, tags: readonly Tag[] = []): readonly Line[] => [
  ...tags.slice(0, MAX_TAGS).map((tag) => tagLine(context, tag)),
  ...moreLines(tags.length - MAX_TAGS),
]

export function problemLines({ offersHelp, strings }: MapContext, problems: readonly string[]): readonly Line[] {
  const texts = offersHelp || problems.length === 0 ? problems : [strings.unhealthy]
  return texts.map((text) => ({ text, tone: 'bad', wraps: true }))
}
