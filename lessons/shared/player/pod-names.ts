/** Makes the generated names of Pods easier to read. The hash of a Pod's template is left out, and the Pod's colour stands for it. */
import { type ComponentChildren, h } from 'preact'
import type { RunFrames } from '#engine/check/model/run-frames.ts'

/** Kubernetes generates both parts from these characters. */
const TEMPLATE_HASH = /-[4-9bcdf]{8,10}-(?=[2-9b-z]{5}$)/

/** The classes `tone-0` to `tone-2`. */
const TONES = 3

/** `web-57975b6667-lslq7` becomes `web-…lslq7`. */
export const shortName = (name: string): string => name.replace(TEMPLATE_HASH, '-…')

/** A sentence with its code, in which the name of a Pod is short. A command keeps the whole name. */
export const proseWithPods = (text: string): ComponentChildren =>
  text.split(/`([^`]+)`/).map((part, index) => {
    if (index % 2 === 0) return part
    const isPod = !part.includes(' ') && TEMPLATE_HASH.test(part)
    return isPod ? h('code', { class: 'player-pod-name', title: part }, shortName(part)) : h('code', null, part)
  })

const groupOf = (name: string): string => name.replace(/-[^-]*$/, '')

/** The class of each Pod's colour. In alphabetical order, the revisions of a workload are neighbours, so their colours differ. */
export function podTonesOf({ pods }: RunFrames): ReadonlyMap<string, string> {
  const groups = [...new Set(pods.map(({ label }) => groupOf(label)))].sort()
  return new Map(pods.map(({ label }) => [label, `tone-${groups.indexOf(groupOf(label)) % TONES}`]))
}
