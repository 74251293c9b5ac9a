/** Turns a question into subjects, and diagnoses them. */

import { isDeleting, keyFor } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import { destinationOfUrl } from '../../cluster/traffic/graph/destination.ts'
import type { World } from '../../cluster/world.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import { isPodActive, isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { similarName } from '../../std/similar-name.ts'
import { diagnose } from '../diagnose.ts'
import { type Chain, type Link, rootOf } from '../model/chain.ts'
import { WORKLOAD_RESOURCES, workloadReference } from '../model/pod-owner.ts'
import { type HistorySubject, type ObjectReference, referenceTo, type Subject } from '../model/subject.ts'
import { observationsOf } from '../observations/observations.ts'
import { storedObject } from '../refusals/sender.ts'
import { POLICIES } from '../requests/policies/denials.ts'
import { allPodsOf } from '../workloads/failing-pods.ts'
import { podsOfWorkloads, withFailedPods } from './all-clear.ts'
import { findKind, findObjects, isVisibleIn, objectsOf } from './find-objects.ts'
import { distinctChains, type Findings, isKnown, type Topic, watchedCluster } from './findings.ts'
import { isQuestionError, type Question, type QuestionError } from './question.ts'
import { withSuspects } from './suspects.ts'

/** Where a question is asked. */
export interface Place {
  readonly namespace: string
  /** The Pod or the node whose shell it is. */
  readonly host?: ObjectReference | undefined
  readonly readFile?: (path: string) => string | undefined
}

type Outcome = Findings | QuestionError

export const findingsOf = (world: World, topic: Subject): Findings =>
  withSuspects(world, { topic, chains: diagnose(world, topic) })

const chainsOfAll = (world: World, objects: readonly ObjectReference[]): readonly Chain[] =>
  distinctChains(objects.flatMap((object) => diagnose(world, { type: 'object', object })))

const historyOf = (pod: ObjectReference, question: HistorySubject['question']): HistorySubject => ({
  type: 'history',
  pod,
  question,
})

function hasRestarted(world: World, { namespace, name }: ObjectReference): boolean {
  const status = getObject(world.server.store, 'pods', keyFor(namespace, name))?.status
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  return containers.some(({ restartCount = 0 }) => restartCount > 0)
}

/** The findings of the survey that pass through the objects or their Pods. A Pod that is Ready may still fail at its work. */
function surveyedChainsOf(world: World, objects: readonly ObjectReference[]): readonly Chain[] {
  const namespace = objects[0]?.namespace
  if (namespace === undefined) return []
  const asked = [...objects, ...podsOfWorkloads(world, objects).map((pod) => workloadReference(pod))]
  const isAsked = ({ object }: Link): boolean =>
    asked.some(
      (one) => one.resource === object?.resource && one.namespace === object.namespace && one.name === object.name,
    )
  return diagnose(world, watchedCluster(namespace)).filter((chain) => chain.some(isAsked))
}

export function findingsAbout(world: World, topic: Topic, objects: readonly ObjectReference[]): Findings {
  const own = chainsOfAll(world, objects)
  const chains = own.length > 0 ? own : surveyedChainsOf(world, objects)
  const findings = { topic, chains, observations: chains.length > 0 ? [] : observationsOf(world, objects) }
  return withFailedPods(world, withSuspects(world, findings), objects[0]?.namespace, objects)
}

function aboutObjects(world: World, objects: readonly ObjectReference[]): Findings {
  const findings = findingsAbout(world, { type: 'named', objects }, objects)
  const pod = objects.find(({ resource }) => resource === 'pods')
  if (findings.chains.length > 0 || !pod) return findings
  if (hasRestarted(world, pod)) return { ...findings, history: diagnose(world, historyOf(pod, 'restarted')) }
  // The scheduler's reasons are for `placed`. Here they would look like a problem.
  const placement = diagnose(world, historyOf(pod, 'placed')).filter(isKnown)
  return { ...findings, history: placement.slice(0, 1).map((chain) => chain.slice(0, 1)) }
}

function aboutKind(world: World, kind: ServedKind, namespace: string): Findings {
  const objects = objectsOf(world, kind).filter((object) => isVisibleIn(namespace, object))
  const topic: Topic = {
    type: 'kind',
    kind: kind.kind,
    namespace: kind.namespaced ? namespace : undefined,
    count: objects.length,
  }
  return findingsAbout(world, topic, objects)
}

const hasRecord = (chain: Chain): boolean => isKnown(chain) && rootOf(chain).cause.type !== 'pod-without-record'

/** A name that no object has may be that of a Pod that is gone. */
function aboutName(
  world: World,
  kind: ServedKind | undefined,
  name: string,
  namespace: string,
  question: Question,
): Outcome {
  const { event } = question
  const mayBePod = !kind || (kind.kind === 'Pod' && kind.group === '')
  if (event && !mayBePod) return { error: 'event-without-pod' }
  const found = findObjects(world, kind, name, namespace)
  const pod: ObjectReference = { resource: 'pods', kind: 'Pod', name, namespace }
  if (!isQuestionError(found) && !event) return aboutObjects(world, found)
  const hasPod = !isQuestionError(found) && found.some(({ resource }) => resource === 'pods')
  if (event && hasPod) return findingsOf(world, historyOf(pod, event))
  const past = mayBePod ? findingsOf(world, historyOf(pod, event ?? 'removed')) : undefined
  if (past?.chains.some(hasRecord)) return past
  return isQuestionError(found) ? found : { error: 'event-without-pod' }
}

