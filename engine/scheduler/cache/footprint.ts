/**
 * What a Pod is to the node it is on and to other Pods. All Pods of a template leave the same one, so a node keeps no more of a Pod than
 * its name and a pointer. Rules between Pods (spread, affinity) ask how many Pods of some description are where: they are answered for
 * crowds of Pods that look the same, not for a hundred thousand Pods.
 */
import type { Labels } from '../../api/selector.ts'
import { rememberedForAlike } from '../alike.ts'
import type { Affinity, Pod } from '../objects.ts'
import { type Load, loadOf } from './load.ts'

/** What others see of a Pod. */
export interface Looks {
  readonly namespace: string
  readonly labels: Labels
  /** It is being deleted: spreading does not count it any more. */
  readonly leaving: boolean
  readonly podAffinity?: Affinity['podAffinity']
  readonly podAntiAffinity?: Affinity['podAntiAffinity']
}

/** The same for Pods that look the same. */
export type CrowdKey = string

export interface Footprint {
  readonly load: Load
  readonly crowd: CrowdKey
  readonly looks: Looks
  readonly priority: number
}

const NO_LABELS: Labels = {}

function textOfLabels(labels: Labels): string {
  let text = ''
  for (const name in labels) text += `${name}=${labels[name]},`
  return text
}

function crowdOf({ namespace, labels, leaving, podAffinity, podAntiAffinity }: Looks): CrowdKey {
  const terms = podAffinity || podAntiAffinity ? JSON.stringify([podAffinity ?? null, podAntiAffinity ?? null]) : ''
  return `${namespace};${textOfLabels(labels)};${leaving ? 'leaving' : ''};${terms}`
}

function looksOf({ metadata, spec }: Pod): Looks {
  const { podAffinity, podAntiAffinity } = spec.affinity ?? {}
  return {
    namespace: metadata.namespace ?? '',
    labels: metadata.labels ?? NO_LABELS,
    leaving: metadata.deletionTimestamp !== undefined,
    ...(podAffinity && { podAffinity }),
    ...(podAntiAffinity && { podAntiAffinity }),
  }
}

export const footprintOf = rememberedForAlike((pod): Footprint => {
  const looks = looksOf(pod)
  return { load: loadOf(pod), crowd: crowdOf(looks), looks, priority: pod.spec.priority ?? 0 }
})

/** It wants others near or away. */
export const isChoosy = ({ looks }: Footprint): boolean =>
  looks.podAffinity !== undefined || looks.podAntiAffinity !== undefined

const sameText = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

export const sameFootprint = (one: Footprint, other: Footprint): boolean =>
  one === other || (one.crowd === other.crowd && sameText(one.load, other.load))
