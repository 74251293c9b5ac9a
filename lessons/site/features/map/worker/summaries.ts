/** What the card of a topic's object says: its state, and the few fields that matter most. The value of a Secret is never among them. */
import type { KubeObject } from '#engine/api/object.ts'
import { type LabelSelector, selectorOf, selectorText } from '#engine/api/selector.ts'
import type * as api from '#engine/api/types.generated.ts'
import { HELM_RELEASE_SECRET_TYPE } from '#engine/api/well-known-names.ts'
import type { Gateway } from '#engine/controllers/gateway/objects.ts'
import { dataKeysOf } from '#engine/links/resolve.ts'
import { jsonListAt, jsonMapAt, jsonTextAt } from '#engine/std/json-value.ts'
import { getOwn } from '#engine/std/own.ts'
import { meter, pairsOf, shortFields, type Tags, tag, withHealth } from './tag.ts'

interface Summary {
  readonly state?: string | undefined
  readonly tags: Tags
}

const selected = (selector: LabelSelector | undefined): string =>
  selectorText(selectorOf(selector) ?? []).replace(/kubernetes\.io\/metadata\.name[= ]/, '') || '*'

function peerText({ ipBlock, namespaceSelector, podSelector }: api.NetworkPolicyPeer): string {
  if (ipBlock) return [ipBlock.cidr, ...(ipBlock.except ?? [])].join(' except ')
  const parts = [
    namespaceSelector && `Namespace ${selected(namespaceSelector)}`,
    podSelector && `Pod ${selected(podSelector)}`,
  ]
  return parts.filter(Boolean).join(' & ')
}

/** A direction without rules is written as an empty list, which allows nothing. */
function networkPolicy({ spec }: api.NetworkPolicy): Summary {
  const tags = (spec?.policyTypes ?? []).flatMap((type) => {
    const [field, word] = type === 'Ingress' ? (['ingress', 'from'] as const) : (['egress', 'to'] as const)
    const rules: readonly (api.NetworkPolicyIngressRule & api.NetworkPolicyEgressRule)[] = spec?.[field] ?? []
    if (rules.length === 0) return withHealth(tag(field, '[]'), 'leaving')
    return rules.flatMap((rule) => {
      const ports = (rule.ports ?? []).map(
        ({ port = '*', endPort, protocol }) =>
          `:${port}${endPort ? `-${endPort}` : ''}${protocol === 'TCP' ? '' : `/${protocol}`}`,
      )
      return tag(word, [rule[word]?.map(peerText).join(' | ') || '*', ...ports].join(' '))
    })
  })
  return { tags: [...tag('podSelector', selected(spec?.podSelector), true), ...tags] }
}

const role = ({ rules }: api.Role): Summary => ({
  tags: (rules ?? []).flatMap(({ verbs = [], resources, nonResourceURLs, resourceNames }) =>
    tag(
      verbs.join(', '),
      `${(resources ?? nonResourceURLs ?? []).join(', ')}${resourceNames?.length ? ` (${resourceNames.join(', ')})` : ''}`,
    ),
  ),
})

const matchTags = (rules: readonly unknown[]): Tags =>
  rules.flatMap((rule) => tag(jsonListAt(rule, 'operations').join(', '), jsonListAt(rule, 'resources').join(', ')))

const webhooks = (object: KubeObject): Summary => ({
  tags: jsonListAt(object, 'webhooks').flatMap((webhook) => [
    ...matchTags(jsonListAt(webhook, 'rules')),
    ...tag('failurePolicy', jsonTextAt(webhook, 'failurePolicy')),
  ]),
})

const admissionPolicy = (object: KubeObject): Summary => ({
  tags: [
    ...matchTags(jsonListAt(object, 'spec', 'matchConstraints', 'resourceRules')),
    ...jsonListAt(object, 'spec', 'validations').flatMap((one) =>
      tag('', jsonTextAt(one, 'expression').replace(/^(.{60}).+/s, '$1…')),
    ),
  ],
})

const MAX_KEYS = 3

const firstKeys = (tags: Tags): Tags =>
  tags.length > MAX_KEYS ? [...tags.slice(0, MAX_KEYS - 1), ...tag('', `+${tags.length - MAX_KEYS + 1}`)] : tags

/** The keys whose values are short enough to show come first. */
function configMap(object: api.ConfigMap): Summary {
  const short = shortFields(object.data).toSorted((a, b) => a.field.length - b.field.length)
  const others = dataKeysOf(object).filter((key) => short.every(({ field }) => field !== key))
  return { tags: firstKeys([...short, ...others.flatMap((key) => tag('', key))]) }
}

