/**
 * Events as the store keeps them: a page for each object, with what was said of it in few words. Five are written for every Pod and hardly
 * one is ever read, so whole Events are worked out, and put in the order of their keys, when somebody looks (see read-diary.ts).
 *
 * Upstream: nothing; but large clusters give their Events an etcd of their own (--etcd-servers-overrides)
 */
import type { KubeObject, ResourceName } from '../api/object.ts'
import type { BriefEvent } from '../kinds/core/event/brief.ts'
import { type Sayings, withSaying } from '../kinds/core/event/sayings.ts'
import { rememberedByText } from '../std/remembered.ts'
import { emptySorted, getSorted, type Sorted, setSorted } from '../std/sorted.ts'
import { instantOf } from '../std/time.ts'

export const EVENTS: ResourceName = 'events'

/** By uid; what is not there yet has none, and stands by its key. */
export type DiaryPages = Sorted<Sayings>

export interface Diary {
  /** By the second in which the objects were made: most is said of what is new, so it is written at the end, where others were just before. */
  readonly pages: Sorted<DiaryPages, number>
  /** Events that people wrote or edited, by their keys. */
  readonly written: Sorted<KubeObject>
}

export const EMPTY_DIARY: Diary = { pages: emptySorted(), written: emptySorted() }

/** What was said of an object. */
export interface SaidChange {
  readonly revision: number
  readonly about: KubeObject
  /** Absent when it was said for the first time. */
  readonly before?: BriefEvent
  readonly after: BriefEvent
}

const NO_PAGES: DiaryPages = emptySorted()

/** Seconds, because they are small numbers, and of what is not there yet none. */
const secondOf = rememberedByText((time) => Math.floor((instantOf(time) ?? 0) / 1000))

const idOf = ({ metadata: { uid, namespace = 'default', name } }: KubeObject): string => uid || `${namespace}/${name}`

const pagesOfSecond = ({ pages }: Diary, { metadata }: KubeObject): DiaryPages =>
  getSorted(pages, secondOf(metadata.creationTimestamp ?? '')) ?? NO_PAGES

export function sayingsAbout(diary: Diary, about: KubeObject): Sayings {
  const { namespace = 'default', name } = about.metadata
  return getSorted(pagesOfSecond(diary, about), idOf(about)) ?? [namespace, name]
}

/** The diary with something said: for the first time, or in place of what it says again. */
export function withBrief(diary: Diary, about: KubeObject, before: BriefEvent | undefined, brief: BriefEvent): Diary {
  const sayings = withSaying(sayingsAbout(diary, about), brief, before?.revision)
  const ofSecond = setSorted(pagesOfSecond(diary, about), idOf(about), sayings)
  const second = secondOf(about.metadata.creationTimestamp ?? '')
  return { pages: setSorted(diary.pages, second, ofSecond), written: diary.written }
}
