/** The checks of a condition that need a cluster: whether it fits a CustomResourceDefinition, and whether a suspect value ever occurs. */
import type { KubeObject } from '../../api/object.ts'
import { resourceNameOf, servedKind } from '../../api/schema-table.ts'
import type { CustomResourceDefinition } from '../../api/types.generated.ts'
import { CRD_RESOURCE } from '../../apiserver/resources.ts'
import { getObject } from '../../etcd/store.ts'
import type { Node } from '../../lang/cel/parser.ts'
import { memoize } from '../../std/cache.ts'
import { isMap } from '../../std/json-value.ts'
import { unique } from '../../std/lists.ts'
import { hasOwn } from '../../std/own.ts'
import type { ExpressionUsage } from '../functions/library.ts'
import { type Snapshot, visibleObjects } from '../functions/objects.ts'
import { allNodes, celSource, isCallOf, literalArgumentOf } from '../functions/syntax.ts'
import type { NameReference } from '../name-reference.ts'
import type { NameMismatch } from '../problems/name-mismatch.ts'
import { checkExpression } from './check-expression.ts'
import { schemaOfCustomKind, schemaOfKind } from './field-schema.ts'
import type { SuspectValue } from './known-values.ts'
import { fieldAccessOf, listsOf, type SchemaScope } from './origins.ts'

type Kinds = ExpressionUsage['kinds']

/** The schemas of the lists of a condition. A custom resource may be stored in any version of its `definition`. */
export const schemaScopeOf = (kinds: Kinds, definition?: CustomResourceDefinition): SchemaScope => ({
  variables: new Map(kinds.map((kind) => [kind.plural, listsOf([schemaOfKind(kind)])])),
  objects(resource) {
    const served = servedKind(resource)
    if (served) return [schemaOfKind(served)]
    if (definition?.metadata.name !== resource) return [schemaOfCustomKind(resource)]
    return definition.spec.versions.map((version) => schemaOfCustomKind(definition.spec.names.kind, version))
  },
})

/** The names under which objects have the types whose fields are easily confused. */
const PARENT_NAMES: ReadonlyMap<string | undefined, string> = new Map([
  ['ContainerStateWaiting', 'waiting'],
  ['ContainerStateTerminated', 'terminated'],
  ['PodStatus', 'status'],
])

function occursIn(objects: readonly KubeObject[], { field, value }: SuspectValue): boolean {
  const [name, type] = field.split('.').reverse()
  const parentName = PARENT_NAMES.get(type)
  function search(json: unknown, key: string, parent: string): boolean {
    if (Array.isArray(json)) return json.some((item) => search(item, key, parent))
    const isField = key === name && parent === (parentName ?? parent)
    if (isField && (isMap(json) ? hasOwn(json, value) : json === value)) return true
    return isMap(json) && Object.entries(json).some(([child, inner]) => search(inner, child, key))
  }
  return search(objects, '', '')
}

/** A suspect value is legitimate if an object has it at some time. */
export const suspectReference = (
  suspect: SuspectValue,
  objectsIn: (snapshot: Snapshot) => readonly KubeObject[],
): NameReference => ({
  matches: (snapshot) => occursIn(objectsIn(snapshot), suspect),
  mismatchIn: () => ({
    ...suspect,
    type: 'value-never-seen',
    field: suspect.field.split('.').slice(-2).join('.'),
    list: 'the selected objects',
  }),
})

function customResourceReferences(root: Node, kinds: Kinds, resource: string): readonly NameReference[] {
  const findingsWith = memoize((definition: CustomResourceDefinition) =>
    checkExpression(root, schemaScopeOf(kinds, definition)),
  )
  function findingsIn({ world }: Snapshot) {
    const definition = getObject(world.server.store, CRD_RESOURCE, resource)
    return definition && findingsWith(definition as CustomResourceDefinition)
  }
  function mismatchIn(snapshot: Snapshot): NameMismatch {
    const found = findingsIn(snapshot)?.mistakes[0]
    if (!found) return { type: 'later-schema-mismatch', resource }
    const { node, mistake } = found
    return {
      type: 'custom-schema-mismatch',
      kind: resource,
      field: celSource(node),
      mistake,
      suggestion: mistake.suggestion,
    }
  }
  const isDefined = (snapshot: Snapshot): boolean =>
    findingsIn(snapshot) !== undefined || visibleObjects(snapshot, resource).length > 0
  const fits = (snapshot: Snapshot): boolean => !findingsIn(snapshot)?.mistakes.length
  return [
    { isRequired: true, matches: fits, mismatchIn },
    // If a step creates the definition, any condition fits until then.
    { matches: (snapshot) => isDefined(snapshot) && fits(snapshot), mismatchIn },
  ]
}

export function schemaReferencesIn(root: Node, kinds: Kinds): readonly NameReference[] {
  if (!allNodes(root).some(fieldAccessOf)) return []
  const named = allNodes(root).flatMap((node) =>
    isCallOf(node, 'runningPods') ? 'pods' : (literalArgumentOf(node, 'objects') ?? []),
  )
  const resources = unique([...kinds.map(resourceNameOf), ...named])
  const objectsIn = (snapshot: Snapshot) => resources.flatMap((resource) => visibleObjects(snapshot, resource))
  const { suspects } = checkExpression(root, schemaScopeOf(kinds))
  return [
    ...suspects.map((suspect) => suspectReference(suspect, objectsIn)),
    ...resources.flatMap((resource) => (servedKind(resource) ? [] : customResourceReferences(root, kinds, resource))),
  ]
}
