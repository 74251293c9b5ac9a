/**
 * The shape of a controller: it looks at its view of the cluster and says what it would like to happen. It never waits
 * for an answer; it will look again. So it may be killed at any moment and loses nothing, which is the whole idea
 * of level-triggered control.
 */
import type { Draft, Key, KubeObject, ResourceName } from '../api/object.ts'
import { servedKind } from '../api/schema-table.ts'
import type { Reason } from '../api/status.ts'
import type { Foreseen, Options, PatchType, Verb } from '../apiserver/request.ts'
import type { EventSource } from '../kinds/core/event/brief.ts'
import type { Draw } from '../std/draw.ts'
import type { Sorted } from '../std/sorted.ts'
import type { Parts } from '../std/sorted-differences.ts'
import type { Millis } from '../std/time.ts'

/**
 * What a client knows: the cluster as of the last delivery to it, with its own writes already in. Looking up is
 * O(log n), listing is O(what is listed).
 */
export interface View {
  readonly now: Millis
  readonly draw: Draw
  /** The same without what the client wrote itself and has not been told of yet. For those who say what they see, not what they know. */
  readonly heard?: (this: View) => View
  /** What is answered to a GET of this path by others behind the API server: only for those with `asksBeyond`. */
  readonly answerTo?: AnswerTo | undefined
  readonly get: <T extends KubeObject>(this: View, resource: ResourceName, key: Key) => T | undefined
  readonly list: <T extends KubeObject>(this: View, resource: ResourceName, namespace?: string) => readonly T[]
  /** All objects of a resource: the very same map as long as none changes. Only for remembering what was worked out. */
  readonly version?: (this: View, resource: ResourceName) => Sorted<KubeObject>
  /** The parts of that map in which `by` finds what it finds, for the same purpose. */
  readonly parts?: (this: View, resource: ResourceName, index: IndexName, value: string) => Parts<KubeObject>
  /** By an index that the store keeps: `owner` (uid of any owner), `node` (name), `label` (`ns/key=value`), `service` (`ns/name`, for slices), `selector` (`ns/key=value`, for Services: their selector's first label), `orphan` (namespace, for what no controller owns and one may adopt). */
  readonly by: <T extends KubeObject>(
    this: View,
    resource: ResourceName,
    index: IndexName,
    value: string,
  ) => readonly T[]
}

export type AnswerTo = (path: string) => { readonly code: number; readonly body: unknown } | undefined

export type IndexName = 'owner' | 'node' | 'label' | 'service' | 'uses' | 'selector' | 'orphan'

/** A request, without who asks: that is the controller's identity. */
export interface Ask {
  readonly verb: Exclude<Verb, 'list' | 'watch'>
  readonly resource: ResourceName
  readonly subresource?: string
  readonly namespace?: string
  readonly name?: string
  readonly body?: Draft | KubeObject
  readonly patchType?: PatchType
  readonly foreseen?: Foreseen
  readonly isComplete?: true
  readonly options?: Options
}

export type Command =
  /**
   * Asks are sent one after another. A refusal ends the plan and the key is looked at again after a back-off, unless its
   * reason is in `tolerate`. `batch`: this ask may go out together with the neighbours of the same batch, and one
   * refusal does not hold back the others of the batch (only what follows it).
   */
  | {
      readonly do: 'ask'
      readonly ask: Ask
      /** The ServiceAccount that asks, where one controller stands for several programs. */
      readonly as?: string
      readonly tolerate?: readonly Reason[]
      readonly batch?: number
      readonly onRefusal?: EventNote
      /** Recorded when it was granted. `%s` in the message stands for the name of the object, which the server may have chosen. */
      readonly onSuccess?: EventNote
      /**
       * What is done instead of the rest of the plan when this ask, or one of its batch, is refused. A text `%s` in it stands for
       * the Status message of the first refusal. Ends with `retry` where the key shall be tried again.
       */
      readonly otherwise?: readonly Command[]
      /** It goes to the provider of the machines, and not to the API server. */
      readonly beyond?: true
      /** For a status: when it is refused, it is written once more over what is there by then, and the plan goes on. */
      readonly insists?: true
    }
  | ({ readonly do: 'record' } & EventNote)
  | { readonly do: 'lookAgain'; readonly after: Millis }
  /** Gives the key back as a refusal does: it is looked at again after a back-off. */
  | { readonly do: 'retry' }
  /** The one thing a controller may keep per key between two looks, in plain data; undefined forgets it. */
  | { readonly do: 'remember'; readonly value: unknown }

/** A Kubernetes Event to be recorded about an object. `%s` in a refusal's note stands for the Status message. */
export interface EventNote {
  readonly about: KubeObject
  readonly type: 'Normal' | 'Warning'
  readonly reason: string
  /** Where there is a `filling`, `%s` stands for it, and `%k` for the key of what it is about: so many are said in the same words. */
  readonly message: string
  readonly filling?: string
  /** The part of the object: `spec.containers{main}`. */
  readonly fieldPath?: string
  /** Who says it, for a program that speaks for several. */
  readonly source?: EventSource
  /** The ServiceAccount that says it, likewise. */
  readonly as?: string
  /** What was being done, in the newer form of Events: `Binding`. */
  readonly action?: string
}

export interface Change {
  readonly resource: ResourceName
  readonly key: Key
  /** Undefined when it was created. */
  readonly before?: KubeObject | undefined
  /** Undefined when it was deleted. */
  readonly after?: KubeObject | undefined
}

/** In `watches`: every resource that is not built in. */
export const CUSTOM = 'custom'

export interface Controller {
  /** Its identity: `deployment-controller` is `system:serviceaccount:kube-system:deployment-controller`. */
  readonly name: string
  /** The ServiceAccount it speaks as, where that is shared with others; its name when absent. */
  readonly identity?: string
  /** It is a part of the API server itself, and speaks as that. */
  readonly ofServer?: true
  /** `source.component` of its Events; the name when absent. */
  readonly eventSource?: string
  readonly workers: number
  /** It asks the API server for what it looks at, instead of keeping a cache of it. */
  readonly readsLive?: true
  /** A program of its own, which only clusters in a cloud have. */
  readonly inCloud?: true
  /** It goes by what nobody stores: measurements, which others answer with. */
  readonly asksBeyond?: true
  /** A resource whose changes are gathered for a while, where the cluster's settings say so, before its keys are queued. */
  readonly gathers?: ResourceName
  /** Resources of which it does not want to hear when it was itself who wrote. */
  readonly ignoresOwn?: readonly ResourceName[]
  /** Changes for which alone it need not be woken: it takes them in whenever it next looks. */
  readonly canWait?: (change: Change) => boolean
  /** Whether all changes with these aspects are none of its business in a cluster that has only ever had objects of these kinds. */
  readonly sleepsAmong?: (kinds: readonly ResourceName[], changed: ResourceName, aspects: number) => boolean
  /** Whether a change is none of its business because it has nothing yet to take care of. */
  readonly sleepsThrough?: (change: Change, view: View) => boolean
  /** Of a resource, the aspects by which it goes (see aspects.ts): where a change touches none of them, it leads to no key. */
  readonly goesBy?: Readonly<Record<ResourceName, number>>
  /** Which keys to look at again when something of a resource changed. */
  readonly watches: Readonly<Record<ResourceName, (change: Change, view: View) => readonly Key[]>>
  readonly reconcile: (view: View, key: Key, memory: unknown) => readonly Command[]
}

/** The name under which a resource stands in `watches`. */
export const watchedAs = (resource: ResourceName): ResourceName => (servedKind(resource) ? resource : CUSTOM)
