/**
 * Reuses the fast-path node selector across Pods of one template, skipping PreFilter and PreScore while their inputs
 * are unchanged. A property test checks that the results are identical.
 */
import { forgetful } from '../std/remembered.ts'
import type { Situation } from './attempt.ts'
import type { Incoming } from './incoming.ts'
import type { Judge } from './judging.ts'
import type { Pod } from './objects.ts'
import type { AnyPlugin } from './plugin.ts'

/** The inputs that invalidate the whole cache. */
type Circumstances = Pick<Situation, 'profile' | 'services'> & Pick<Situation['snapshot'], 'facts' | 'choosy'>

interface Precedent {
  readonly pod: Pod
  readonly pick: Judge['pick'] & object
  /** The extra inputs that plugins declared. */
  readonly bases: readonly { readonly plugin: AnyPlugin; readonly basis: unknown }[]
}

let circumstances: Circumstances | undefined

/** Keyed by the spec object that Pods of a template share. */
let precedents = forgetful<Pod['spec'], Precedent>()

const isSame = ({ profile, services, snapshot }: Situation): boolean =>
  circumstances?.facts === snapshot.facts &&
  circumstances.services === services &&
  circumstances.choosy === snapshot.choosy &&
  circumstances.profile === profile

/** Assumes that both Pods have the same spec. */
const isOfOneTemplate = ({ spec, metadata: one }: Pod, { metadata: other }: Pod): boolean =>
  spec.nodeName === undefined &&
  one.labels === other.labels &&
  one.ownerReferences === other.ownerReferences &&
  one.namespace === other.namespace &&
  one.deletionTimestamp === other.deletionTimestamp

/** Returns the selector cached for the Pod's template, if it is still valid. */
export function precedentFor(situation: Situation, incoming: Incoming): Precedent['pick'] | undefined {
  if (!isSame(situation)) return undefined
  const { pod } = incoming
  if (pod.status?.nominatedNodeName) return undefined
  const known = precedents.get(pod.spec)
  if (!known || !isOfOneTemplate(known.pod, pod)) return undefined
  for (const { plugin, basis } of known.bases) if (plugin.goesBy!(incoming, situation) !== basis) return undefined
  return known.pick
}

export function setPrecedent(situation: Situation, incoming: Incoming, pick: Precedent['pick']): void {
  const { profile, services, snapshot } = situation
  if (!isSame(situation)) {
    circumstances = { profile, services, facts: snapshot.facts, choosy: snapshot.choosy }
    precedents = forgetful()
  }
  const { pod } = incoming
  const bases = profile.all.flatMap((plugin) => {
    const basis = plugin.goesBy?.(incoming, situation)
    return basis === undefined ? [] : { plugin, basis }
  })
  precedents.set(pod.spec, { pod, pick, bases })
}
