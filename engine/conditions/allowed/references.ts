/** Detects typos in the names of an allow list. */

import { selectorOf } from '../../api/selector.ts'
import type { NetworkPolicy } from '../../api/types.generated.ts'
import { CLUSTER_ROLES } from '../../apiserver/rbac.ts'
import { policyOf } from '../../cluster/rbac-policy.ts'
import { allPods, storeOf, type World } from '../../cluster/world.ts'
import { POLICIES } from '../../diagnosis/requests/policies/denials.ts'
import { listObjects } from '../../etcd/store.ts'
import { accessReferences, nameReference, namespaceReferences, subjectReference } from '../access-references.ts'
import { knownClientsIn } from '../connections/possible-clients.ts'
import type { AccessTarget } from '../functions/access.ts'
import { type NameReference, selectorReference } from '../name-reference.ts'
import type { Selection } from '../selection.ts'
import { type AllowList, listedTarget, type PermissionList } from './allow-list.ts'
import { type Connections, writtenSelector } from './peers.ts'

const roleReference = (name: string): NameReference =>
  nameReference(name, (world) => listObjects(policyOf(world), CLUSTER_ROLES).map(({ metadata }) => metadata.name), {
    type: 'value-never-seen',
    field: 'the name',
    value: name,
    list: 'clusterroles',
  })

const permissionReferences = ({ subject, entries }: PermissionList): readonly NameReference[] => [
  subjectReference(subject),
  ...entries.flatMap(({ resources = [], namespace, clusterRole }) => [
    ...namespaceReferences(namespace),
    ...(clusterRole ? [roleReference(clusterRole)] : []),
    ...resources.flatMap((text) => accessReferences({ subject, verb: '*', ...(listedTarget(text) as AccessTarget) })),
  ]),
]

const podsReference = (selection: Selection): NameReference => ({
  ...selectorReference(selection, ({ world }) => knownClientsIn(world).map(({ pod }) => pod)),
  involvedObjects: selectorReference(selection, ({ world }) => allPods(world)).involvedObjects!,
})

/** The keys and values of the labels by which policies select peers. */
const wordsOfPeersIn = (world: World): readonly string[] =>
  (listObjects(storeOf(world), POLICIES) as readonly NetworkPolicy[])
    .flatMap(({ spec: { ingress = [], egress = [] } }) => [
      ...ingress.flatMap(({ from = [] }) => from),
      ...egress.flatMap(({ to = [] }) => to),
    ])
    .flatMap(({ podSelector, namespaceSelector }) => [podSelector, namespaceSelector])
    .flatMap((selector) => selectorOf(selector) ?? [])
    .flatMap(({ key, values }) => [key, ...values])

/** A peer such as Prometheus is often installed separately, so a policy that spells it alike is evidence enough. */
const orNamedByPolicy = ({ matches, mismatchIn }: NameReference, words: readonly string[]): NameReference => ({
  matches: (snapshot) => matches(snapshot) || words.every((word) => wordsOfPeersIn(snapshot.world).includes(word)),
  mismatchIn,
})

function peerReferences({ selector, namespace }: Connections): readonly NameReference[] {
  const words = writtenSelector(selector).flatMap(({ key, values }) => [key, ...values])
  return [
    ...namespaceReferences(namespace).map((reference) => orNamedByPolicy(reference, [namespace!])),
    ...(selector ? [orNamedByPolicy(podsReference({ selector }), words)] : []),
  ]
}

export function allowListReferences(list: AllowList): readonly NameReference[] {
  if ('subject' in list) return permissionReferences(list)
  const { selection, entries } = list
  // A Namespace stands for every Pod that it could have.
  const isNamespace = selection.selector === '' && selection.namespace !== undefined
  return [...(isNamespace ? [] : [podsReference(selection)]), ...entries.flatMap(peerReferences)]
}
