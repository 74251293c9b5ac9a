/**
 * The steps with which `kubectl apply` deploys manifests: a three-way merge on the client, which deletes nothing. It is the default if no
 * other tool deploys them.
 */
import type { Application } from '../../model/applications/application.ts'
import type { DeliveryStep, DeliveryTool, ReleaseOperation, WriteMethod } from '../../model/applications/delivery.ts'
import { inApplyOrder } from '../../model/objects/apply-order.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { RepeatableBuild } from '../kustomize/kustomize-charts.ts'
import { pruningSteps, removedFrom } from './pruning.ts'
import { KUBECTL_MANAGER } from './tools.ts'

const METHOD: WriteMethod = { type: 'client-side', manager: KUBECTL_MANAGER }

const leaveBehind = (previous: readonly Manifest[], next: readonly Manifest[]): readonly DeliveryStep[] =>
  pruningSteps(removedFrom(previous, next), () => 'kubectl apply does not delete objects')

export const KUBECTL: DeliveryTool = {
  tool: 'kubectl',
  actionName: 'kubectl apply',
  steps: (_operation, previous, next) => [
    { type: 'apply', manifests: inApplyOrder(next), methodOf: () => METHOD, previous },
    ...leaveBehind(previous, next),
  ],
  removalSteps: (previous) => leaveBehind(previous, []),
}

/**
 * The seed for a tool that runs `helm template` again in each operation. The seed decides a chart's random values: 1 for an installation,
 * 2 for an upgrade and 3 for a rollback, plus the number of the attempt.
 */
export const seedOf = (operation: Exclude<ReleaseOperation, 'install'>, attempt: number): number =>
  (operation === 'upgrade' ? 2 : 3) + attempt

/** `kustomize build --enable-helm | kubectl apply`, which renders the charts again for each revision. */
export const kubectlWithCharts = (manifests: readonly Manifest[], { inputs, run }: RepeatableBuild): DeliveryTool => ({
  ...KUBECTL,
  renderInputs: { values: inputs, upgradeTriggers: inputs, readsCluster: false },
  render: (operation, _world, attempt = 0) => ({
    manifests: operation === 'install' ? manifests : run(seedOf(operation, attempt)).manifests,
    findings: [],
    assumptions: [],
  }),
})

export const deliveryOf = ({ delivery }: Pick<Application, 'delivery'>): DeliveryTool => delivery ?? KUBECTL
