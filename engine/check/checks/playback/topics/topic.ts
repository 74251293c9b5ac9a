/**
 * A topic is one thing that the player draws besides Pods and nodes, such as a connection, a permission or a directory.
 *
 * It is a function that takes one frame of a run, and returns the boxes to draw, which are called parts, and the links
 * between them. For example, the topic of `answers('http://web')` returns a part for the customer, a part for the
 * Service `web`, and links from the customer through the Service to its Pods.
 */
import type { KubeObject } from '../../../../api/object.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import type { LinkState, PartState } from '../../../model/runs/run-frames.ts'
import { subjectFor } from '../../causes/words/sentences.ts'

/**
 * What a topic draws in one frame. Of two parts with the same ID, or two links with the same ends, the first counts.
 */
export interface Description {
  readonly parts: readonly (PartState & { readonly id: string })[]
  readonly links: readonly LinkState[]
  /** The ID of the part that causes the violation. */
  readonly culprit?: string | undefined
}

export interface TopicFrame {
  readonly snapshot: Snapshot
  readonly frame: number
  /**
   * The status that a topic gives to whatever is wrong in this frame. It is `bad` while the expectation is broken,
   * `warning` while it waits for a deadline, and otherwise undefined.
   */
  readonly wrongStatus: PartState['status']
}

export type Topic = (at: TopicFrame) => Description

export const joinDescriptions = (all: readonly Description[]): Description => ({
  parts: all.flatMap(({ parts }) => parts),
  links: all.flatMap(({ links }) => links),
  culprit: all.find(({ culprit }) => culprit)?.culprit,
})

/** The ID by which a link refers to an object: `Service web`. A Pod or a node has just the label of its track. */
export function partIdFor(object: KubeObject): string {
  const { kind, key } = subjectFor(object)
  return kind === 'Pod' || kind === 'Node' ? key : `${kind} ${key}`
}
