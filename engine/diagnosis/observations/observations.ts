/** What `why` points out when nothing is faulty. Surveys, graders and the map never ask for it. */

import { isDeleting, type KubeObject } from '../../api/object.ts'
import type { Ingress, Pod, Service } from '../../api/types.generated.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { INGRESSES } from '../../controllers/ingress/ingress-class.ts'
import { listObjects } from '../../etcd/store.ts'
import { jsonAtPath } from '../../std/json-value.ts'
import { distinctBy } from '../../std/lists.ts'
import { runningPrograms } from '../applications/program.ts'
import { configurationObservations } from '../applications/unexpected-values.ts'
import { type Attempt, attemptOf, flagText, misuseChain, targetOf } from '../commands/attempt.ts'
import { commandsOfLine } from '../commands/line.ts'
import { unchangedWorkloadsIn } from '../commands/messages.ts'
import { podOf } from '../commands/pods.ts'
import { emptyVariableChain } from '../commands/typing.ts'
import { inertObjectGap } from '../gaps/controllers.ts'
import { notesAbout, unpinnedHostPathOf } from '../gaps/notes.ts'
import { ignoredSettingGap, standInGap } from '../gaps/programs.ts'
import { clusterNodes, eventsAbout } from '../lookup/cluster-state.ts'
import { type Chain, type Link, withDistinctRoots } from '../model/chain.ts'
import { controllingWorkload, topWorkloadOf, WORKLOAD_RESOURCES, workloadReference } from '../model/pod-owner.ts'
import { type CommandSubject, type ObjectReference, referenceTo } from '../model/subject.ts'
import { referenceOfKind, servedKindNamed, storedObject } from '../refusals/sender.ts'
import { podContainersOf } from '../workloads/pods/pod-container.ts'
import { brokenLinks, LINKING_RESOURCES, unmountedVolumes } from './broken-links.ts'
import { containerMistakes } from './container-mistakes.ts'
import { unreadHelmValues } from './helm-values.ts'
import { ingressMistakes, serviceMistakes } from './route-mistakes.ts'
import { splitClaims } from './split-claims.ts'
import { isOrdinary, RESOURCES_WITH_STATES, stateObservations } from './states.ts'
import { unappliedManifests } from './unapplied.ts'

/** Limits the time of an answer in a large cluster. */
const MAX_OBJECTS = 50

/** That a stand-in runs is true of most of a user's own images, so it comes last. */
function asChains(links: readonly Link[]): readonly Chain[] {
  const rank = (link: Link): number => Number(link.cause.type === 'gap-in-program')
  return withDistinctRoots(links.toSorted((one, other) => rank(one) - rank(other)).map((link) => [link]))
}

/** The Pods whose configuration concerns the object: itself, its own, or for a ConfigMap or a Secret those beside it. */
function podsConcerning(
  world: World,
  stored: KubeObject,
  { resource, kind, namespace }: ObjectReference,
): readonly Pod[] {
  if (resource === 'pods') return [stored as Pod]
  const isData = resource === 'configmaps' || resource === 'secrets'
  if (!isData && !WORKLOAD_RESOURCES.has(kind)) return []
  const pods = listObjects(storeOf(world), 'pods', namespace).filter(
    (pod) => isData || topWorkloadOf(world, pod) === stored,
  )
  return distinctBy(pods, (pod) => pod.metadata.ownerReferences?.[0]?.uid ?? pod.metadata.uid).slice(0, MAX_OBJECTS)
}

/** What is probably written by mistake, although it need not cause a failure. */
export function mistakesIn(world: World, object: ObjectReference): readonly Link[] {
  const stored = storedObject(storeOf(world), object)
  if (!stored) return []
  if (object.resource === INGRESSES)
    return ingressMistakes(world, stored as Ingress).map((link) => ({ object, ...link }))
  if (object.resource === 'services')
    return serviceMistakes(world, stored as Service).map((link) => ({ object, ...link }))
  const isWorkload = WORKLOAD_RESOURCES.has(object.kind)
  return podsConcerning(world, stored, object)
    .filter((pod) => !isDeleting(pod))
    .flatMap((pod) => podContainersOf(world, pod))
    .flatMap(containerMistakes)
    .filter(({ cause, object: at }) => isWorkload || cause.type !== 'observed-mistake' || at?.kind === object.kind)
}

/** What a terminal mentions once in a note, which may have scrolled away. */
function notedCauses(world: World, stored: KubeObject): readonly Link['cause'][] {
  const { namespace = 'default', uid } = stored.metadata
  const hasSeveralNodes = clusterNodes(world).filter(({ spec }) => !spec?.unschedulable).length > 1
  const hasNodeName = jsonAtPath(controllingWorkload(world, stored), 'spec', 'template', 'spec', 'nodeName')
  const path = hasSeveralNodes && !hasNodeName && unpinnedHostPathOf(stored)
  const events = eventsAbout(world, namespace, new Set([uid])).filter(({ reason }) => reason === 'NotModelled')
  return [
    ...notesAbout(stored).map((note) => ({ type: 'gap-in-setting', note }) as const),
    ...events.map(({ message = '' }) => ({ type: 'gap-reported', notice: message }) as const),
    ...(path ? [{ type: 'observed-host-path', path } as const] : []),
  ]
}

