/**
 * Reports an Ingress or a route whose Pods have NetworkPolicies that allow the port, but not for the controller that sends the requests.
 * For example, a policy that admits only the namespace `monitoring` makes the Ingress answer 504. The input rarely shows where the
 * controller runs, so each finding has a doubt that says so, and is no error.
 */
import type { Ingress } from '../../../../api/types.generated.ts'
import { currentView } from '../../../../cluster/traffic/graph/entries.ts'
import { classOfIngress, knownClusterOf } from '../../../../cluster/traffic/graph/proxy-policies.ts'
import { type ControllerClass, controllerAccess } from '../../../../links/ingress/controller-access.ts'
import { jsonAtPath, jsonTextAt } from '../../../../std/json-value.ts'
import { distinctBy } from '../../../../std/lists.ts'
import { unseen } from '../../../findings/doubts.ts'
import { placeText } from '../../../model/findings/finding.ts'
import { groupOf, kindOf, namespaceOf, titleOf } from '../../../model/objects/identity.ts'
import type { LintContext, LintProblem, LintResult } from '../input/lint.ts'
import { ingressPoliciesOf, isolatingPoliciesOf, ruleAllowsPort, trafficFrom } from './policy-ports.ts'
import { lintProblemAt, lookupsOf } from './view.ts'

const GATEWAY_GROUP = 'gateway.networking.k8s.io'

/**
 * The class of the controller that serves an Ingress or a route of the Gateway API. Undefined for any other object, and for the route of a
 * service mesh, whose parent is a Service.
 */
function controllerOf({ lintInput, manifest, object }: LintContext): ControllerClass | undefined {
  if (kindOf(manifest) === 'Ingress' && groupOf(manifest) === 'networking.k8s.io')
    return 'spec' in object ? classOfIngress(currentView(lintInput.world), object as Ingress) : undefined
  const parent = groupOf(manifest) === GATEWAY_GROUP && jsonAtPath(manifest.object, 'spec', 'parentRefs', 0)
  if (!parent || (jsonTextAt(parent, 'kind') || 'Gateway') !== 'Gateway') return undefined
  const namespace = jsonTextAt(parent, 'namespace') || namespaceOf(manifest)
  const target = { kind: 'Gateway', group: GATEWAY_GROUP, namespace, name: jsonTextAt(parent, 'name') }
  const [gateway] = lookupsOf(lintInput).possiblyInCluster.find(target)
  return { name: jsonTextAt(gateway?.object, 'spec', 'gatewayClassName'), gatewayNamespace: namespace }
}

export function blockedControllers(context: LintContext): LintResult {
  const { lintInput, manifest } = context
  const controller = controllerOf(context)
  if (!controller) return undefined
  const problems = trafficFrom(lintInput, manifest).flatMap(({ path, workload, port }): readonly LintProblem[] => {
    const isolating = isolatingPoliciesOf(lintInput, workload)
    const rules = ingressPoliciesOf(lintInput, workload)
      .flatMap(({ object }) => object.spec?.ingress ?? [])
      .filter(({ ports = [] }) => ports.length === 0 || ports.some((allowed) => ruleAllowsPort(allowed, port)))
      .map(({ from = [] }) => from)
    // The lint blocked-port reports a port that no rule allows.
    if (isolating.length === 0 || rules.length === 0) return []
    const cluster = knownClusterOf(currentView(lintInput.world))
    const decision = controllerAccess(rules, workload.namespace, controller, cluster)
    // `usual` means that the policies admit the controller if it is installed where it usually is.
    if (decision.admits === 'all' || decision.admits === 'usual') return []
    const policy = (isolating.find(({ object }) => object.spec?.ingress?.length) ?? isolating[0]!).manifest
    const condition = decision.admits === 'unusual' ? decision.peer : `runs in the namespace "${workload.namespace}"`
    const message = `${titleOf(policy)} lets its controller reach ${titleOf(workload.manifest)} only if the controller ${condition}`
    const policyPlace = placeText(policy.placeOf(['spec', 'ingress']))
    const fix = `Add a peer with a namespaceSelector for the controller's namespace to spec.ingress of the policy (${policyPlace}).`
    return [{ ...lintProblemAt(path, message, fix), doubt: unseen('the files do not show where the controller runs') }]
  })
  return distinctBy(problems, ({ message }) => message)
}
