/**
 * Makes the admission webhooks of an installed cluster follow their failurePolicy while their Pods are unreachable. The answer of an
 * assumed webhook is always "admit". Until this step, it is also assumed to be reachable.
 */
import { keyFor } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import type { ValidatingWebhook, WebhookClientConfig } from '../../../api/types.generated.ts'
import type { Fact } from '../../../cluster/fact.ts'
import { applyAction, type History } from '../../../cluster/history.ts'
import { act } from '../../../cluster/run.ts'
import type { World } from '../../../cluster/world.ts'
import { readinessIn } from '../../../diagnosis/readiness/readiness.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { builtInKindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { assumptionFacts, webhookConfigurationsIn, workloadsBehind } from '../setup/webhooks.ts'
import type { DeployedCluster } from './deploy.ts'

const isReadyIn = (world: World, { manifest, namespace, name }: Workload): boolean =>
  readinessIn(world, resourceNameOf(builtInKindOf(manifest)!), keyFor(namespace, name)).status === 'ready'

/** The entries in the `resources` of a webhook's rule that cover Leases. */
const LEASE_PATTERNS: readonly string[] = ['*', '*/*', 'leases', 'leases/*']

/**
 * A rough test, because the API server decides whether the webhook really matches. The manifest may be invalid, so a
 * rule may be null.
 */
const mayRejectLeases = ({ failurePolicy, rules }: ValidatingWebhook): boolean =>
  failurePolicy !== 'Ignore' &&
  (rules ?? []).some((rule) => rule?.resources?.some((name) => LEASE_PATTERNS.includes(name)))

/** Applies a fact, and records it so that a replay has it too. */
function withAction<Deployed extends DeployedCluster>(deployed: Deployed, fact: Fact): Deployed {
  const { world, replayRecording } = deployed
  const actions = [...replayRecording.actions, { at: world.now, factCount: world.factCount, fact }]
  return { ...deployed, world: act(world, fact), replayRecording: { ...replayRecording, actions } }
}

/**
 * A webhook whose workload did not become ready stays assumed:
 * the cause is reported already, or is a limit of the simulation.
 *
 * @param laterManifests What the steps of a Check apply.
 */
export function withWebhookFailures<Deployed extends DeployedCluster>(
  deployed: Deployed,
  laterManifests: readonly Manifest[] = [],
): Deployed {
  const { world, setup } = deployed
  const isSimulated = (workload: Workload): boolean =>
    laterManifests.includes(workload.manifest) || isReadyIn(world, workload)
  const canFail = (webhook: WebhookClientConfig): boolean =>
    workloadsBehind(setup.knownObjects, webhook).some(isSimulated)
  const assumed = assumptionFacts(setup.assumedWebhooks, canFail).reduce(withAction, deployed)
  // The kubelets' renewals of their Leases are sent through admission only if a webhook can reject them.
  const guardsLeases = webhookConfigurationsIn(setup.knownObjects)
    .flatMap(({ object }) => object.webhooks ?? [])
    .some((webhook) => webhook?.clientConfig && mayRejectLeases(webhook) && canFail(webhook.clientConfig))
  return guardsLeases ? withAction(assumed, { type: 'leases/due' }) : assumed
}

/**
 * Lets a webhook fail during an upgrade only if its Pods are ready now and are still in the new revision (`to`).
 * Otherwise it stays reachable: either the upgrade is its first installation, or its Pods may run elsewhere afterwards.
 */
export function withWebhooksForUpgrade(history: History, from: ClusterSetup, to: ClusterSetup): History {
  const { world } = history
  // With `--static` there are no nodes, and no Pod runs.
  const isSimulated = (webhook: WebhookClientConfig): boolean =>
    world.machines.size > 0 &&
    workloadsBehind(from.knownObjects, webhook).some((one) => isReadyIn(world, one)) &&
    workloadsBehind(to.knownObjects, webhook).length > 0
  return assumptionFacts([...from.assumedWebhooks, ...to.assumedWebhooks], isSimulated).reduce(applyAction, history)
}
