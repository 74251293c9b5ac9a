/**
 * Lists what the checker made up in the cluster of a Check, which a condition could take for the user's own values. It
 * makes up placeholders, for objects that the manifests use and do not define, and substitutes, which are modified
 * copies that the simulation stores in place of manifests.
 */

import { differingPaths } from '../../api/differing-paths.ts'
import type { RoleBinding } from '../../api/types.generated.ts'
import type { AssumedField, AssumedState } from '../../conditions/functions/objects.ts'
import { jsonKeysAt } from '../../std/json-value.ts'
import { isMadeUp } from '../deploy/setup/planning.ts'
import { isKnownToExist, isListedAsAbsent } from '../load/absence/presence.ts'
import type { ClusterSetup } from '../model/applications/cluster-setup.ts'
import type { Assumption } from '../model/objects/assumption.ts'
import { builtInKindOf, type FieldPath, kindOf, nameOf, namespaceOf, titleOf } from '../model/objects/identity.ts'
import type { Manifest } from '../model/objects/manifest.ts'

function assumedField({ input }: ClusterSetup, manifest: Manifest, field: string): AssumedField {
  const workload = input.workloads.find((one) => one.manifest === manifest)
  const resource = builtInKindOf(manifest)?.plural ?? ''
  return {
    object: titleOf(manifest),
    field,
    resources: workload ? [resource, 'pods', 'runningPods'] : [resource],
    identifiers: [nameOf(manifest) ?? '', ...Object.values(workload?.labels ?? {})],
  }
}

/**
 * The name of the innermost field of a path. Below `data` it is `data`, because a condition may give those keys as
 * strings.
 */
const fieldNameAt = (path: FieldPath): string =>
  String(path[0] === 'data' ? 'data' : path.findLast((step) => typeof step === 'string'))

const substitutedFields = (setup: ClusterSetup): readonly AssumedField[] =>
  [...setup.substitutes].flatMap(([manifest, { object }]) =>
    differingPaths(manifest.object, object).map((path) => assumedField(setup, manifest, fieldNameAt(path))),
  )

const IDENTITY_FIELDS = ['apiVersion', 'kind', 'metadata']

/** A placeholder that is a copy of a known object, such as a bundled CRD, has real content. */
function placeholderFields(setup: ClusterSetup): readonly AssumedField[] {
  const madeUp = new Set(setup.assumptions.flatMap(({ topic, subject }) => (topic === 'objects' ? subject : [])))
  const isOnlyNamed = (manifest: Manifest): boolean =>
    isMadeUp(manifest) &&
    isKnownToExist(setup, { kind: kindOf(manifest), namespace: namespaceOf(manifest), name: nameOf(manifest) ?? '' })
  return setup.placeholders
    .filter((manifest) => madeUp.has(titleOf(manifest)) || isOnlyNamed(manifest))
    .flatMap((manifest) =>
      // With `name`, a condition that asks whether the object exists reads a made-up value too.
      [...jsonKeysAt(manifest.object).filter((field) => !IDENTITY_FIELDS.includes(field)), 'name'].map((field) =>
        assumedField(setup, manifest, field),
      ),
    )
}

function undefinedClusterRoles(setup: ClusterSetup): readonly string[] {
  const { knownObjects } = setup
  const mayExist = (name: string): boolean =>
    isKnownToExist(setup, { kind: 'ClusterRole', name }) || !isListedAsAbsent(setup, { kind: 'ClusterRole', name })
  const bindings = ['RoleBinding', 'ClusterRoleBinding'].flatMap((kind) => knownObjects.all<RoleBinding>(kind))
  return bindings.flatMap(({ object: { roleRef } }) =>
    roleRef?.kind === 'ClusterRole' && !knownObjects.find('ClusterRole', '', roleRef.name) && mayExist(roleRef.name)
      ? roleRef.name
      : [],
  )
}

export const assumedStateOf = (setup: ClusterSetup): AssumedState => ({
  fields: [...substitutedFields(setup), ...placeholderFields(setup)],
  clusterRoles: undefinedClusterRoles(setup),
})

const TTL = 'ttlSecondsAfterFinished'

/** A finished Job is kept so that it can be judged. Only a Check can observe that. */
export const keptJobAssumptions = (setup: ClusterSetup): readonly Assumption[] =>
  [...setup.substitutes]
    .filter(([manifest, { object }]) => differingPaths(manifest.object, object).some((path) => path.at(-1) === TTL))
    .map(([manifest]) => ({
      topic: 'behavior',
      subject: titleOf(manifest),
      message: `These Jobs were not deleted after their ${TTL}.`,
      place: manifest.placeOf(['spec', TTL]),
    }))
