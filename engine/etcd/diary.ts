/**
 * Compact storage for Events, with one bucket per involved object. Each Pod produces about five Events and few are
 * read, so full Event objects are built only on read.
 *
 * Upstream: none, though large clusters keep Events in a separate etcd (--etcd-servers-overrides)
 */
import type { KubeObject, ResourceName } from '../api/object.ts'
import type { BriefEvent } from '../kinds/core/event/brief.ts'
import { type Sayings, withSaying } from '../kinds/core/event/sayings.ts'
import { rememberedByText } from '../std/remembered.ts'
import { emptySorted, getSorted, type Sorted, setSorted } from '../std/sorted.ts'
import { instantOf } from '../std/time.ts'

export const EVENTS: ResourceName = 'events'

/** Buckets by uid, or by key for an object that has no uid yet. */
export type DiaryPages = Sorted<Sayings>

export interface Diary {
  /** Grouped by the object's creation second. Most Events concern new objects, so writes cluster at the end. */
  readonly pages: Sorted<DiaryPages, number>
  /** Events that users created or edited, by key. */
  readonly written: Sorted<KubeObject>
}

export const EMPTY_DIARY: Diary = { pages: emptySorted(), written: emptySorted() }

/** A change log entry for a compact Event. */
export interface SaidChange {
  readonly revision: number
  readonly about: KubeObject
  /** Absent on the first occurrence. */
  readonly before?: BriefEvent
  readonly after: BriefEvent
}

const NO_PAGES: DiaryPages = emptySorted()

/** Seconds keep the keys small integers. An object that has not been created maps to 0. */
const secondOf = rememberedByText((time) => Math.floor((instantOf(time) ?? 0) / 1000))

const idOf = ({ metadata: { uid, namespace = 'default', name } }: KubeObject): string => uid || `${namespace}/${name}`

const pagesOfSecond = ({ pages }: Diary, { metadata }: KubeObject): DiaryPages =>
  getSorted(pages, secondOf(metadata.creationTimestamp ?? '')) ?? NO_PAGES

export function sayingsAbout(diary: Diary, about: KubeObject): Sayings {
  const { namespace = 'default', name } = about.metadata
  return getSorted(pagesOfSecond(diary, about), idOf(about)) ?? [namespace, name]
}

/** Adds a compact Event, or replaces the one that it repeats. */
export function withBrief(diary: Diary, about: KubeObject, before: BriefEvent | undefined, brief: BriefEvent): Diary {
  const sayings = withSaying(sayingsAbout(diary, about), brief, before?.revision)
  const ofSecond = setSorted(pagesOfSecond(diary, about), idOf(about), sayings)
  const second = secondOf(about.metadata.creationTimestamp ?? '')
  return { pages: setSorted(diary.pages, second, ofSecond), written: diary.written }
}