/** Helm keeps each revision of a release in a Secret. */
function secret(object: api.Secret): Summary {
  const { status, name, version } = object.metadata.labels ?? {}
  if (object.type === HELM_RELEASE_SECRET_TYPE)
    return { state: status, tags: [...tag('release', name), ...tag('revision', version)] }
  return { tags: firstKeys(dataKeysOf(object).flatMap((key) => tag(key, '•••'))) }
}

const SUMMARIES: Readonly<Record<string, (object: never) => Summary>> = {
  ConfigMap: configMap,
  Secret: secret,
  NetworkPolicy: networkPolicy,
  Role: role,
  ClusterRole: role,
  ValidatingWebhookConfiguration: webhooks,
  MutatingWebhookConfiguration: webhooks,
  ValidatingAdmissionPolicy: admissionPolicy,
  MutatingAdmissionPolicy: admissionPolicy,
  ValidatingAdmissionPolicyBinding: ({ spec }: api.ValidatingAdmissionPolicyBinding) => ({
    tags: [
      ...tag('', spec?.validationActions?.join(', ')),
      ...tag('namespaceSelector', selected(spec?.matchResources?.namespaceSelector)),
    ],
  }),
  PersistentVolumeClaim: ({ spec, status }: api.PersistentVolumeClaim) => ({
    state: status?.phase,
    tags: tag(String(spec?.resources?.requests?.storage), spec?.accessModes?.join(', ')),
  }),
  PersistentVolume: ({ spec, status }: api.PersistentVolume) => ({
    state: status?.phase,
    tags: [
      ...tag(String(spec?.capacity?.storage), spec?.persistentVolumeReclaimPolicy),
      ...tag('', spec?.storageClassName, true),
    ],
  }),
  StorageClass: ({ reclaimPolicy, volumeBindingMode }: api.StorageClass) => ({
    tags: [...tag('', reclaimPolicy), ...tag('', volumeBindingMode)],
  }),
  ResourceQuota: ({ status }: api.ResourceQuota) => ({
    tags: Object.entries(status?.hard ?? {}).map(([name, hard]) => meter(name, status?.used?.[name] ?? 0, hard)),
  }),
  LimitRange: ({ spec }: api.LimitRange) => ({
    tags: (spec?.limits ?? []).flatMap((limit) =>
      (['defaultRequest', 'default', 'min', 'max'] as const).flatMap((field) =>
        tag(field, pairsOf(limit[field]).join(', ')),
      ),
    ),
  }),
  HorizontalPodAutoscaler: ({ spec, status }: api.HorizontalPodAutoscaler) => ({
    tags: [
      ...tag('replicas', `${spec.minReplicas ?? 1}–${spec.maxReplicas}`),
      ...tag('desiredReplicas', status?.desiredReplicas || undefined),
      ...(spec.metrics ?? []).flatMap(({ resource }, at) => {
        const target = resource?.target.averageUtilization
        const current = status?.currentMetrics?.[at]?.resource?.current.averageUtilization
        if (!resource || !target) return []
        return { ...meter(resource.name, current ?? 0, target), value: `${current ?? '?'}% / ${target}%` }
      }),
    ],
  }),
  PodDisruptionBudget: ({ spec, status }: api.PodDisruptionBudget) => ({
    tags: [...shortFields(spec), ...tag('disruptionsAllowed', status?.disruptionsAllowed)],
  }),
  PriorityClass: ({ value }: api.PriorityClass) => ({ tags: tag('value', value) }),
  RuntimeClass: ({ handler }: api.RuntimeClass) => ({ tags: tag('handler', handler) }),
  CertificateSigningRequest: ({ spec, status }: api.CertificateSigningRequest) => ({
    state: status?.certificate ? 'Issued' : (status?.conditions?.at(-1)?.type ?? 'Pending'),
    tags: tag('signerName', spec.signerName),
  }),
  CustomResourceDefinition: (object: KubeObject) => ({
    tags: tag('kind', jsonTextAt(object, 'spec', 'names', 'kind')),
  }),
  'Gateway.gateway.networking.k8s.io': ({ spec }: Gateway) => ({
    tags: spec.listeners.flatMap(({ protocol, hostname, port }) =>
      tag(protocol, hostname ? `${hostname}:${port}` : port),
    ),
  }),
}

/** @param type The kind of a built-in object, or `KIND.GROUP` of a custom resource. */
export const summaryOf = (type: string, object: KubeObject): Summary =>
  getOwn(SUMMARIES, type)?.(object as never) ?? {
    tags: [
      ...shortFields(jsonMapAt(object, 'spec')),
      ...shortFields(jsonMapAt(object, 'status')).map((one) => ({ ...one, field: `status.${one.field}` })),
    ],
  }
