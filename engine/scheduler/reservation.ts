/**
 * The volumes and devices that the scheduler has reserved for a Pod that is not bound yet. An assumed object is a write
 * that the scheduler treats as done before its informer confirms it.
 */
import type { KubeObject, ResourceName } from '../api/object.ts'
import type { Millis } from '../std/time.ts'
import type { ExtendedResourceClaim } from './plugins/extended-resources.ts'

/** An assumed object: the pending update, or the stored result once `isStored` is set. */
export interface AssumedObject {
  readonly resource: ResourceName
  readonly subresource?: 'status'
  readonly object: KubeObject
  readonly isStored?: true
  /** The scheduler creates this object, so it may not be in the informer cache yet. */
  readonly isOwn?: true
}

/** The PreBind state of an assumed Pod. */
export interface Reservation {
  readonly node: string
  readonly since: Millis
  readonly written: readonly AssumedObject[]
  /** Maps containers to the requests of the extended resource claim. */
  readonly mappings?: ExtendedResourceClaim['mappings']
  /** The binding was sent. The assumed objects are kept until the informer has caught up. */
  readonly isBinding?: true
  /** The time of the next poll. Earlier timers are ignored. */
  readonly next: Millis
}