function aboutWords(world: World, question: Question, namespace: string): Outcome {
  const [first = '', second] = question.words
  const [kindWord = '', name] = second === undefined ? first.split(/\/(.*)/s) : [first, second]
  const kind = findKind(world, kindWord)
  if (name) return isQuestionError(kind) ? kind : aboutName(world, kind, name, namespace, question)
  const named = aboutName(world, undefined, kindWord, namespace, question)
  const isKindAlone = isQuestionError(named) && !isQuestionError(kind) && !question.event
  return isKindAlone ? aboutKind(world, kind, namespace) : named
}

const URL_PATTERN = /^[a-z]+:\/\//i
const HOST_AND_PORT = /^[\w.-]+:\d+(\/.*)?$/

/** `HOST:PORT` alone is a connection, and with a path an HTTP request. */
export function urlOf(word: string): string | undefined {
  if (URL_PATTERN.test(word)) return word
  const match = HOST_AND_PORT.exec(word)
  return match ? `${match[1] ? 'http' : 'tcp'}://${word}` : undefined
}

/** A ready Pod if it has one, because a Pod that has not started sends nothing. */
function podOfWorkload(world: World, workload: ObjectReference): ObjectReference | QuestionError {
  const pods = allPodsOf(world, storedObject(world.server.store, workload)!).filter((pod) => !isDeleting(pod))
  const pod = pods.find(isPodReady) ?? pods.find(isPodActive) ?? pods.at(-1)
  return pod ? workloadReference(pod) : { error: 'sender-without-pod', word: `${workload.kind}/${workload.name}` }
}

/** `NAME` or `NAMESPACE/NAME` of a Pod or a workload, or `KIND/NAME`, which may also be a node. */
function senderOf(world: World, word: string, namespace: string): ObjectReference | QuestionError {
  const [prefix = '', name = ''] = word.includes('/') ? word.split(/\/(.*)/s) : [namespace, word]
  const named = word.includes('/') ? findKind(world, prefix) : undefined
  const isSenderKind = named && !isQuestionError(named) && (named.kind === 'Node' || WORKLOAD_RESOURCES.has(named.kind))
  if (named && !isSenderKind && !getObject(world.server.store, 'namespaces', prefix))
    return { error: 'invalid-sender', word }
  const kinds = isSenderKind
    ? [named]
    : ['pods', ...WORKLOAD_RESOURCES.values()].map((resource) => findKind(world, resource))
  const results = kinds.map((kind) =>
    isQuestionError(kind) ? kind : findObjects(world, kind, name, isSenderKind ? namespace : prefix),
  )
  const found = results.find((result) => !isQuestionError(result)) ?? results[0]!
  if (isQuestionError(found)) return found
  const sender = found[0]!
  return sender.kind === 'Pod' || sender.kind === 'Node' ? sender : podOfWorkload(world, sender)
}

function isOverloadOf(url: string, chain: Chain): boolean {
  const { cause } = chain[0]!
  const isSameHost = cause.type === 'traffic-fails' && destinationOfUrl(cause.url).host === destinationOfUrl(url).host
  return isSameHost && rootOf(chain).cause.type === 'server-cannot-keep-up'
}

function aboutRequest(world: World, url: string, question: Question, place: Place): Outcome {
  if (question.event) return { error: 'event-without-pod' }
  const namespace = question.namespace ?? place.namespace
  const from = question.from ? senderOf(world, question.from, namespace) : place.host
  if (from && isQuestionError(from)) return from
  const findings = findingsOf(world, { type: 'request', url, namespace, ...(from && { from }) })
  const underLoad = diagnose(world, { type: 'traffic' }).filter((chain) => isOverloadOf(url, chain))
  if (underLoad.length > 0) return { ...findings, chains: [...underLoad, ...findings.chains] }
  // The user may be asking why a policy does not stop the request.
  const [policy] = findings.chains.length > 0 ? [] : listObjects(world.server.store, POLICIES)
  const ofPolicy = observationsOf(world, policy ? [referenceTo(POLICIES, policy)] : [])
  return { ...findings, observations: [...(findings.observations ?? []), ...ofPolicy] }
}

function aboutFile(world: World, path: string, { readFile }: Place): Outcome {
  const text = readFile?.(path)
  return text === undefined
    ? { error: 'unreadable-file', word: path }
    : findingsOf(world, { type: 'manifest', text, path })
}

export function investigate(world: World, question: Question, place: Place): Outcome {
  const { words, namespace, from, file } = question
  const namespaces = listObjects(world.server.store, 'namespaces').map(({ metadata }) => metadata.name)
  if (namespace !== undefined && !namespaces.includes(namespace))
    return { error: 'unknown-namespace', word: namespace, similar: similarName(namespace, namespaces) }
  const url = urlOf(words[0] ?? '')
  if (url) return aboutRequest(world, url, question, place)
  if (from !== undefined) return { error: 'from-without-address' }
  if (file !== undefined) return aboutFile(world, file, place)
  if (words.length === 0) return withFailedPods(world, findingsOf(world, watchedCluster(namespace)), namespace)
  return aboutWords(world, question, namespace ?? place.namespace)
}
