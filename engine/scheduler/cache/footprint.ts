/**
 * The scheduler cache's view of a Pod: its resource usage, labels, affinity and priority. Pods from one template share
 * one record, so a node stores only a key and a pointer per Pod. Topology spread and affinity count groups of identical
 * Pods instead of individual Pods.
 */
import type { Labels } from '../../api/selector.ts'
import { rememberedForAlike } from '../alike.ts'
import type { Affinity, Pod } from '../objects.ts'
import { type Load, loadOf } from './load.ts'

/** The fields of a Pod that other Pods' constraints match against. */
export interface Looks {
  readonly namespace: string
  readonly labels: Labels
  /** The Pod is terminating, so topology spread ignores it. */
  readonly leaving: boolean
  readonly podAffinity?: Affinity['podAffinity']
  readonly podAntiAffinity?: Affinity['podAntiAffinity']
}

/** Equal for Pods with equal attributes. */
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

export const isChoosy = ({ looks }: Footprint): boolean =>
  looks.podAffinity !== undefined || looks.podAntiAffinity !== undefined

const sameText = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

export const sameFootprint = (one: Footprint, other: Footprint): boolean =>
  one === other || (one.crowd === other.crowd && sameText(one.load, other.load))
