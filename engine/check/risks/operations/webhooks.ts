/** An admission webhook that rejects requests while it is down, at a time when Pods have to be replaced. */
import type { Service, ValidatingWebhook } from '../../../api/types.generated.ts'
import { groupBy } from '../../../std/group-by.ts'
import { selectsLabels } from '../../fixes/remedies/related-objects.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type RunningWorkload, runningWorkloadsOf } from '../experiment/dependents.ts'
import type { Experiment, ExperimentFamily, Subject, Suspect } from '../experiment/experiment.ts'
import { recoveryWatch } from '../experiment/suspects/general-watches.ts'
import { namespaceExemption } from '../experiment/suspects/replacements.ts'
import { faultTargetOf } from '../experiment/targets.ts'
import { faultOnAllPods } from './steps.ts'

interface ServedWebhook {
  readonly manifest: Manifest
  readonly path: FieldPath
  readonly name: string
  readonly server: RunningWorkload
}

const mayMatchPods = ({ rules = [] }: ValidatingWebhook): boolean =>
  rules.some(({ resources = [] }) => resources.some((resource) => /^(?:\*|pods)(?:\/|$)/.test(resource)))

/** The webhooks on Pods with `failurePolicy: Fail`, which is the default, whose servers are among the manifests. */
function servedWebhooksOf(subject: Subject): readonly ServedWebhook[] {
  const { index } = subject
  const configurations = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'].flatMap((kind) =>
    index.all<{ readonly webhooks?: readonly ValidatingWebhook[] }>(kind),
  )
  return configurations.flatMap(({ manifest, object }) =>
    (object.webhooks ?? []).flatMap((webhook, position) => {
      const { namespace = '', name = '' } = webhook.clientConfig?.service ?? {}
      const service = index.find<Service>('Service', namespace, name)?.object
      if (!service || webhook.failurePolicy === 'Ignore' || !mayMatchPods(webhook)) return []
      const server = runningWorkloadsOf(subject).find(
        (one) => one.namespace === namespace && selectsLabels(service, one.labels),
      )
      return server ? { manifest, path: ['webhooks', position], name: webhook.name, server } : []
    }),
  )
}

/** The containers crash first, so that no terminating Pod admits its own replacement. */
const lossOfAllPods = (subject: Subject, server: RunningWorkload): Experiment => ({
  trigger: `all Pods of ${server.model.name} are lost`,
  category: 'the outage of a webhook',
  operation: 'cluster-outage',
  targets: [server.model.workload],
  steps: [...faultOnAllPods('ContainerCrash', [server]), ...faultOnAllPods('PodDeletion', [server], '0s')],
  watches: [recoveryWatch(subject, server)],
})

/** It has the type of a deadlock, because the same selector cures both. */
const systemPodSuspect = ({ manifest, path, name }: ServedWebhook): Suspect => ({
  type: 'webhook-deadlock',
  manifest,
  field: [...path, 'namespaceSelector'],
  cause: `the webhook ${name} must also admit the Pods of kube-system, and rejects them while it is down`,
  fixes: [namespaceExemption(manifest, path)],
  suggestion: 'Exempt kube-system from the webhook, with a namespaceSelector.',
})

const lossOfSystemPods = (server: RunningWorkload, webhooks: readonly ServedWebhook[]): Experiment => ({
  trigger: `a Pod of CoreDNS is deleted while ${server.model.name} is down`,
  category: 'the outage of a webhook',
  operation: 'cluster-outage',
  targets: [server.model.workload],
  steps: [
    { fault: 'ContainerHang', ...faultTargetOf(server), all: true, duration: '3m' },
    { name: 'deletion', after: '1s', fault: 'PodDeletion', target: 'k8s-app=kube-dns' },
  ],
  watches: [
    {
      type: 'stuck',
      expect: { stable: "rolledOut('kube-system/deployment/coredns')", after: 'deletion', within: '1m', for: '30s' },
      effect: 'the cluster DNS cannot replace its Pods',
      suspects: () => webhooks.map(systemPodSuspect),
    },
  ],
})

export const webhookOutages: ExperimentFamily = (subject) =>
  [...groupBy(servedWebhooksOf(subject), ({ server }) => server.model.workload).values()].flatMap((webhooks) => [
    lossOfAllPods(subject, webhooks[0]!.server),
    lossOfSystemPods(webhooks[0]!.server, webhooks),
  ])
