/**
 * Prepares the simulated cluster of one revision for the deployment of another: adds the nodes, existing objects and
 * placeholders that it needs.
 */

import { keyFor } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import { advanceHistory, applyAction, type History } from '../../../cluster/history.ts'
import { nodes as numberedMachines } from '../../../cluster/presets/cluster.ts'
import { settle } from '../../../cluster/run.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import type { MachineSpecification } from '../../../node/machine-state.ts'
import { groupBy } from '../../../std/group-by.ts'
import { isMap, jsonEquals } from '../../../std/json-value.ts'
import { minutes, seconds } from '../../../std/time.ts'
import { changeOfMissingObject, reportsMissing } from '../../findings/cluster/missing-object.ts'
import { BUNDLED_GROUPS } from '../../load/crds/bundled-crds.ts'
import { isAdmissionPolicyOrBinding } from '../../load/references/admission-policies.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { AppliedManifest, Substitute } from '../../model/objects/applied-manifest.ts'
import { builtInKindOf, isBuiltIn, kindOf, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { applyManifests } from '../apply/apply.ts'
import type { Installation } from '../cluster/installation.ts'
import { createFromManifest, deleteApplied } from '../monitor/requests.ts'
import { inferNodePools } from '../setup/infer-nodes.ts'
import { describedPools, machinesOf } from '../setup/nodes.ts'

export const byTitle = (manifests: readonly Manifest[]): ReadonlyMap<string, Manifest> =>
  new Map(manifests.map((manifest) => [titleOf(manifest), manifest]))

/** The stored object of a manifest of a built-in kind. */
export function storedAs(world: World, manifest: Manifest): AppliedManifest | undefined {
  const served = builtInKindOf(manifest)
  const key = keyFor(served?.namespaced ? namespaceOf(manifest) : undefined, nameOf(manifest) ?? '')
  const object = served && getObject(storeOf(world), resourceNameOf(served), key)
  return object && { manifest, served, object }
}

/** The same for machines that differ only in their name and address. */
const machineShapeOf = ({ name, address, ...shape }: MachineSpecification): string => JSON.stringify(shape)

/** Inferred nodes have room for the old and the new Pods side by side. */
function requiredMachines(from: Installation, to: Installation): readonly MachineSpecification[] {
  const old = byTitle(from.setup.input.manifests)
  const changed = to.setup.knownObjects.manifests.filter(
    (manifest) => !jsonEquals(old.get(titleOf(manifest))?.object, manifest.object),
  )
  const described = describedPools(to.options.environment)
  return machinesOf(
    described ??
      inferNodePools(indexManifests([...changed, ...old.values()]), {
        isSelfContained: to.options.environment.config.isSelfContained,
        nodeLabels: to.options.environment.config.nodeLabels,
        peers: to.options.peers?.inventory,
      }),
  )
}

/** Adds the nodes that the new revision needs. None is removed. */
export function withNodes(history: History, from: Installation, to: Installation): History {
  const present = history.actions.flatMap(({ fact }) => (fact.type === 'machine/added' ? fact.specification : []))
  const presentByShape = groupBy(present, machineShapeOf)
  const lacking = [...groupBy(requiredMachines(from, to), machineShapeOf)].flatMap(([shape, same]) =>
    same.slice(presentByShape.get(shape)?.length ?? 0),
  )
  // The node autoscaler may have added machines too.
  const { size } = history.world.machines
  const slots = numberedMachines(size + lacking.length).slice(size)
  const added = lacking
    .map((machine, index) => {
      const { name, address } = slots[index]!
      // A generated name such as `node-2` may be taken, so it is numbered again. A name that the user chose stays.
      return { ...machine, address, name: /^node-\d+$/.test(machine.name) ? name : machine.name }
    })
    .filter(({ name }) => !present.some((machine) => machine.name === name))
  if (added.length === 0) return history
  const grown = added.reduce(
    (next, specification) => applyAction(next, { type: 'machine/added', specification }),
    history,
  )
  const joined = { ...grown, world: settle(grown.world, grown.world.now + minutes(1)) }
  return advanceHistory(joined, joined.world.now + seconds(30))
}

export interface Prerequisites {
  readonly history: History
  /** The modified copies that the simulation stores in place of manifests. */
  readonly substitutes: ReadonlyMap<Manifest, Substitute>
  /** The titles of objects that the old revision was only assumed to find, and that the new one defines. */
  readonly replacedPlaceholders: ReadonlySet<string>
  /** Creates the placeholders of objects that the tool has deleted and that something else provides. */
  readonly restorePlaceholders: (world: World) => World
}

/** A placeholder of these kinds cannot be deleted without harm to the running Pods or to other objects. */
const UNDELETABLE_KINDS = ['Namespace', 'PersistentVolumeClaim', 'CustomResourceDefinition']

/** The old Pods still read the keys of the old placeholder. */
function withOldKeys(manifest: Manifest, old: Manifest | undefined): Manifest {
  const before = old?.object.data
  const after = manifest.object.data
  if (!isMap(before) || !isMap(after)) return manifest
  return { ...manifest, object: { ...manifest.object, data: { ...before, ...after } } }
}

/** Whether nothing in the input creates the object for which the placeholder stands. */
const isOnlyAssumed = ({ assumptions, findings }: ClusterSetup, title: string): boolean =>
  !findings.some((finding) => reportsMissing(finding, title) && changeOfMissingObject(finding) === 'target-moves') &&
  (assumptions.some(({ subject, type }) => subject === title && type === 'assumed-to-exist') ||
    findings.some((finding) => reportsMissing(finding, title)))

interface NextRevision {
  /** The setup for the manifests that are about to be applied. */
  readonly setup: ClusterSetup
  /** The objects that the user says are in the cluster. */
  readonly existing: readonly Manifest[]
  readonly isRollback: boolean
}

/** @param from The revision that runs. */
export function preparePrerequisites(
  history: History,
  from: Installation,
  { setup, existing, isRollback }: NextRevision,
): Prerequisites {
  const oldManifests = byTitle(from.setup.input.manifests)
  const newManifests = byTitle(setup.input.manifests)
  const oldPlaceholders = byTitle(from.setup.placeholders)

  // The new revision defines these objects, so their placeholders make way. That of a claim stays, and is applied in its place.
  const replaced = [...oldPlaceholders].filter(([title]) => newManifests.has(title))
  const substitutes = new Map(setup.substitutes)
  for (const [title, { object }] of replaced)
    if (object.kind === 'PersistentVolumeClaim')
      substitutes.set(newManifests.get(title)!, { object, skipsValidation: true })
  // The admission policies of other applications must not judge placeholders. Those that the new revision has are applied after them.
  const oldPolicies = [...oldPlaceholders].filter(
    ([title, one]) => isAdmissionPolicyOrBinding(one) && !newManifests.has(title),
  )
  const newPolicies = setup.placeholders.filter(isAdmissionPolicyOrBinding)
  const world = [...replaced, ...oldPolicies]
    .filter(([, placeholder]) => !UNDELETABLE_KINDS.includes(kindOf(placeholder)))
    .flatMap(([, placeholder]) => storedAs(history.world, placeholder) ?? [])
    .reduce(deleteApplied, history.world)

  // The new revision needs these objects, and the cluster does not have them in that form.
  const provided = byTitle([...from.setup.placeholders, ...from.options.environment.existing])
  // A Namespace has labels of others even if the application defines it.
  const isOfOthers = (manifest: Manifest): boolean =>
    !oldManifests.has(titleOf(manifest)) || (isBuiltIn(manifest, 'Namespace') && newManifests.has(titleOf(manifest)))
  const missing = [
    ...setup.placeholders
      .filter((one) => !newPolicies.includes(one))
      .map((placeholder) => withOldKeys(placeholder, oldPlaceholders.get(titleOf(placeholder)))),
    ...existing.filter((manifest) => !isBuiltIn(manifest, 'Node')),
  ].filter((manifest) => isOfOthers(manifest) && !jsonEquals(provided.get(titleOf(manifest))?.object, manifest.object))
  const options = { substitutes, assumedGroups: BUNDLED_GROUPS }
  const withApplied = (current: History, manifests: readonly Manifest[]): History =>
    manifests.length > 0 ? applyManifests(current, manifests, options).history : current

  // The old revision defined these objects, and something else provides them from now on.
  // In an upgrade, a mere assumption does not bring a deleted object back, because that would hide what its deletion breaks.
  const handedOver = [...setup.placeholders, ...existing]
    .filter((manifest) => oldManifests.has(titleOf(manifest)) && builtInKindOf(manifest))
    .filter((manifest) => isRollback || !isOnlyAssumed(setup, titleOf(manifest)))
  return {
    history: withApplied(withApplied({ ...history, world }, missing), newPolicies),
    substitutes,
    replacedPlaceholders: new Set(replaced.map(([title]) => title)),
    restorePlaceholders: (current) =>
      handedOver.filter((manifest) => !storedAs(current, manifest)).reduce(createFromManifest, current),
  }
}
