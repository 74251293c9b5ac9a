/** Experiments that show whether a store keeps its data when its Pods restart, move or are scaled down. */

import { controllerOf } from '../../../api/object.ts'
import { type Storage, storageOf } from '../../../conditions/functions/lost-data.ts'
import { productOf } from '../../../images/products/recognize.ts'
import { traitsOf } from '../../../images/products/traits.ts'
import { type JsonObject, jsonTextAt } from '../../../std/json-value.ts'
import { dataSignOf, usualDirectoryOf } from '../../app-model/data-signs.ts'
import { isOftenDisposable } from '../../app-model/disposable-data.ts'
import { setField } from '../../model/applications/remedy.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { DataStore } from '../../model/risks/application-model.ts'
import type { RiskCondition } from '../../model/risks/risk-report.ts'
import { type RunningWorkload, runningWorkloadsOf } from '../experiment/dependents.ts'
import type { Experiment, ExperimentFamily, Subject, Suspect } from '../experiment/experiment.ts'
import { hasClaimAt } from '../experiment/lost-safeguards.ts'
import { faultTargetOf, kubectlTarget } from '../experiment/targets.ts'
import { claimMountOf, containerPathOf, mountableClaimOf, movableMountOf, persistenceFixes } from './data-fixes.ts'
import { primaryStoreEvidence } from './primary-store.ts'
import { celText, traitQuestion } from './words.ts'

interface Stored {
  readonly subject: Subject
  readonly workload: RunningWorkload
  readonly store: DataStore
  readonly storage: Storage
}

/** An event that may cost a store its data. */
interface Threat
  extends Pick<Experiment, 'trigger' | 'category' | 'operation' | 'timesPerYear' | 'interrupts' | 'steps'> {
  readonly suspect: Suspect
}

function locationOf({ workload, store, storage }: Stored): { readonly field: FieldPath; readonly cause: string } {
  const { directory } = store
  if (storage.medium === 'container') {
    const claim = movableMountOf(workload, store) ?? claimMountOf(workload, store)
    const field = [...containerPathOf(workload, store), 'volumeMounts']
    const mountable = mountableClaimOf(workload, store)
    if (mountable) return { field, cause: `its volume "${mountable}" is not mounted` }
    if (!claim) return { field, cause: 'it has no volume for its data' }
    const isAbove = directory.startsWith(claim.mountPath.replace(/\/?$/, '/'))
    const reason = isAbove ? `the image has a VOLUME of its own for ${directory}` : `the data is in ${directory}`
    return { field, cause: `its claim is mounted at ${claim.mountPath}, but ${reason}` }
  }
  const index = (workload.spec.volumes ?? []).findIndex(({ name }) => name === storage.mount.name)
  const field = index < 0 ? ['spec', 'volumeClaimTemplates'] : [...workload.specPath, 'volumes', index]
  if (storage.medium === 'emptyDir') return { field, cause: `${directory} is on an emptyDir` }
  if (storage.medium === 'hostPath')
    return { field, cause: `${directory} is on a hostPath, which stays on the old node` }
  return { field, cause: `${directory} is on an ephemeral volume, which is deleted with the Pod` }
}

/** Otherwise the directory of the store is a placeholder, and a trial of a volume for it would prove nothing. */
function knowsDirectory({ subject, workload, store, storage }: Stored): boolean {
  const container = workload.spec.containers.find(({ name }) => name === store.container)!
  const known = [
    traitsOf(container, subject.config.images).dataDirectory,
    usualDirectoryOf(container),
    dataSignOf(workload, subject.index)?.directory,
  ]
  return storage.medium !== 'container' || known.some(Boolean)
}

function notPersistent(stored: Stored): Suspect {
  const { workload, store, storage } = stored
  const isHostVolume = storage.medium === 'hostPath' && storage.claim
  const isKnown = knowsDirectory(stored)
  const misplaced = isKnown && storage.medium === 'container' ? movableMountOf(workload, store) : undefined
  const unmounted = storage.medium === 'container' ? mountableClaimOf(workload, store) : undefined
  const volume = misplaced?.name ?? unmounted
  const advice = volume
    ? `Mount volume "${volume}" at ${isKnown ? store.directory : 'the data directory'}, and check that its PersistentVolume can follow the Pod.`
    : `Give each Pod of ${workload.model.name} a PersistentVolumeClaim for ${isKnown ? store.directory : 'its data'}, with the volumeClaimTemplates of a StatefulSet.`
  return {
    type: 'data-not-persistent',
    manifest: workload.manifest,
    ...locationOf(stored),
    fixes: isHostVolume || !isKnown ? [] : persistenceFixes(workload, store, storage),
    suggestion: isHostVolume
      ? 'Use a PersistentVolume that can follow the Pod, or a local one with nodeAffinity.'
      : advice,
  }
}

/** One replica may get its data back from the others, so all of them restart. */
const restart = (stored: Stored, { model, replicas } = stored.workload): Threat => ({
  trigger: replicas > 1 ? `all Pods of ${model.name} are replaced at once` : `the Pod of ${model.name} is replaced`,
  category: 'a restart of everything',
  operation: 'restart',
  ...(replicas > 1 && { timesPerYear: 1 }),
  steps: [{ fault: 'PodDeletion', ...faultTargetOf(stored.workload), all: true }],
  suspect: notPersistent(stored),
})

