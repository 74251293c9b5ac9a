/**
 * Builds the cluster that every run of an Exploration starts from.
 *
 * A custom resource in `install` whose CRD is missing, such as a Certificate without cert-manager, is skipped with a
 * note.
 */

import { applyManifests } from '../../../engine/check/deploy/apply/apply.ts'
import { autoscalerFacts } from '../../../engine/check/deploy/setup/autoscaling.ts'
import { describedPools, machinesOf } from '../../../engine/check/deploy/setup/nodes.ts'
import { loadApplications } from '../../../engine/check/load/discovery/discover.ts'
import { mergeLoaded } from '../../../engine/check/model/applications/application.ts'
import { DEFAULT_CONFIG } from '../../../engine/check/model/applications/config.ts'
import { titleOf } from '../../../engine/check/model/objects/identity.ts'
import type { Manifest } from '../../../engine/check/model/objects/manifest.ts'
import { beginHistory } from '../../../engine/cluster/history.ts'
import { shapedWorld } from '../../../engine/cluster/presets/shaped.ts'
import { act, run } from '../../../engine/cluster/run.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { getObject, listObjects } from '../../../engine/etcd/store.ts'
import { ADD_ON_STARTUP, installAddOns } from '../../../engine/library/add-ons.ts'
import { didYouMean } from '../../../engine/std/did-you-mean.ts'
import '../../../engine/parts/index.ts'
import type { FileTree } from '../../../engine/check/model/files/file-tree.ts'
import { EPOCH, type Millis, minutes } from '../../../engine/std/time.ts'
import { diskFiles } from '../../disk/files.ts'
import { withEnabledPlugins } from '../../serve/admission-plugins.ts'
import { generateCertificates } from '../../serve/certificates.ts'
import { hostKeysOf } from '../../serve/host-keys.ts'
import { rejectField, requireNoErrors } from './errors.ts'
import { accountOf, findReplaced, inheritedFrom, keyOf, withoutReplicas } from './replaced-workload.ts'
import type { Prepared } from './session.ts'
import type { Exploration, NamespacedName } from './spec.ts'
import { readStepFiles } from './steps.ts'
import { findWebhooks, isWebhookConfiguration } from './webhooks.ts'

/** The time for the nodes and the installed workloads to become ready. */
const STARTUP: Millis = minutes(3)

/** Starts in the past, so that the cluster's clock is near the process's when a run begins. */
function emptyCluster(spec: Exploration): World {
  const { nodes, storageClasses, images } = spec.cluster
  const addOns = [...spec.cluster.addOns, ...(storageClasses.length > 0 ? ['local-path-storage'] : [])]
  const size = typeof nodes === 'number' ? { nodeCount: nodes } : { config: { ...DEFAULT_CONFIG, nodes } }
  const pools = describedPools({ config: DEFAULT_CONFIG, existing: [], ...size })!
  const machines = machinesOf(pools)
  const now = Date.now() - EPOCH - STARTUP - minutes(1) - (addOns.length > 0 ? ADD_ON_STARTUP : 0)
  const world = installAddOns(shapedWorld({ now, machines }), addOns, storageClasses)
  if (typeof world === 'string') return rejectField(spec, ['cluster', 'addOns'], world, 'Remove the add-on.')
  const settings = { unknownImages: 'stand-in', allowsBareNames: true, rules: images } as const
  const autoscaled = autoscalerFacts(pools).reduce(act, world)
  return act(withEnabledPlugins(autoscaled, spec.cluster.admissionPlugins), { type: 'images/configured', settings })
}

/** Also returns the custom resources that were left out for lack of a CRD. */
function install(
  spec: Exploration,
  world: World,
  manifests: readonly Manifest[],
): readonly [World, readonly Manifest[]] {
  const { history, findings, unvalidated } = applyManifests(beginHistory('', world.seed, world), manifests)
  requireNoErrors(`cannot install the manifests of ${spec.file}`, findings)
  return [history.world, unvalidated]
}

function requireAccount(spec: Exploration, { server: { store } }: World, replaced?: Manifest): NamespacedName {
  const account = spec.controller.serviceAccount ?? (replaced && accountOf(replaced))
  if (!account) {
    const fix = 'Set "serviceAccount" to NAMESPACE/NAME, or add the Deployment of the controller to "install".'
    return rejectField(spec, ['controller'], 'the process has no ServiceAccount', fix)
  }
  if (getObject(store, 'serviceaccounts', keyOf(account))) return account
  const keys = listObjects(store, 'serviceaccounts').map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)
  const fix = didYouMean(keyOf(account), keys) ?? 'Add it to "install", with its roles and bindings.'
  return rejectField(spec, ['controller', 'serviceAccount'], `there is no ServiceAccount ${keyOf(account)}`, fix)
}

const newCredentials = async (): Promise<Prepared['credentials']> => ({
  apiServer: await generateCertificates(),
  webhook: await generateCertificates(),
  keys: hostKeysOf(),
})

/** The Explorations of one program share them, because generating them takes about as long as building the cluster. */
let credentials: Promise<Prepared['credentials']> | undefined

/** Throws a UsageError if the manifests cannot be installed. It does not start the command. */
export async function prepareWorld(spec: Exploration, files: FileTree = diskFiles): Promise<Prepared> {
  const { controller } = spec
  const { manifests, findings } = mergeLoaded(loadApplications(files, spec.install))
  requireNoErrors(`cannot read the manifests of ${spec.file}`, findings)
  const { stepFiles, manifestFiles } = readStepFiles(spec, files)
  const replaced = findReplaced(spec, manifests)
  const objects = manifests.flatMap((one) =>
    isWebhookConfiguration(one) ? [] : one === replaced ? withoutReplicas(one) : one,
  )
  const [installed, leftOut] = install(spec, emptyCluster(spec), objects)
  // Webhooks come last: nothing serves them yet, so they would keep the other workloads from starting.
  const [world] = install(spec, run(installed, installed.now + STARTUP), manifests.filter(isWebhookConfiguration))
  const serviceAccount = requireAccount(spec, world, replaced)
  const inherited = replaced && inheritedFrom(world.server.store, replaced, controller.env)
  const webhooks = findWebhooks(world.server.store, manifests, replaced)
  const { certDir = '$(TMPDIR)' } = controller.webhooks
  return {
    spec,
    world,
    serviceAccount,
    user: `system:serviceaccount:${serviceAccount.namespace}:${serviceAccount.name}`,
    notes: [
      ...(replaced ? [`The process stands for ${titleOf(replaced)}, which is scaled to zero.`] : []),
      ...(leftOut.length > 0
        ? [`Left out, because "install" has no CRD for them: ${leftOut.map(titleOf).join(', ')}.`]
        : []),
      ...(inherited?.notes ?? []),
    ],
    isExclusive: !certDir.startsWith('$(TMPDIR)'),
    inheritedEnv: inherited?.env ?? {},
    webhooks,
    stepFiles,
    manifestFiles,
    logs: { files: 0 },
    credentials: await (credentials ??= newCredentials()),
  }
}
