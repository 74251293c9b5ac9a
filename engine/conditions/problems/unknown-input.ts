/** What the value of a condition can depend on that the simulation does not know, and the wording for it. */
import { type CheckProblemText, checkProblemText } from './problem-text.ts'

/** A port on which a stand-in listens only because a Service forwards to it. `service` and `workload` are titles. */
export interface BorrowedPort {
  readonly type: 'borrowed-port'
  readonly service: string
  readonly workload: string
  readonly port: number
  readonly declared: readonly number[]
}

/** The policies of a workload admit the controller of an Ingress or an HTTPRoute only if it is in an unusual place, which `peer` describes. */
export interface UnusualController {
  readonly type: 'unusual-controller'
  readonly proxy: string
  readonly workload: string
  readonly policies: readonly string[]
  readonly peer: string
}

/** `object` is a title: `Certificate shop/web`. */
export type UnknownInput =
  /** `readinessMessage` is the message of the object's `Readiness`. */
  | { readonly type: 'readiness'; readonly object: string; readonly readinessMessage: string }
  | { readonly type: 'object-without-controller'; readonly object: string }
  | { readonly type: 'custom-status'; readonly object: string }
  | { readonly type: 'unenforced-policy'; readonly policyKey: string }
  | { readonly type: 'assumed-field'; readonly object: string; readonly field: string }
  | { readonly type: 'unknown-role'; readonly name: string }
  | { readonly type: 'too-many-clients'; readonly selector: string }
  | { readonly type: 'too-many-rules' }
  | BorrowedPort
  | UnusualController
  | { readonly type: 'failing-server'; readonly destination: string; readonly server: string }
  | { readonly type: 'external-host'; readonly destination: string }

const unknownReadinessText = (object: string, reason: string): CheckProblemText =>
  checkProblemText(
    `the readiness of ${object} is not modelled: ${reason}`,
    'Install its controller with "addOns", or state the expectation about Pods, workloads or traffic.',
  )

export function describeUnknownInput(input: UnknownInput): CheckProblemText {
  switch (input.type) {
    case 'readiness':
      return unknownReadinessText(input.object, input.readinessMessage)
    case 'object-without-controller':
      return unknownReadinessText(input.object, 'no controller in this cluster acts on it')
    case 'custom-status':
      return checkProblemText(
        `the status of ${input.object} is not modelled: no controller in this cluster writes it`,
        'State the expectation about its spec, or about Pods, workloads or traffic.',
      )
    case 'unenforced-policy':
      return checkProblemText(
        `NetworkPolicy ${input.policyKey} is not enforced in this cluster`,
        'Add `addOns: [kube-network-policies]` to the Check.',
      )
    case 'assumed-field':
      return checkProblemText(
        `the field "${input.field}" of ${input.object} was assumed, so the simulation does not have its real value`,
        'Add what is missing to the manifests, or select other objects by name or label.',
      )
    case 'unknown-role':
      return checkProblemText(
        `the subject is bound to ClusterRole ${input.name}, which is not in the input, so its permissions are unknown`,
        'Add the ClusterRole to the manifests, or correct the roleRef.',
      )
    case 'too-many-clients':
      return checkProblemText(
        `the NetworkPolicies distinguish too many kinds of Pod to try all that match "${input.selector}"`,
        'Select the clients by a label that they have, or use "forEach: workload".',
      )
    case 'too-many-rules':
      return checkProblemText(
        'the rules distinguish too many cases to compare them all with the list',
        'Ask about single requests with can(), or about single connections with reaches().',
      )
    case 'borrowed-port':
      return checkProblemText(
        `${input.service} forwards to port ${input.port}, but ${input.workload} declares only port ${input.declared.join(', ')}, so the real program may not answer where its stand-in does`,
        `Correct the targetPort of the Service. If the program does listen on ${input.port}, add that containerPort, or list its ports under "listens" in an image rule.`,
      )
    case 'unusual-controller':
      return checkProblemText(
        `the controller of ${input.proxy} gets past ${input.policies.join(', ')} to ${input.workload} only if it ${input.peer}, which the manifests do not show`,
        "Admit the controller's namespace with a namespaceSelector. If the policy does match it, add the controller and its Namespace to `cluster.existing` in kubefold.yaml.",
      )
    case 'failing-server':
      return checkProblemText(
        `nothing blocks the way to ${input.destination}, which fails only because ${input.server} does not serve it`,
        'Make the server work, so that the ban is tested. To expect an outage, use "sometimes" or a "wait" step.',
      )
    case 'external-host':
      return checkProblemText(
        `${input.destination} is outside the cluster, which is not modelled`,
        'Name a Service that has Pods.',
      )
  }
}