/** Which nodes a selector matches is known only if the user has described them. */
function move(stored: Stored): Threat | undefined {
  const { config } = stored.subject
  const { spec, replicas, model } = stored.workload
  const isPlaced = spec.nodeName || Object.keys(spec.nodeSelector ?? {}).some((key) => !/\/(os|arch)$/.test(key))
  if (replicas > 1 || ((isPlaced || spec.affinity?.nodeAffinity) && !config.nodes)) return undefined
  return {
    trigger: `the node of ${model.name} is drained`,
    category: 'a drain',
    operation: 'drain',
    steps: [{ fault: 'NodeDrain', ...faultTargetOf(stored.workload), duration: '1m' }],
    suspect: notPersistent(stored),
  }
}

const RETENTION_POLICY = ['spec', 'persistentVolumeClaimRetentionPolicy']

function claimDeletion({ workload }: Stored): Threat | undefined {
  const { manifest, model } = workload
  const policy = ['whenScaled', 'whenDeleted'].find(
    (one) => jsonTextAt(manifest.object, ...RETENTION_POLICY, one) === 'Delete',
  )
  if (!policy) return undefined
  const field = [...RETENTION_POLICY, policy]
  const isScaled = policy === 'whenScaled'
  const target = kubectlTarget(workload)
  const step: JsonObject = { run: isScaled ? `kubectl scale ${target} --replicas=0` : `kubectl delete ${target}` }
  return {
    trigger: `${model.name} is ${isScaled ? 'scaled to zero' : 'deleted, as for a reinstallation'}`,
    category: 'the shutdown of a store',
    operation: 'scaling',
    timesPerYear: 1,
    steps: [step],
    interrupts: true,
    suspect: {
      type: 'claims-deleted',
      manifest,
      field,
      cause: `its persistentVolumeClaimRetentionPolicy has ${policy}: Delete`,
      fixes: [
        {
          summary: `set ${policy}: Retain`,
          changes: [setField(manifest, field, 'Retain')],
          caveat: 'Claims that are no longer needed then have to be deleted by hand.',
        },
      ],
    },
  }
}

function threatTo(stored: Stored): Threat | undefined {
  const { storage } = stored
  if (storage.medium === 'external') return undefined
  if (storage.medium === 'hostPath') return move(stored)
  const outlivesPod = storage.medium === 'claim' && controllerOf(storage.claim)?.kind !== 'Pod'
  return outlivesPod ? claimDeletion(stored) : restart(stored)
}

/**
 * A product that often serves as a cache needs a sign that this one is meant to last, and an emptyDir is none. A claim
 * is such a sign, and so is an application without another store.
 */
function evidenceOf({ subject, workload, store, storage }: Stored): string | undefined {
  const claim = claimMountOf(workload, store)
  if (claim) return `a claim is mounted at ${claim.mountPath}`
  if (storage.medium === 'hostPath') return `a directory of the node is mounted at ${storage.mount.mountPath}`
  const container = workload.spec.containers.find(({ name }) => name === store.container)
  const product = container && productOf(container)
  if (isOftenDisposable(product)) return primaryStoreEvidence(subject, workload)
  if (product?.profile.state === 'stored') return `it looks like ${product.profile.name}`
  return storage.medium === 'container'
    ? dataSignOf(workload, subject.index)?.evidence
    : `a volume is mounted at ${storage.mount.mountPath}`
}

function conditionOf(stored: Stored): RiskCondition {
  const { workload, store, storage } = stored
  const { model } = workload
  const { container, directory } = store
  const evidence = evidenceOf(stored)
  const { rule } = model.containers.find(({ name }) => name === container)!
  const text = `Does ${model.name} keep data that must survive a restart?`
  return {
    clause: `${model.name} keeps data that it cannot rebuild`,
    question: traitQuestion(text, rule, 'keepsData', storage.medium === 'container' || directory),
    ...(evidence && { evidence }),
  }
}

/** The claim of the base answers the question whether the data is meant to last. */
function hasLostClaim({ oldWorkloads }: Subject, { workload, store, storage }: Stored): boolean {
  const old = oldWorkloads?.get(workload.model.workload)
  const path = storage.medium === 'container' ? store.directory : storage.mount.mountPath
  return old !== undefined && hasClaimAt(old, store.container, path) && !hasClaimAt(workload, store.container, path)
}

function experimentFor(subject: Subject, stored: Stored, { suspect, ...threat }: Threat): Experiment {
  const { namespace, kind, name, model } = stored.workload
  const { container, directory } = stored.store
  const isGuess = stored.store.isGuess && !hasLostClaim(subject, stored)
  const where = [`${namespace}/${kind.toLowerCase()}/${name}`, container, directory]
  return {
    ...threat,
    targets: [model.workload],
    ...(isGuess && { condition: conditionOf(stored) }),
    watches: [
      {
        type: 'data-loss',
        expect: { never: `lostData(${where.map(celText).join(', ')})` },
        effect: `${isGuess ? 'that data' : `the data of ${model.name}`} is lost`,
        suspects: () => [suspect],
      },
    ],
  }
}

/** The data of a DaemonSet belongs to its node. */
export const dataLoss: ExperimentFamily = (subject) => {
  const running = new Map(runningWorkloadsOf(subject).map((workload) => [workload.model.workload, workload]))
  return subject.model.stores.flatMap((store) => {
    const workload = running.get(store.workload)
    if (!workload || workload.kind === 'DaemonSet') return []
    const storage = storageOf(subject.world, workload.pods[0]!, store.container, store.directory)
    // A volume below the directory may hold all the data that matters.
    if (storage?.medium === 'container' && store.medium !== 'container') return []
    const stored = storage && { subject, workload, store, storage }
    const threat = stored && threatTo(stored)
    return threat ? [experimentFor(subject, stored, threat)] : []
  })
}
