/**
 * Decides what is assumed about each admission webhook. Its answer is always assumed. Whether the API server can reach it is simulated
 * once the first installation is over, if its Service and Pods are in the input. During that installation it admits everything, because
 * the webhook arrives together with its Pods, and the outcome in a real cluster is a matter of timing and retries.
 *
 * The exception is a preset, a predefined cluster that a Check names. There, a webhook is really called if kubefold has a model of its
 * server, or if the call must fail.
 */
import type { Service, ValidatingWebhookConfiguration, WebhookClientConfig } from '../../../api/types.generated.ts'
import { type WebhookAssumption, webhookBackendOf } from '../../../apiserver/admission/policies/assumed-webhooks.ts'
import type { Fact } from '../../../cluster/fact.ts'
import { applyAction, type History } from '../../../cluster/history.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import { type DecodedManifest, isBatchWorkload, type Workload } from '../../model/objects/workload.ts'
import { addAssumption } from './planning.ts'

/** The fields that are read here are the same in both kinds. */
export const webhookConfigurationsIn = (
  objects: ManifestIndex,
): readonly DecodedManifest<ValidatingWebhookConfiguration>[] => [
  ...objects.all<ValidatingWebhookConfiguration>('MutatingWebhookConfiguration'),
  ...objects.all<ValidatingWebhookConfiguration>('ValidatingWebhookConfiguration'),
]

const serviceOf = (objects: ManifestIndex, { service }: WebhookClientConfig): Service | undefined =>
  service && objects.find<Service>('Service', service.namespace, service.name)?.object

/** The workloads that the webhook's Service selects. None if it has a URL, or if its Service or Pods are not among the objects. */
export function workloadsBehind(objects: ManifestIndex, webhook: WebhookClientConfig): readonly Workload[] {
  const spec = serviceOf(objects, webhook)?.spec
  if (!spec?.selector || Object.keys(spec.selector).length === 0 || spec.type === 'ExternalName') return []
  return objects
    .selected(webhook.service!.namespace, { matchLabels: spec.selector })
    .filter((one) => !isBatchWorkload(one))
}

/** `agnhost webhook` is the only webhook server that kubefold models. */
const isModelledWebhook = ({ spec }: Workload): boolean =>
  spec.containers?.some(({ image = '' }) => /\/agnhost[:@]/.test(image)) ?? false

/** A preset has no Services but those that are applied, so a call to one that is missing or selects no Pod fails. */
function isCalledInPreset(objects: ManifestIndex, webhook: WebhookClientConfig): boolean {
  if (!webhook.service || serviceOf(objects, webhook)?.spec?.type === 'ExternalName') return false
  const workloads = workloadsBehind(objects, webhook)
  return workloads.length === 0 || workloads.some(isModelledWebhook)
}

const ANSWER_ASSUMED =
  'These admission webhooks were assumed to admit every object unchanged. After the first installation, their failurePolicy applies while their Pods are unreachable.'

const BACKEND_ASSUMED =
  'Admission webhooks were not called, because their Pods are not in the input. They were assumed to be available, and to admit every object unchanged.'

/** Adds the webhooks whose answers are assumed to `setup`, and lists the assumptions for the user. */
export function planWebhooks(setup: ClusterSetup, isPreset: boolean): void {
  const { knownObjects } = setup
  for (const { manifest, object } of webhookConfigurationsIn(knownObjects)) {
    // The manifest has not been validated yet, so a webhook may be null or lack its clientConfig.
    const backends = (object.webhooks ?? []).flatMap((webhook) => webhook?.clientConfig ?? [])
    const assumed = backends.filter((one) => !isPreset || !isCalledInPreset(knownObjects, one))
    setup.assumedWebhooks.push(...assumed)
    const messages = assumed.map((one) =>
      workloadsBehind(knownObjects, one).length > 0 ? ANSWER_ASSUMED : BACKEND_ASSUMED,
    )
    for (const message of new Set(messages))
      addAssumption(setup, manifest, ['webhooks'], { topic: 'add-ons', subject: titleOf(manifest), message })
  }
}

/**
 * The fact that tells the API server what to assume about each webhook. There is none without webhooks, so that the
 * recordings of other inputs do not grow.
 *
 * @param isSimulated Whether calls to the webhook fail while its Pods are unreachable.
 */
export function assumptionFacts(
  webhooks: readonly WebhookClientConfig[],
  isSimulated: (webhook: WebhookClientConfig) => boolean,
): readonly Fact[] {
  const entries = webhooks.map((webhook): [string, WebhookAssumption] => [
    webhookBackendOf(webhook),
    isSimulated(webhook) ? 'admits-if-reachable' : 'admits',
  ])
  return entries.length > 0 ? [{ type: 'webhooks/assumed', backends: Object.fromEntries(entries) }] : []
}

export const withWebhooksForInstallation = (history: History, { assumedWebhooks }: ClusterSetup): History =>
  assumptionFacts(assumedWebhooks, () => false).reduce(applyAction, history)
