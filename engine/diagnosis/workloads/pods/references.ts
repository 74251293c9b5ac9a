/** Finds a ConfigMap, Secret or key that a Pod refers to and that does not exist, and what was probably meant. */

import { type KubeObject, keyFor } from '../../../api/object.ts'
import type { FieldPath } from '../../../api/pod-template.ts'
import type { Container, Pod, Volume } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { getObject, lenientStore, listObjects } from '../../../etcd/store.ts'
import type { NameEdge } from '../../../links/edge.ts'
import { dataKeysOf, type MissingPart, resolveEdge } from '../../../links/resolve.ts'
import { readNameEdges } from '../../../links/row.ts'
import { ENV, ENV_FROM, PULL_SECRETS, VOLUME_DATA } from '../../../links/rows/dependencies.ts'
import { similarName } from '../../../std/similar-name.ts'
import { nearMissOf } from '../../lookup/near-miss.ts'
import type { Link } from '../../model/chain.ts'
import { describeShows, getShows } from '../../model/evidence.ts'

const RESOURCES = { ConfigMap: 'configmaps', Secret: 'secrets' } as const

type DataKind = keyof typeof RESOURCES

/** In the order in which the kubelet resolves them. Paths start at the container. */
export const environmentReferences = (container: Container): readonly NameEdge[] =>
  readNameEdges([ENV_FROM, ENV], container)

/** Paths start at the volume. */
export const volumeReferences = (volume: Volume): readonly NameEdge[] => readNameEdges([VOLUME_DATA], volume)

export const pullSecretReferences = (pod: Pod): readonly NameEdge[] =>
  readNameEdges([{ at: 'spec', rows: [PULL_SECRETS] }], pod)

/** Every namespace has it. */
const ROOT_CA_CONFIG_MAP = 'kube-root-ca.crt'

/** `db_password` and `DB-PASSWORD` are the same name to a person. */
const simplified = (name: string): string => name.toLowerCase().replace(/[-_.]/g, '')

const intendedKey = (name: string, existing: readonly string[]): string | undefined =>
  existing.find((other) => simplified(other) === simplified(name)) ?? similarName(name, existing)

/** Its `field` is that of the reference. The caller adds the object, and the path to where the reference starts. */
type MissingReference = Pick<Link, 'cause' | 'evidence'> & { readonly field: FieldPath }

function missingObject(
  world: World,
  namespace: string,
  kind: DataKind,
  { target: { name }, path, keys = [] }: NameEdge,
): MissingReference {
  const store = lenientStore(world.server.store)
  const resource = RESOURCES[kind]
  const existing = listObjects(store, resource, namespace)
    .map(({ metadata }) => metadata.name)
    .filter((other) => other !== ROOT_CA_CONFIG_MAP)
  const target = { resource, kind, name, namespace }
  return {
    cause: {
      type: 'referenced-object-missing',
      kind,
      name,
      namespace,
      near: nearMissOf(
        store,
        target,
        keys.map(({ value }) => value),
      ),
      existing,
    },
    field: path,
    evidence: [getShows(target, [], 'not found')],
  }
}

function missingKey(namespace: string, kind: DataKind, object: KubeObject, missing: MissingPart): MissingReference {
  const existing = dataKeysOf(object)
  const key = String(missing.value)
  const { name } = object.metadata
  const similarKey = intendedKey(key, existing)
  return {
    cause: { type: 'referenced-key-missing', kind, name, key, similarKey, existing },
    field: missing.path,
    evidence: [
      describeShows({ resource: RESOURCES[kind], kind, name, namespace }, similarKey ?? existing[0] ?? 'Data'),
    ],
  }
}

export function firstMissingReference(
  world: World,
  namespace: string,
  references: readonly NameEdge[],
): MissingReference | undefined {
  for (const reference of references) {
    if (reference.isOptional) continue
    const kind = reference.target.kind as DataKind
    const object = getObject(world.server.store, RESOURCES[kind], keyFor(namespace, reference.target.name))
    const resolution = resolveEdge(reference, object)
    if (resolution.type === 'target-missing') return missingObject(world, namespace, kind, reference)
    if (resolution.type === 'parts-missing') return missingKey(namespace, kind, object!, resolution.parts[0]!)
  }
  return undefined
}
