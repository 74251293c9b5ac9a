/**
 * Handles objects that manifests refer to and the input lacks: each is reported or assumed to exist, and gets a placeholder with made-up
 * content. The results are added to the `ClusterSetup`. A generated object, or producer, is a ConfigMap or Secret that is created at run
 * time for a manifest, as by an operator.
 */

import type { LimitRange, StatefulSet } from '../../../api/types.generated.ts'
import { groupBy } from '../../../std/group-by.ts'
import { type JsonObject, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { compareQuantities, parseQuantity, quantityOf, quantityText } from '../../../std/quantity.ts'
import { type IntendedObject, missingObjectRule } from '../../findings/cluster/missing-object.ts'
import { createFinding } from '../../findings/rule.ts'
import { PLATFORM_CONFIG_MAPS } from '../../knowledge/platform-config-maps.ts'
import { changeOfLink, unlessTakenOver } from '../../load/absence/link-change.ts'
import { isListedAsAbsent, proofOfAbsence, statesClasses } from '../../load/absence/presence.ts'
import { type AbsenceEvidence, judgeAbsence } from '../../load/absence/verdict.ts'
import { referencesWithCustomWorkloads } from '../../load/references/custom-workloads.ts'
import { targetTitle } from '../../load/references/edge.ts'
import { creatorByName } from '../../load/references/operators.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { locationIn, pathText, titleOf } from '../../model/objects/identity.ts'
import { breaksLink, type LinkChange } from '../../model/objects/link-change.ts'
import type { Reference, ReferencedKind } from '../../model/objects/references.ts'
import {
  acceptsAsPresent,
  environmentDefinesAll,
  isNamedAfterRelease,
  type MissingObjectOptions,
  mayBeInUnreadInput,
  mayHaveNewOwner,
  ownCreatorOf,
  peerCreatorOf,
  slipIn,
} from './absence.ts'
import {
  ALWAYS_PRESENT,
  counterpartInOwnTier,
  intendedObject,
  isNearMiss,
  nameInOtherReferences,
  renamedObject,
} from './intended-objects.ts'
import {
  type ConfigMapOrSecret,
  checkKeys,
  placeholderData,
  producedKeys,
  producersOf,
  reportMissingKeys,
} from './missing-keys.ts'
import { addAssumption, addLack, addPlaceholder } from './planning.ts'
import { hasVolumesOfClass, standInClass } from './storage.ts'

export const isAlwaysPresent = ({ kind, name }: { readonly kind: string; readonly name: string }): boolean =>
  getOwn<readonly string[]>(ALWAYS_PRESENT, kind)?.includes(name) === true

const PLACEHOLDER_CLAIM_SIZE = quantityOf('1Gi')

/** The size nearest to the usual one that all LimitRanges of the namespace allow. A larger claim would use up a ResourceQuota. */
function claimSizeIn({ knownObjects }: ClusterSetup, namespace: string): string {
  const limits = knownObjects
    .allInNamespace<LimitRange>('LimitRange', namespace)
    .flatMap(({ object }) => object.spec?.limits ?? [])
    .filter(({ type }) => type === 'PersistentVolumeClaim')
  let size = PLACEHOLDER_CLAIM_SIZE
  for (const { min, max } of limits) {
    const least = parseQuantity(String(min?.storage ?? ''))
    const most = parseQuantity(String(max?.storage ?? ''))
    if (least && compareQuantities(size, least) < 0) size = least
    if (most && compareQuantities(size, most) > 0) size = most
  }
  return quantityText(size)
}

/** A placeholder suits its user. For example, admission refuses a Pod whose `priority` is not the value of its PriorityClass. */
function placeholderObjectFor(setup: ClusterSetup, references: readonly Reference[]): JsonObject {
  const { kind, name, namespace, from, path } = references[0]!
  const podField = (field: string): JsonValue | undefined =>
    jsonAtPath(from.object, ...path.slice(0, -1).map(String), field)
  const object = { apiVersion: 'v1', kind, metadata: { name, ...(namespace && { namespace }) } }
  switch (kind) {
    case 'ConfigMap':
    case 'Secret':
      return { ...object, data: placeholderData(references) }
    case 'IngressClass':
      return { ...object, apiVersion: 'networking.k8s.io/v1', spec: { controller: 'kubefold.example/assumed' } }
    case 'PersistentVolumeClaim':
      return {
        ...object,
        spec: { accessModes: ['ReadWriteMany'], resources: { requests: { storage: claimSizeIn(setup, namespace) } } },
      }
    case 'PriorityClass': {
      const preemptionPolicy = podField('preemptionPolicy')
      const value = podField('priority') ?? 0
      return { ...object, apiVersion: 'scheduling.k8s.io/v1', value, ...(preemptionPolicy && { preemptionPolicy }) }
    }
    case 'RuntimeClass': {
      const podFixed = podField('overhead')
      return { ...object, apiVersion: 'node.k8s.io/v1', handler: 'runc', ...(podFixed && { overhead: { podFixed } }) }
    }
    case 'StorageClass':
      return standInClass(name)
    default:
      return object
  }
}

/** The kinds that hold keys, with the name that RBAC rules use for them. */
const DATA_RESOURCES: Partial<Readonly<Record<ReferencedKind, string>>> = { ConfigMap: 'configmaps', Secret: 'secrets' }

/** The assumption that an object exists, with the reason. */
type Existence = Pick<Assumption, 'type' | 'message'>

export const ASSUMED_TO_EXIST: Existence = {
  type: 'assumed-to-exist',
  message: 'These objects are not in the input and were assumed to exist in the cluster.',
}

const mayBeCreatedBy = (creator: string | undefined): Existence | undefined =>
  creator ? { message: `These objects are not in the input; ${creator} may create them.` } : undefined

/** Why the object probably exists although the input lacks it. Undefined if nothing in the input explains it. */
function explainedExistence(
  setup: ClusterSetup,
  { kind, namespace, name }: Reference,
  options: MissingObjectOptions,
): Existence | undefined {
  const platform = kind === 'ConfigMap' && PLATFORM_CONFIG_MAPS.find((known) => known.name === name)
  if (platform) return { message: `These objects are not in the input; ${platform.product} creates them.` }
  const resource = DATA_RESOURCES[kind]
  const creator = resource && ownCreatorOf(setup, { resource, namespace, names: [name] })
  if (creator) return mayBeCreatedBy(creator)
  if (options.neighbours?.has(kind, namespace, name))
    return {
      message: 'These objects are defined by another application in the input, which was assumed to be deployed first.',
    }
  return mayBeInUnreadInput(options, name) ? ASSUMED_TO_EXIST : undefined
}

/** Secrets, classes and the like are often created outside the repository. A ConfigMap rarely is, except in kube-system. */
const isOftenCreatedByHand = ({ kind, namespace }: Reference): boolean =>
  kind !== 'ConfigMap' || namespace === 'kube-system'

/** `uncreatedNamespace` is the destination of an Argo CD Application without `CreateNamespace=true`. */
const isArgoDestination = ({ delivery }: ClusterSetup, { kind, name }: Reference): boolean =>
  kind === 'Namespace' && name === delivery?.uncreatedNamespace

/** Whether the application brings its own storage, and no other application has the claim. */
function definesOtherClaims(
  { input }: ClusterSetup,
  { kind, namespace, name }: Reference,
  { neighbours }: MissingObjectOptions,
): boolean {
  const sets = input.allInNamespace<StatefulSet>('StatefulSet', namespace)
  const hasTemplates = sets.some(({ object }) => object.spec?.volumeClaimTemplates?.length)
  return (hasTemplates || input.allInNamespace(kind, namespace).length > 0) && !neighbours?.has(kind, namespace, name)
}

const isExpectedClaim = (setup: ClusterSetup, reference: Reference, options: MissingObjectOptions): boolean =>
  reference.kind === 'PersistentVolumeClaim' &&
  !options.isIncomplete &&
  (options.peers !== undefined || definesOtherClaims(setup, reference, options))

/** Public images need none. So a pull Secret that a change deletes, or that self-contained files lack, gets only a warning. */
const isPullSecret = ({ path }: Reference): boolean => path.includes('imagePullSecrets')

/**
 * The evidence that the object is missing from the cluster too, and the assumption to list unless that is an error.
 *
 * Secrets are often created by hand, but ConfigMaps rarely are, so weaker evidence is enough for those: the chart names the object after
 * its release and does not render it, or Flux or Argo CD deploys other objects of that kind to the namespace. That does not apply in
 * kube-system, or to a ConfigMap that another application or a known platform provides.
 */
function evidenceAbout(
  setup: ClusterSetup,
  reference: Reference,
  options: MissingObjectOptions,
): Omit<AbsenceEvidence, 'hasNearMiss'> & { readonly existence: Existence } {
  const { peers } = options
  const { kind, namespace, name } = reference
  const resource = DATA_RESOURCES[kind]
  const mayBeNeedless = setup.isSelfContained === true && !setup.isDescribed && isPullSecret(reference)
  const isUnlisted = !mayBeNeedless && isListedAsAbsent(setup, reference)
  const isByHand = !isUnlisted && isOftenCreatedByHand(reference)
  const explained = isByHand ? undefined : explainedExistence(setup, reference, options)
  const belongsInInput = !isByHand && !explained
  const byPeer = belongsInInput
    ? mayBeCreatedBy(resource && peerCreatorOf(setup, { resource, namespace, names: [name] }, options))
    : undefined
  const isForgotten = peers?.isProbablyForgotten(targetTitle(reference)) === true
  const isInputComplete = (): boolean =>
    isForgotten || isNamedAfterRelease(options, name) || environmentDefinesAll(options, kind, namespace)
  return {
    isKnownAbsent: !explained && (isUnlisted || (belongsInInput && isInputComplete())),
    isExpected:
      belongsInInput ||
      mayBeNeedless ||
      isForgotten ||
      (statesClasses(setup, reference) && !explainedExistence(setup, reference, options)) ||
      isExpectedClaim(setup, reference, options) ||
      isArgoDestination(setup, reference),
    mayBeCreated: !belongsInInput || byPeer !== undefined,
    existence: isByHand ? ASSUMED_TO_EXIST : (explained ?? byPeer ?? ASSUMED_TO_EXIST),
  }
}

/** The worst that the change under test does to one of the references, which all have the same target. */
function changeOfReferences(
  setup: ClusterSetup,
  references: readonly Reference[],
  options: MissingObjectOptions,
): LinkChange | undefined {
  const { kind, namespace, name } = references[0]!
  if (!options.changedObjects || options.neighbours?.has(kind, namespace, name)) return undefined
  const target = { kind, namespace, name }
  const changes = references.map(({ from, path }) => changeOfLink(options.changedObjects, { from, path, target }))
  const change = changes.find(breaksLink) ?? changes.find(Boolean)
  if (change === 'broken' && references.every(isPullSecret)) return 'may-be-optional'
  return unlessTakenOver(change, () =>
    mayHaveNewOwner(setup, { resource: `${kind.toLowerCase()}s`, namespace, names: [name] }, options),
  )
}

/**
 * @param references All references to one missing object.
 * @param otherSpelling What other references name instead, or the object of another stage. It only suggests a mistake.
 */
function reportMissingObject(
  setup: ClusterSetup,
  references: readonly Reference[],
  first: Reference,
  options: MissingObjectOptions,
  otherSpelling: IntendedObject | undefined,
): void {
  const target = targetTitle(first)
  const resource = DATA_RESOURCES[first.kind]
  const createdAtRunTime = mayBeCreatedBy(resource && creatorByName(setup.input, resource, first))
  if (createdAtRunTime)
    return addAssumption(setup, first.from, first.path, { topic: 'objects', subject: target, ...createdAtRunTime })
  const slip = slipIn(setup, { from: first.from, target: first, purpose: 'dependency' }, options)
  const intended = slip ?? intendedObject(setup, references, options)
  const suggested = intended ?? otherSpelling
  const change = changeOfReferences(setup, references, options)
  const { existence, ...evidence } = evidenceAbout(setup, first, options)
  const verdict = judgeAbsence({
    ...evidence,
    hasSlip: slip !== undefined,
    change,
    hasNearMiss: isNearMiss(intended, first.name),
    ...(suggested && { isExpected: true }),
  })
  const blocking = references.filter(({ podsStartWithoutIt }) => !podsStartWithoutIt)
  if (verdict === 'error') for (const { from } of blocking) addLack(setup, from, target)
  else addAssumption(setup, first.from, first.path, { topic: 'objects', subject: target, ...existence })
  if (verdict === 'assumption') return
  const users = new Set(references.map(({ from }) => from))
  setup.findings.push(
    createFinding(missingObjectRule, locationIn(first.from, first.path), {
      type: 'not-in-input',
      user: titleOf(first.from),
      field: pathText(first.path),
      kind: first.kind,
      target,
      isDescribed: Boolean(setup.isDescribed),
      isAssumedToExist: verdict === 'warning',
      ...proofOfAbsence(setup, first, change),
      ...(isArgoDestination(setup, first) && { isArgoDestination: true }),
      otherUsers: [...users].filter((user) => user !== first.from).map(titleOf),
      intended: suggested ?? renamedObject(first, options, evidence.isKnownAbsent || change !== undefined),
    }),
  )
}

function addPlaceholderFor(setup: ClusterSetup, references: readonly Reference[], first: Reference): void {
  for (const { from, podsStartWithoutIt } of references)
    if (!podsStartWithoutIt && DATA_RESOURCES[first.kind]) setup.usingPlaceholders.add(from)
  addPlaceholder(setup, placeholderObjectFor(setup, references), first.from, first.path)
}

/** A StatefulSet creates the claim `TEMPLATE-NAME-ORDINAL` for each of its replicas. */
function isClaimOfStatefulSet({ knownObjects }: ClusterSetup, { kind, namespace, name }: Reference): boolean {
  if (kind !== 'PersistentVolumeClaim') return false
  const [, prefix, ordinal] = /^(.+)-(\d+)$/.exec(name) ?? []
  return knownObjects.all<StatefulSet>('StatefulSet').some((set) => {
    const { volumeClaimTemplates = [], replicas = 1, ordinals } = set.object.spec ?? {}
    const index = Number(ordinal) - (ordinals?.start ?? 0)
    const hasReplica = set.namespace === namespace && index >= 0 && index < replicas
    return hasReplica && volumeClaimTemplates.some(({ metadata }) => `${metadata?.name}-${set.name}` === prefix)
  })
}

/** Handles the references to an object that neither the input nor the cluster has yet. */
function planAbsentObject(
  setup: ClusterSetup,
  references: readonly Reference[],
  options: MissingObjectOptions,
  otherSpelling: () => IntendedObject | undefined,
): void {
  const reference = references[0]!
  const producers = producersOf(setup, reference, options)
  const [producer] = producers
  if (producer && producers.every(({ keys }) => keys))
    reportMissingKeys(setup, producer.from, producedKeys(producers), references)
  const isProvided = producer ?? options.peers?.inventory.has(reference.kind, reference.namespace, reference.name)
  if (isProvided || isClaimOfStatefulSet(setup, reference)) return addPlaceholderFor(setup, references, reference)
  const first = references.find(({ podsStartWithoutIt }) => !podsStartWithoutIt) ?? reference
  if (!acceptsAsPresent(setup, first, first.from, first.path))
    reportMissingObject(setup, references, first, options, otherSpelling())
  addPlaceholderFor(setup, references, first)
}

/** @param isInCluster Whether the cluster has the object before anything is applied. */
export function planMissingObjects(
  setup: ClusterSetup,
  options: MissingObjectOptions,
  isInCluster: (reference: Reference) => boolean,
): void {
  const required = referencesWithCustomWorkloads(setup.input).filter(({ isOptional }) => !isOptional)
  const byTarget = [...groupBy(required, targetTitle).values()]
  for (const references of byTarget) {
    const reference = references[0]!
    const { kind, namespace, name } = reference
    const target = setup.knownObjects.find<ConfigMapOrSecret>(kind, namespace, name)
    if (target && DATA_RESOURCES[kind]) checkKeys(setup, target, references, options)
    const isStaticClass = kind === 'StorageClass' && hasVolumesOfClass(setup.knownObjects, name)
    const exists = target || isStaticClass || isAlwaysPresent(reference) || isInCluster(reference)
    if (!exists)
      planAbsentObject(
        setup,
        references,
        options,
        () => counterpartInOwnTier(setup, references) ?? nameInOtherReferences(references, byTarget, options),
      )
  }
}
