/** Lints about credentials in plain text, admission webhooks, and the Service and namespace of a workload. */
import { matchesSelector } from '../../../api/selector.ts'
import type { Pod, Role, Service, ValidatingWebhook } from '../../../api/types.generated.ts'
import { sourceOfEnvFrom, sourceOfVariable } from '../../../links/config-sources.ts'
import { type IndexedLintInput, selectorOfService } from './input/indexed-input.ts'
import type { LintContext, Lints } from './input/lint.ts'
import { storedObject, storedObjects } from './input/lint-input.ts'
import { admitsOnlyPods } from './input/network-policies.ts'
import { missingGoverningService } from './references/checks.ts'

const CREDENTIAL_NAME =
  /(?:^|[_.-])(?:password|passwd|secret|token|credentials?|(?:access|account|api|auth|encryption|private|secret|signing)[_.-]?key)$/i

/** Names that only look like credentials: `ALLOW_EMPTY_PASSWORD`, `TLS_SECRET`, `ETCD_INITIAL_CLUSTER_TOKEN`. */
const SETTING_NAME =
  /^(?:allow|use|enable|disable|require|skip)[_.-]|(?:tls|cert|pull|existing)[_.-]?secret$|cluster_token$/i

const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----/

/** Paths, URLs, switches, and placeholders or references that something else resolves. */
const NOT_A_CREDENTIAL =
  /^(?:\.{0,2}\/|\w+:\/\/|vault:|\$[({A-Z]|\{\{|<.*>$|(?:true|false|yes|no|on|off|none|null|[01])$)|\s/i

/** A Secret that the program creates or reads through the API may appear only in a Role. */
const isNameOfSecret = ({ world }: IndexedLintInput, namespace: string | undefined, name: string): boolean =>
  storedObject(world, 'secrets', namespace, name) !== undefined ||
  storedObjects<Role>(world, 'roles.rbac.authorization.k8s.io', namespace).some(({ rules }) =>
    rules?.some(({ resources, resourceNames }) => resources?.includes('secrets') && resourceNames?.includes(name)),
  )

function isPlainTextCredential(name: string, value: string | undefined, { lintInput, object }: LintContext): boolean {
  if (!value) return false
  if (PRIVATE_KEY.test(value)) return true
  if (!CREDENTIAL_NAME.test(name) || SETTING_NAME.test(name) || NOT_A_CREDENTIAL.test(value)) return false
  return !(/secret$/i.test(name) && isNameOfSecret(lintInput, object.metadata.namespace, value))
}

function interceptsCreation(webhook: ValidatingWebhook, pod: Pod, { world }: IndexedLintInput): boolean {
  const { rules = [], namespaceSelector = {}, objectSelector = {} } = webhook
  const namespace = storedObject(world, 'namespaces', undefined, pod.metadata.namespace ?? '')
  const matchesPods = rules.some(
    ({ operations = [], apiGroups = [], resources = [], scope }) =>
      scope !== 'Cluster' &&
      operations.some((operation) => ['*', 'CREATE'].includes(operation)) &&
      apiGroups.some((group) => ['*', ''].includes(group)) &&
      resources.some((resource) => ['*', '*/*', 'pods'].includes(resource)),
  )
  return (
    matchesPods &&
    matchesSelector(namespaceSelector, namespace?.metadata.labels) &&
    matchesSelector(objectSelector, pod.metadata.labels)
  )
}

/** Match conditions are not evaluated here, so they are taken to exempt the webhook's Pods. */
function blocksOwnPods(webhook: ValidatingWebhook, lintInput: IndexedLintInput): boolean {
  if (webhook.failurePolicy === 'Ignore' || webhook.matchConditions?.length) return false
  return podsOfWebhook(webhook, lintInput).some((pod) => interceptsCreation(webhook, pod, lintInput))
}

function podsOfWebhook({ clientConfig }: ValidatingWebhook, lintInput: IndexedLintInput): readonly Pod[] {
  const { name = '', namespace = '' } = clientConfig.service ?? {}
  const service = storedObject<Service>(lintInput.world, 'services', namespace, name)
  return service ? lintInput.selectPods(namespace, selectorOfService(service)) : []
}

function isUnreachable(webhook: ValidatingWebhook, lintInput: IndexedLintInput): boolean {
  const pods = podsOfWebhook(webhook, lintInput)
  return pods.length > 0 && pods.every((pod) => !pod.spec.hostNetwork && admitsOnlyPods(lintInput.policiesOf(pod)))
}

export const CONFIGURATION: Lints = {
  'password-in-env': {
    formerName: 'written-password',
    subject: 'Container',
    description: 'An environment variable has a credential as its literal value.',
    why: 'Anyone who can read the manifest or the Pod can read the credential.',
    fix: 'Move the value to a Secret and reference it with valueFrom.secretKeyRef.',
    field: 'env',
    isAdvice: true,
    check: ({ name: container, env = [] }, context) =>
      env
        .filter(({ name, value }) => isPlainTextCredential(name, value, context))
        .map(({ name }) => ({
          message: `container "${container}" sets the credential ${name} in plain text`,
          value: name,
        })),
  },
  'password-in-configmap': {
    subject: 'ConfigMap',
    description: 'A ConfigMap contains a credential.',
    why: 'Roles such as "view" can read ConfigMaps but not Secrets, and ConfigMaps are rarely encrypted at rest.',
    fix: 'Move the value to a Secret.',
    field: 'data',
    isAdvice: true,
    check: ({ data = {} }, context) =>
      Object.entries(data)
        .filter(([key, value]) => isPlainTextCredential(key, value, context))
        .map(([key]) => ({ message: `key "${key}" holds a credential in plain text`, value: key })),
  },
  'secret-in-environment': {
    subject: 'Container',
    description: 'A container reads a Secret through environment variables.',
    why: 'Environment variables are inherited by child processes and often end up in logs and crash reports.',
    fix: 'Mount the Secret as a volume.',
    field: 'env',
    isOptional: true,
    check: ({ name, env = [], envFrom = [] }) =>
      [...env.map(sourceOfVariable), ...envFrom.map(sourceOfEnvFrom)]
        .flatMap((source) => (source?.kind === 'Secret' ? source.name : []))
        .map((value) => ({ message: `container "${name}" reads Secret "${value}" into its environment`, value })),
  },
  'missing-service': {
    subject: 'StatefulSet',
    description: 'The governing Service of a StatefulSet does not exist.',
    why: 'Its Pods get no stable DNS names, so they cannot address each other.',
    fix: 'Add a headless Service (clusterIP: None) with this name, or correct spec.serviceName.',
    field: 'spec.serviceName',
    isAdvice: true,
    check: (_, context) => missingGoverningService(context.manifest, context),
  },
  'webhook-deadlock': {
    formerName: 'locked-out-webhook',
    subject: 'WebhookConfiguration',
    description: 'An admission webhook with failurePolicy Fail intercepts the creation of its own Pods.',
    why: 'Once all Pods of the webhook are gone, the API server rejects their replacements, and every other Pod that the webhook matches.',
    fix: "Exclude the webhook's namespace with a namespaceSelector, or set failurePolicy: Ignore.",
    field: 'webhooks',
    check: ({ webhooks = [] }, { lintInput }) =>
      webhooks
        .filter((webhook) => blocksOwnPods(webhook, lintInput))
        .map(({ name }) => ({
          message: `webhook "${name}" has failurePolicy Fail and intercepts the creation of its own Pods`,
          value: name,
        })),
  },
  'blocked-webhook': {
    subject: 'WebhookConfiguration',
    description: 'NetworkPolicies keep the API server from reaching an admission webhook.',
    why: 'Every matching request waits for timeoutSeconds, and is then rejected or admitted unchecked.',
    fix: "Add an ingress rule for the webhook's port without `from`, or with an ipBlock for the control plane.",
    field: 'webhooks',
    check: ({ webhooks = [] }, { lintInput }) =>
      webhooks
        .filter((webhook) => isUnreachable(webhook, lintInput))
        .map(({ name, failurePolicy }) => ({
          isAdvice: failurePolicy === 'Ignore',
          message: `the Pods of webhook "${name}" accept no connections from outside the Pod network, where the API server is`,
          value: name,
        })),
  },
  'default-namespace': {
    subject: 'Pod',
    description: 'A Pod runs in the "default" namespace.',
    why: 'It shares RBAC rules, quotas and policies with everything else that names no namespace.',
    fix: 'Set metadata.namespace.',
    field: 'metadata',
    isOptional: true,
    check: ({ metadata }) => metadata.namespace === 'default' && 'the Pod runs in the "default" namespace',
  },
}