function linksAbout(world: World, object: ObjectReference): readonly Link[] {
  const stored = storedObject(storeOf(world), object)
  if (!stored || isDeleting(stored)) return []
  const pods = podsConcerning(world, stored, object).filter((pod) => !isDeleting(pod))
  const programs = pods.flatMap((pod) => runningPrograms(world, pod))
  const containers = WORKLOAD_RESOURCES.has(object.kind) ? pods.flatMap((pod) => podContainersOf(world, pod)) : []
  const gaps = [
    inertObjectGap(world, stored, object),
    ...containers.map((container) => standInGap(container) ?? ignoredSettingGap(container, /./)),
  ]
  const edited = WORKLOAD_RESOURCES.has(object.kind) ? topWorkloadOf(world, stored) : stored
  const owner = edited === stored ? object : workloadReference(edited)
  const states = stateObservations(world, stored, object)
  const isRoutine = (link: Link): boolean => isOrdinary(link) || link.cause.type === 'observed-schedule'
  return [
    ...mistakesIn(world, object),
    ...gaps.filter((gap) => gap !== undefined),
    ...programs.flatMap(configurationObservations),
    ...states.filter((link) => !isRoutine(link)),
    ...splitClaims(world, stored, containers.length > 0 ? pods : []),
    ...brokenLinks(storeOf(world), edited, owner),
    ...unmountedVolumes(edited, owner, edited === stored ? pods : podsConcerning(world, edited, owner)),
    ...[stored, ...(containers.length > 0 ? pods : [])]
      .flatMap((one) => notedCauses(world, one))
      .map((cause) => ({ cause, object: owner, evidence: [] })),
    ...states.filter(isRoutine),
  ]
}

export const observationsOf = (world: World, objects: readonly ObjectReference[]): readonly Chain[] =>
  asChains(objects.slice(0, MAX_OBJECTS).flatMap((object) => linksAbout(world, object)))

const objectsIn = (world: World, namespace: string): readonly ObjectReference[] =>
  [
    ...RESOURCES_WITH_STATES,
    ...LINKING_RESOURCES,
    'networkpolicies.networking.k8s.io',
    'gateways.gateway.networking.k8s.io',
  ].flatMap((resource) => {
    const scope = servedKindNamed(storeOf(world), resource)?.namespaced ? namespace : undefined
    return listObjects(storeOf(world), resource, scope)
      .slice(0, MAX_OBJECTS)
      .map((object) => referenceTo(resource, object))
  })

/** The object that a command names, or those of the types that it lists. */
function displayedBy(attempt: Attempt): readonly ObjectReference[] {
  const { inquiry, store, kubectl, namespace } = attempt
  const pod = podOf(attempt)
  const target = pod ? workloadReference(pod) : targetOf(attempt)
  if (target) return [target]
  const types = (kubectl?.args[0] ?? '').split(',')
  const kinds = types.map((type) => servedKindNamed(store, type)?.kind)
  return objectsIn(inquiry.world, namespace).filter((object) =>
    types.includes('all') ? object.namespace !== undefined : kinds.includes(object.kind),
  )
}

function emptyLog(attempt: Attempt): readonly Link[] {
  const { name, subject, kubectl } = attempt
  const isFiltered = ['since', 'since-time', 'tail', 'previous'].some((flag) => kubectl?.flags.isSet(flag))
  if (name !== 'kubectl logs' || isFiltered || subject.output.trim() !== '' || /[|>&]/.test(subject.line)) return []
  const pod = podOf(attempt)
  return pod ? [{ cause: { type: 'observed-empty-log' }, object: workloadReference(pod), evidence: [] }] : []
}

function emptyJsonPath(attempt: Attempt): readonly Link[] {
  const { name, subject } = attempt
  const isEmpty = name === 'kubectl get' && subject.output.trim() === '' && !/[|>&`]|\$\(/.test(subject.line)
  return isEmpty && flagText(attempt, 'output').startsWith('jsonpath=') ? misuseChain(name, 'jsonpath-empty') : []
}

function unchangedWorkloads({ name, subject, store, namespace }: Attempt): readonly Link[] {
  if (name !== 'kubectl apply') return []
  return unchangedWorkloadsIn(subject.output).flatMap(({ type, name: workload }) => {
    const object = referenceOfKind(servedKindNamed(store, type)!, namespace, workload)
    return storedObject(store, object)
      ? { cause: { type: 'observed-template-unchanged' as const }, object, evidence: [] }
      : []
  })
}

/** What the last command has displayed comes first, and then the rest of its namespace. */
export function observationsAfter(
  world: World,
  command: CommandSubject | undefined,
  namespace: string,
): readonly Chain[] {
  const attempts = command
    ? (commandsOfLine(command.line, command) ?? []).map((typed) =>
        attemptOf({ world, asked: command, follow: () => [] }, command, typed),
      )
    : []
  const displayed = attempts
    .flatMap(displayedBy)
    .slice(0, MAX_OBJECTS)
    .flatMap((object) => linksAbout(world, object))
  const around = objectsIn(world, attempts.findLast(({ kubectl }) => kubectl)?.namespace ?? namespace).flatMap(
    (object) => linksAbout(world, object),
  )
  return asChains([
    ...((command && emptyVariableChain(command)) ?? []),
    ...attempts.flatMap(emptyLog),
    ...attempts.flatMap(emptyJsonPath),
    ...displayed.filter((link) => !isOrdinary(link)),
    ...(command ? unappliedManifests(world, command) : []),
    ...unreadHelmValues(storeOf(world), attempts.at(-1)?.namespace ?? namespace),
    ...displayed,
    ...around.filter((link) => !isOrdinary(link)),
    ...attempts.flatMap(unchangedWorkloads),
  ])
}
