/** Describes the objects that a gate consults, such as the RoleBindings of authorization or the quota of a namespace. */

import type { KubeObject } from '#engine/api/object.ts'
import { POD_SECURITY_ENFORCE_LABEL } from '#engine/api/well-known-names.ts'
import { type BindingObject, bindsUser, CLUSTER_ROLE_BINDINGS, ROLE_BINDINGS } from '#engine/apiserver/rbac.ts'
import type { User } from '#engine/apiserver/request.ts'
import { getObject, listObjects, type Store } from '#engine/etcd/store.ts'
import { jsonAtPath, jsonListAt, jsonTextAt } from '#engine/std/json-value.ts'
import { type CpuQuota, cpuQuotaOf } from '../quotas/cpu-quota.ts'

export interface Card {
  readonly kind: string
  /** Empty if there is no object of this kind. */
  readonly name: string
  readonly lines: readonly string[]
  /** Another object refers to it, but it does not exist. */
  readonly isMissing?: boolean
  readonly quota?: CpuQuota
}

interface Sender {
  readonly user: User
  readonly namespace: string
}

type Consult = (store: Store, sender: Sender) => readonly Card[]

const ADMISSION = 'admissionregistration.k8s.io'

const orNone = (kind: string, cards: readonly Card[]): readonly Card[] =>
  cards.length > 0 ? cards : [{ kind, name: '', lines: [] }]

const cardOf = ({ kind, metadata }: KubeObject, lines: readonly string[]): Card => ({
  kind,
  name: metadata.name,
  lines,
})

/** Leaves out the built-in bindings that every user has, such as `system:discovery`. */
const roleBindings: Consult = (store, { user, namespace }) =>
  ([...listObjects(store, ROLE_BINDINGS, namespace), ...listObjects(store, CLUSTER_ROLE_BINDINGS)] as BindingObject[])
    .filter((binding) => bindsUser(binding, user) && !binding.metadata.name.startsWith('system:'))
    .map((binding) => cardOf(binding, [`→ ${binding.roleRef.kind} ${binding.roleRef.name}`]))

const limitRanges: Consult = (store, { namespace }) =>
  (listObjects(store, 'limitranges', namespace) as readonly KubeObject[]).map((range) =>
    cardOf(
      range,
      jsonListAt(range, 'spec', 'limits').flatMap((limit) =>
        ['min', 'defaultRequest', 'default', 'max'].flatMap((field) => {
          const cpu = jsonAtPath(limit, field, 'cpu')
          return cpu === undefined ? [] : [`${field}: ${cpu}`]
        }),
      ),
    ),
  )

const quotas: Consult = (store, { namespace }) => {
  const quota = cpuQuotaOf(store, namespace)
  return quota ? [{ kind: 'ResourceQuota', name: quota.name, lines: [], quota }] : []
}

const enforcedLevel: Consult = (store, { namespace }) => {
  const level = getObject(store, 'namespaces', namespace)?.metadata.labels?.[POD_SECURITY_ENFORCE_LABEL]
  return [{ kind: 'Namespace', name: namespace, lines: [`enforce: ${level ?? '–'}`] }]
}

/** A policy without a binding has no effect, and is left out. */
const boundPolicies = (store: Store, type: 'mutating' | 'validating'): readonly Card[] =>
  listObjects(store, `${type}admissionpolicybindings.${ADMISSION}`).flatMap((binding) => {
    const policy = getObject(store, `${type}admissionpolicies.${ADMISSION}`, jsonTextAt(binding, 'spec', 'policyName'))
    if (!policy) return []
    const actions = jsonListAt(binding, 'spec', 'validationActions').map((action) => `false → ${action}`)
    const expressions = jsonListAt(policy, 'spec', 'validations').map((one) => jsonTextAt(one, 'expression'))
    return [cardOf(policy as KubeObject, [...expressions, ...actions])]
  })

function serviceOf(store: Store, webhook: unknown): readonly Card[] {
  const name = jsonTextAt(webhook, 'clientConfig', 'service', 'name')
  const namespace = jsonTextAt(webhook, 'clientConfig', 'service', 'namespace')
  const isMissing = !getObject(store, 'services', `${namespace}/${name}`)
  return name ? [{ kind: 'Service', name, lines: [], isMissing }] : []
}

const webhooks = (store: Store, type: 'mutating' | 'validating'): readonly Card[] =>
  listObjects(store, `${type}webhookconfigurations.${ADMISSION}`)
    .flatMap((configuration) => jsonListAt(configuration, 'webhooks'))
    .flatMap((webhook) => {
      const resources = jsonListAt(webhook, 'rules').flatMap((rule) => jsonListAt(rule, 'resources'))
      const lines = [`resources: [${resources.join(', ')}]`, `failurePolicy: ${jsonTextAt(webhook, 'failurePolicy')}`]
      return [{ kind: 'Webhook', name: jsonTextAt(webhook, 'name'), lines }, ...serviceOf(store, webhook)]
    })

const CONSULTED: Readonly<Record<string, Consult>> = {
  authentication: (_store, { user }) => [{ kind: 'User', name: user.name, lines: [] }],
  authorization: (store, sender) => orNone('RoleBinding', roleBindings(store, sender)),
  mutating: (store) =>
    orNone('MutatingAdmissionPolicy', [...boundPolicies(store, 'mutating'), ...webhooks(store, 'mutating')]),
  validating: (store) =>
    orNone('ValidatingAdmissionPolicy', [...boundPolicies(store, 'validating'), ...webhooks(store, 'validating')]),
  LimitRanger: (store, sender) => orNone('LimitRange', limitRanges(store, sender)),
  ResourceQuota: (store, sender) => orNone('ResourceQuota', quotas(store, sender)),
  PodSecurity: enforcedLevel,
}

/** `gate` is a phase or an admission plugin. */
export const consultedBy = (gate: string, store: Store, sender: Sender): readonly Card[] =>
  CONSULTED[gate]?.(store, sender) ?? []
