/** A topic is one thing that a run is about, such as a connection, a permission or a directory. It is described again for each frame. */
import type { KubeObject } from '../../../../api/object.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import type { LinkState, PartState } from '../../../model/runs/run-frames.ts'
import { subjectFor } from '../../causes/words/sentences.ts'

/** Of two parts with one ID, or two links with the same ends, the first counts. */
export interface Description {
  readonly parts: readonly (PartState & { readonly id: string })[]
  readonly links: readonly LinkState[]
  /** The ID of the part that causes the violation. */
  readonly culprit?: string | undefined
}

export interface TopicFrame {
  readonly snapshot: Snapshot
  readonly frame: number
  /** The status of what is not as it should be. It is `bad` only while the property is broken. */
  readonly wrongStatus: PartState['status']
}

export type Topic = (at: TopicFrame) => Description

export const joinDescriptions = (all: readonly Description[]): Description => ({
  parts: all.flatMap(({ parts }) => parts),
  links: all.flatMap(({ links }) => links),
  culprit: all.find(({ culprit }) => culprit)?.culprit,
})

/** A Pod or a node has the label of its track as its ID. */
export function partIdFor(object: KubeObject): string {
  const { kind, key } = subjectFor(object)
  return kind === 'Pod' || kind === 'Node' ? key : `${kind} ${key}`
}
