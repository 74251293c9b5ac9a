/** Lints about broken references between objects, such as a route whose backend Service does not exist. */
import type { Lints } from './input/lint.ts'
import { missingCaSources, uncoveredServices } from './references/certificates.ts'
import {
  missingBackends,
  missingCredentials,
  missingIssuers,
  missingParents,
  missingScaleTargets,
  missingWebhookServices,
} from './references/checks.ts'
import { internalExternalUrl } from './references/external-url.ts'
import { unknownMonitorPorts } from './references/ports.ts'
import { emptySelector } from './references/selectors.ts'

export const REFERENCE_LINTS: Lints = {
  'missing-route-backend': {
    subject: 'CustomResource',
    description:
      'A Gateway API route forwards to a Service or a Service port that does not exist. The lint also reports a Service in another namespace, if no ReferenceGrant lets the route use that Service.',
    why: 'The Gateway answers requests for this rule with an error, usually 500.',
    fix: 'Name an existing Service and one of its ports in backendRefs.',
    field: 'spec.rules',
    check: missingBackends,
  },
  'missing-route-parent': {
    subject: 'CustomResource',
    description:
      'A Gateway API route cannot attach to the Gateway that it names. Either the Gateway does not exist, or none of its listeners accepts the route.',
    why: 'The route is not attached to the Gateway, so it receives no traffic from it.',
    fix: "Name an existing Gateway and listener in parentRefs. The namespace defaults to the route's own.",
    field: 'spec.parentRefs',
    check: missingParents,
  },
  'internal-external-url': {
    subject: 'CustomResource',
    description:
      'An Ingress or a route, such as an HTTPRoute, exposes a Prometheus or an Alertmanager, but the externalUrl of that Prometheus or Alertmanager is the cluster-internal name of a Service.',
    why: 'The links in alerts and notifications lead to an address that browsers cannot resolve.',
    fix: 'Set spec.externalUrl of the Prometheus or Alertmanager to the URL at which its Ingress or route exposes it.',
    field: 'spec.externalUrl',
    check: internalExternalUrl,
  },
  'monitor-selects-nothing': {
    subject: 'CustomResource',
    description: 'A ServiceMonitor selects no Service, or a PodMonitor selects no Pod.',
    why: 'Prometheus finds no target, so the metrics are missing and alerts on them never fire.',
    fix: "Use labels of the Service in a ServiceMonitor, and of the Pod template in a PodMonitor. Only the monitor's namespace is searched by default.",
    field: 'spec.selector',
    check: emptySelector('monitor'),
  },
  'unknown-monitor-port': {
    subject: 'CustomResource',
    description: 'A ServiceMonitor or PodMonitor names a port that none of the selected Services or Pods has.',
    why: 'Prometheus finds no target for this endpoint, so its metrics are missing and alerts on them never fire.',
    fix: "In a ServiceMonitor, use the name of a port of the Service. In a PodMonitor, use that of a container's port.",
    field: 'spec.endpoints',
    check: unknownMonitorPorts,
  },
}

export const CONFIGURATION_REFERENCES: Lints = {
  'missing-webhook-service': {
    subject: 'Manifest',
    description:
      'An admission webhook, a conversion webhook or an APIService names a Service or a Service port that does not exist.',
    why: 'Requests that need the webhook or APIService fail. With failurePolicy Ignore, they are admitted unchecked.',
    fix: 'Name an existing Service, its namespace and one of its ports. The port defaults to 443.',
    field: 'webhooks',
    check: missingWebhookServices,
  },
  'missing-ca-source': {
    subject: 'Manifest',
    description:
      'An annotation asks cert-manager to inject a CA bundle from a Certificate or Secret, but cert-manager cannot find or use that object.',
    why: 'caBundle is not filled in, so the API server does not trust the webhook.',
    fix: 'Name an existing Certificate as NAMESPACE/NAME.',
    field: 'metadata.annotations',
    check: missingCaSources,
  },
  'wrong-webhook-certificate': {
    subject: 'Manifest',
    description: 'The Certificate of a webhook or an APIService does not cover the DNS name of its Service.',
    why: 'The API server rejects the certificate, so every call fails.',
    fix: 'Add the DNS name of the Service, SERVICE.NAMESPACE.svc, to spec.dnsNames of the Certificate.',
    field: 'webhooks',
    check: uncoveredServices,
  },
  'missing-issuer': {
    subject: 'Manifest',
    description: 'A Certificate, an Ingress or a Gateway names a cert-manager issuer that does not exist.',
    why: 'The certificate is never issued, so its Secret is never created.',
    fix: 'Name an Issuer of the same namespace, or a ClusterIssuer. The kind defaults to Issuer.',
    field: 'spec.issuerRef',
    check: missingIssuers,
  },
  'missing-credentials': {
    subject: 'CustomResource',
    description:
      'An object refers to credentials that are missing or that it may not use, such as a Secret, a key of a Secret, or a SecretStore. This lint checks Gateways, Issuers, Prometheus monitors such as ServiceMonitors, ExternalSecrets and KEDA objects.',
    why: 'Its controller cannot load the credentials, so the listener, issuer, scrape, Secret or trigger does not work.',
    fix: 'Correct the name, or add the object to the same namespace.',
    field: 'spec',
    check: missingCredentials,
  },
  'missing-scale-target': {
    subject: 'Manifest',
    description:
      'A HorizontalPodAutoscaler, VerticalPodAutoscaler or ScaledObject names a workload or a container that does not exist.',
    why: 'The workload is not scaled, or the setting for the container has no effect.',
    fix: 'Use the kind and name of a workload in the same namespace, and the names of its containers.',
    field: 'spec',
    check: missingScaleTargets,
  },
}
