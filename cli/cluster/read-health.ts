/** Asks the diagnosis what is failing in a real cluster now, among some of its objects. */
import { allServed, resourceNameOf } from '../../engine/api/schema-table.ts'
import type { ObjectName } from '../../engine/check/model/applications/cluster-listing.ts'
import type { LiveFailure, LiveHealth } from '../../engine/check/model/applications/cluster-snapshot.ts'
import type { World } from '../../engine/cluster/world.ts'
import { type Chain, withDistinctRoots } from '../../engine/diagnosis/model/chain.ts'
import { investigateObserved } from '../../engine/diagnosis/questions/observed.ts'
import { isQuestionError } from '../../engine/diagnosis/questions/question.ts'
import { answerOf } from '../../engine/diagnosis/text/answer.ts'
import type { Lookup } from '../../engine/etcd/coverage.ts'
import { uniqueSorted } from '../../engine/std/lists.ts'
import { observe } from './observe.ts'
import type { ClusterReader } from './reader.ts'

interface Examined {
  readonly object: ObjectName
  readonly problems: readonly Chain[]
  readonly unread: readonly Lookup[]
}

const resourceOf = ({ kind }: ObjectName): string => resourceNameOf(allServed().find((one) => one.kind === kind)!)

/** Nearly every answer needs the Pods and the Events too. */
const firstLookupsOf = (object: ObjectName): readonly Lookup[] =>
  [resourceOf(object), 'pods', 'events'].map((resource) => ({ resource, namespace: object.namespace }))

function examine(world: World, object: ObjectName): Examined {
  const answer = investigateObserved(world, { words: [resourceOf(object), object.name] }, object.namespace)
  // The object may have been deleted since it was first read.
  return isQuestionError(answer) ? { object, problems: [], unread: [] } : { object, ...answer }
}

function failureOf(object: ObjectName, chain: Chain): LiveFailure {
  const { cause, steps, fix } = answerOf(chain, 'en')
  return { object, rootCause: cause, symptoms: steps.slice(0, -1).map(({ statement }) => statement), fix }
}

/** @param objects They are of built-in kinds. */
export async function readHealth(reader: ClusterReader, objects: readonly ObjectName[]): Promise<LiveHealth> {
  const { answer } = await observe(reader, {
    first: objects.flatMap(firstLookupsOf),
    ask: (world) => objects.map((object) => examine(world, object)),
    unreadIn: (examined) => examined.flatMap(({ unread }) => unread),
  })
  const distinct = new Set(withDistinctRoots(answer.flatMap(({ problems }) => problems)))
  return {
    failures: answer.flatMap(({ object, problems }) =>
      problems.filter((chain) => distinct.delete(chain)).map((chain) => failureOf(object, chain)),
    ),
    unread: uniqueSorted(answer.flatMap(({ unread }) => unread).map(({ resource }) => resource.split('.')[0]!)),
  }
}
