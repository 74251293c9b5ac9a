/** Builds the NetworkPolicies of the applications. */
import { NAMESPACE_NAME_LABEL } from '../../../engine/api/well-known-names.ts'
import type { Application, Component } from '../application.ts'
import type { NetworkPolicy } from '../manifest-types.ts'
import { manifest } from '../objects.ts'

export type Peer = NonNullable<NonNullable<NetworkPolicy['spec']['ingress']>[number]['from']>[number]
export type EgressRule = NonNullable<NetworkPolicy['spec']['egress']>[number]

export const policy = ({ namespace }: Application, name: string, spec: NetworkPolicy['spec']): NetworkPolicy =>
  manifest('networking.k8s.io/v1', 'NetworkPolicy', namespace, name, { spec })

export const podsOf = ({ name }: Component): { podSelector: { matchLabels: Record<string, string> } } => ({
  podSelector: { matchLabels: { app: name } },
})

export const podsIn = (namespace: string, labels: Readonly<Record<string, string>>): Peer => ({
  namespaceSelector: { matchLabels: { [NAMESPACE_NAME_LABEL]: namespace } },
  podSelector: { matchLabels: { ...labels } },
})

export const admitOnly = (app: Application, server: Component, clients: Peer[]): NetworkPolicy =>
  policy(app, server.name, {
    ...podsOf(server),
    policyTypes: ['Ingress'],
    ingress: [{ from: clients, ports: [{ protocol: 'TCP', port: server.port }] }],
  })

export const denyIngress = (app: Application): NetworkPolicy =>
  policy(app, 'default-deny', { podSelector: {}, policyTypes: ['Ingress'] })

export const dnsRule = (): EgressRule => ({
  to: [podsIn('kube-system', { 'k8s-app': 'kube-dns' })],
  ports: [
    { protocol: 'UDP', port: 53 },
    { protocol: 'TCP', port: 53 },
  ],
})
