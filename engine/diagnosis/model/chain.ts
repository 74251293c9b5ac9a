/** The result of a diagnosis: chains of causes, each from a symptom to the thing that a person can change. */

import type { World } from '../../cluster/world.ts'
import { distinctBy } from '../../std/lists.ts'
import type { Cause } from './cause.ts'
import type { ObjectReference, Subject } from './subject.ts'

/** A command that works on a real cluster too and changes nothing, and the part of its output that shows a cause. */
export interface Evidence {
  /** The words of the command, without quoting: `['kubectl', 'describe', 'pod', 'web']`. */
  readonly command: readonly string[]
  /** The output contains this text, apart from the width of white space. */
  readonly shows: string
}

export interface Link<LinkCause extends Cause = Cause> {
  readonly cause: LinkCause
  /** The object in which the cause lies. In the last link it is the one to change: the Deployment, and not its Pod. */
  readonly object?: ObjectReference
  /** The field of `object`: `['spec', 'template', 'spec', 'containers', 0, 'image']`. */
  readonly field?: readonly (string | number)[]
  readonly evidence: readonly Evidence[]
}

/** Each link explains the one before it. The last one is the root cause. A chain is never empty. */
export type Chain = readonly Link[]

export const rootOf = (chain: Chain): Link => chain.at(-1)!

/** What the parts of the diagnosis share. They call one another only through `follow`. */
export interface Inquiry {
  readonly world: World
  /** The subject with which the diagnosis began. */
  readonly asked: Subject
  /**
   * The chains of another subject, with the most likely first. There are none if nothing is wrong with it, or if it is
   * already being followed, as when two Pods wait for each other.
   */
  readonly follow: (subject: Subject) => readonly Chain[]
}

export const followObject = (inquiry: Inquiry, object: ObjectReference): readonly Chain[] =>
  inquiry.follow({ type: 'object', object })

export const explainedBy = (symptom: Link, chains: readonly Chain[]): readonly Chain[] =>
  chains.map((chain) => [symptom, ...chain])

/** False if the chain only says that something was not read from a real cluster. */
export const isRead = (chain: Chain): boolean => rootOf(chain).cause.type !== 'unread'

/** The replicas of a workload usually fail for the same reason. */
export const withDistinctRoots = (chains: readonly Chain[]): readonly Chain[] =>
  distinctBy(chains, (chain) => {
    const { cause, object, field } = rootOf(chain)
    return JSON.stringify([cause.type, object, field, 'lookup' in cause && cause.lookup])
  })
