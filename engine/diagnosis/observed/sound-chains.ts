/**
 * Keeps the diagnosis of an observed world to what is known. A subject that needs something that was not read gets the cause `unread`. Where
 * the diagnosis has no cause and the object reports a failure, its report is the cause.
 */

import { keyFor } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { getObject, lenientStore } from '../../etcd/store.ts'
import { orUnread } from '../lookup/observed.ts'
import type { Cause } from '../model/cause.ts'
import { type Chain, type Link, rootOf } from '../model/chain.ts'
import { describeShows } from '../model/evidence.ts'
import type { ObjectReference, Subject } from '../model/subject.ts'
import { failureOf, lastWordsOf, type OwnReport, podWarningOf } from './own-reports.ts'

/** These are concluded from finding nothing, so a report of a failure overrules them. */
const DEFAULT_CAUSES: readonly Cause['type'][] = ['unknown', 'unread', 'pod-starting', 'workload-progressing']

const endsIn = (chain: Chain, ...types: readonly Cause['type'][]): boolean => types.includes(rootOf(chain).cause.type)

function reportAbout(world: World, reference: ObjectReference, chains: readonly Chain[]): OwnReport | undefined {
  const { resource, namespace, name } = reference
  const object = getObject(lenientStore(storeOf(world)), resource, keyFor(namespace, name))
  if (!object) return undefined
  const has = (type: Cause['type']): boolean => chains.some((chain) => endsIn(chain, type))
  return (
    failureOf(world, resource, object) ??
    (has('unknown') ? lastWordsOf(world, object) : undefined) ??
    (has('unread') && resource === 'pods' ? podWarningOf(world, object as Pod) : undefined)
  )
}

function reportedLink(report: OwnReport, object: ObjectReference | undefined, chains: readonly Chain[]): Link {
  const [lookup] = chains.map(rootOf).flatMap(({ cause }) => (cause.type === 'unread' ? cause.lookup : []))
  const evidence = object && report.reason ? [describeShows(object, report.reason)] : []
  return { cause: { type: 'reported', ...report, lookup }, ...(object && { object }), evidence }
}

export function soundChains(world: World, subject: Subject, diagnose: () => readonly Chain[]): readonly Chain[] {
  // The links before an unread cause may claim what only that cause could show.
  const chains = orUnread(diagnose).map((chain) => (endsIn(chain, 'unread') ? [rootOf(chain)] : chain))
  if (!chains.every((chain) => endsIn(chain, ...DEFAULT_CAUSES))) return chains
  const symptoms = chains.find((chain) => endsIn(chain, 'unknown'))?.slice(0, -1) ?? []
  if (subject.type === 'refusal' && chains.length > 0)
    return [[...symptoms, reportedLink({ reason: '', message: subject.message }, subject.from, chains)]]
  const report = subject.type === 'object' && reportAbout(world, subject.object, chains)
  return report ? [[...symptoms, reportedLink(report, subject.object, chains)]] : chains
}
