/** Lints about Services, Ingresses and NetworkPolicies. */
import { DNS_EGRESS_RULE } from '../../../diagnosis/requests/policies/addition.ts'
import { flowYaml } from '../../../std/flow-yaml.ts'
import { duplicateRoutes, uncoveredHosts } from './ingresses.ts'
import type { Lints } from './input/lint.ts'
import { blockedDns, unknownPeers } from './input/network-policies.ts'
import { blockedControllers } from './references/blocked-controllers.ts'
import { missingBackends } from './references/checks.ts'
import { blockedPorts, unknownPolicyPorts } from './references/policy-ports.ts'
import { emptySelector } from './references/selectors.ts'
import { closedTargetPorts, podsWithoutPort, undeclaredTargetPorts, unknownPortNames } from './service-ports.ts'

export const NETWORK: Lints = {
  'closed-target-port': {
    formerName: 'silent-port',
    subject: 'Service',
    description: 'A Service forwards to a port on which its Pods do not listen.',
    why: 'Connections to this port of the Service are refused.',
    fix: 'Set targetPort to the port on which the application listens.',
    field: 'spec.ports',
    onlyIn: 'simulation',
    check: closedTargetPorts,
  },
  'undeclared-target-port': {
    subject: 'Service',
    description: 'The Pods of a Service declare container ports, but the Service forwards to another port.',
    why: 'If the declared ports are right, connections to the Service are refused.',
    fix: 'Correct targetPort, which defaults to port, or declare the port in the container.',
    field: 'spec.ports',
    check: undeclaredTargetPorts,
  },
  'unknown-port-name': {
    subject: 'Service',
    description: 'The targetPort of a Service is a name that none of its Pods declares.',
    why: 'The Service has no endpoints for this port, so connections to it fail.',
    fix: "Use the port number, or a name from the container's ports.",
    field: 'spec.ports',
    check: unknownPortNames,
  },
  'service-selects-other-pods': {
    subject: 'Service',
    description:
      "The selector of a Service matches more Pods than intended. The extra Pods do not declare the Service's targetPort, or they give the same port name to a different port number.",
    why: 'Those Pods become endpoints too, so a share of the connections is refused.',
    fix: 'Add a label to the selector that only the intended Pods have.',
    field: 'spec.selector',
    check: podsWithoutPort,
  },
  'open-service': {
    subject: 'Service',
    description: 'A Service has type NodePort or LoadBalancer.',
    why: 'Clients outside the cluster can reach the Pods directly, without the TLS and routing rules of an Ingress or Gateway.',
    fix: 'Use type ClusterIP behind an Ingress or Gateway.',
    field: 'spec.type',
    isOptional: true,
    check: ({ spec: { type } }) =>
      (type === 'NodePort' || type === 'LoadBalancer') && `type ${type} exposes it outside the cluster`,
  },
  'missing-ingress-backend': {
    formerName: 'dead-end',
    subject: 'Ingress',
    description: 'An Ingress routes to a Service or a Service port that does not exist.',
    why: 'The Ingress controller answers requests for this route with an error, usually 503.',
    fix: 'Name a Service of the same namespace and one of its ports.',
    field: 'spec',
    check: (_, context) => missingBackends(context.manifest, context),
  },
  'duplicate-ingress-route': {
    formerName: 'taken-route',
    subject: 'Ingress',
    description: 'Two Ingresses of the same class define the same host and path.',
    why: 'Which of them receives the traffic depends on the Ingress controller, and some controllers reject the second one.',
    fix: 'Give each Ingress its own host or path.',
    field: 'spec.rules',
    check: duplicateRoutes,
  },
  'wrong-certificate': {
    subject: 'Ingress',
    description: 'An Ingress serves a host that its TLS certificate does not cover.',
    why: 'Clients reject the connection because the host name does not match.',
    fix: 'Issue a certificate that lists this host as a subject alternative name.',
    field: 'spec.tls',
    check: uncoveredHosts,
  },
  'no-certificate': {
    subject: 'Ingress',
    description: 'An Ingress has no TLS configuration.',
    why: 'Unless a load balancer terminates TLS, traffic can be read and changed in transit.',
    fix: 'Add spec.tls with a Secret that holds the certificate.',
    field: 'spec',
    isOptional: true,
    check: ({ spec }) => !spec?.tls?.length && 'spec.tls is not set, so it serves plain HTTP',
  },
  'policy-selects-no-pods': {
    formerName: 'idle-policy',
    subject: 'NetworkPolicy',
    description: 'The podSelector of a NetworkPolicy matches no Pod.',
    why: 'The policy has no effect: it neither isolates the intended Pods nor allows their traffic.',
    fix: "Use labels of the workload's Pod template in spec.podSelector, or remove the policy.",
    field: 'spec.podSelector',
    check: (_, context) => emptySelector('policy')(context.manifest, context),
  },
  'unknown-policy-port': {
    subject: 'NetworkPolicy',
    description:
      'A rule of a NetworkPolicy allows a port that the receiving Pods do not have, while a port that they do have stays blocked.',
    why: 'The rule allows no traffic. A policy applies to the port of the Pod, not to that of its Service.',
    fix: "Use the number or the name of a container's port.",
    field: 'spec',
    check: unknownPolicyPorts,
  },
  'blocked-port': {
    subject: 'Manifest',
    description:
      "NetworkPolicies block a Pod's port to which a route (such as an HTTPRoute), an Ingress, a webhook, a ServiceMonitor or a PodMonitor sends traffic.",
    why: 'The connections are dropped, so requests or scrapes time out.',
    fix: "Add a rule for the Pod's port to spec.ingress of the NetworkPolicy, with the sender in `from`.",
    field: 'spec',
    check: blockedPorts,
  },
  'blocked-ingress-controller': {
    subject: 'Manifest',
    description:
      'NetworkPolicies allow the port to which an Ingress or a route sends traffic, but not from the namespace and the Pods in which its controller usually runs.',
    why: 'The connections of the controller are dropped, so it answers requests with 504 after a timeout.',
    fix: "Add a peer with a namespaceSelector for the controller's namespace. A podSelector alone selects only Pods of the policy's own namespace.",
    field: 'spec',
    check: (_, context) => blockedControllers(context),
  },
  'blocked-dns': {
    formerName: 'forbidden-names',
    subject: 'NetworkPolicy',
    description:
      'A NetworkPolicy limits the egress of some Pods to certain destinations, and no policy lets those Pods reach DNS.',
    why: 'The Pods cannot resolve any name, not even those of the Services that they may connect to.',
    fix: `Add this rule to spec.egress: \`${flowYaml(DNS_EGRESS_RULE)}\`.`,
    field: 'spec.egress',
    check: blockedDns,
  },
  'unknown-peer': {
    subject: 'NetworkPolicy',
    description: 'The `from` or `to` selector in a rule of a NetworkPolicy matches no Pod.',
    why: 'The rule allows no traffic, so the intended peer is blocked.',
    fix: "Use labels of the peer's Pods, and add a namespaceSelector if they are in another namespace.",
    field: 'spec',
    isOptional: true,
    check: unknownPeers,
  },
  'no-policy': {
    subject: 'Pod',
    description: 'A Pod is not selected by any NetworkPolicy.',
    why: 'Every Pod in the cluster can connect to it.',
    fix: 'Add a NetworkPolicy that allows only the traffic that the Pod needs.',
    field: 'metadata.labels',
    isOptional: true,
    check: (pod, { lintInput }) => lintInput.policiesOf(pod).length === 0 && 'no NetworkPolicy selects the Pod',
  },
}
