/** The table of references: for each kind, the fields that name or select other objects. `row.ts` describes its rows. */
import { splitGroupVersion } from '../api/schema-table.ts'
import { memoizeByString } from '../std/cache.ts'
import { jsonTextAt } from '../std/json-value.ts'
import type { ObjectEdge } from './edge.ts'
import { type Row, readEdges, SERVICE } from './row.ts'
import {
  AUTOSCALER_TARGET,
  BINDING,
  BUDGET_PODS,
  POLICY_PODS,
  SERVICE_ENDPOINTS,
  webhookService,
} from './rows/built-in.ts'
import { CLAIM, INGRESS_DEPENDENCIES, NAMESPACE, podTemplateOf, TOKEN_ACCOUNT } from './rows/dependencies.ts'
import {
  ANNOTATED_ISSUERS,
  CA_SOURCES,
  CERTIFICATE_ISSUER,
  ISSUER_CA,
  monitorOf,
  SCALED_OBJECT,
  SECRET_STORE,
  TRAEFIK_ROUTES,
  TRIGGER_SECRETS,
  VERTICAL_AUTOSCALER_TARGET,
} from './rows/operators.ts'
import { DEFAULT_BACKEND, GATEWAY_CERTIFICATES, INGRESS_BACKENDS, ROUTE } from './rows/routes.ts'

const WEBHOOKS = [webhookService('webhooks.*.clientConfig.service'), CA_SOURCES]

/** By `KIND.GROUP`, in which `*` stands for any text. */
const TABLE: Readonly<Record<string, readonly Row[]>> = {
  '*': [NAMESPACE],
  '*Route.gateway.networking.k8s.io': ROUTE,
  'APIService.apiregistration.k8s.io': [webhookService('spec.service'), CA_SOURCES],
  'Certificate.cert-manager.io': [CERTIFICATE_ISSUER],
  'ClusterRoleBinding.rbac.authorization.k8s.io': BINDING,
  'CronJob.batch': [podTemplateOf('CronJob')],
  'CustomResourceDefinition.apiextensions.k8s.io': [
    webhookService('spec.conversion.webhook.clientConfig.service'),
    CA_SOURCES,
  ],
  'DaemonSet.apps': [podTemplateOf('DaemonSet')],
  'Deployment.apps': [podTemplateOf('Deployment')],
  'ExternalSecret.external-secrets.io': [SECRET_STORE],
  'Gateway.gateway.networking.k8s.io': [GATEWAY_CERTIFICATES, ANNOTATED_ISSUERS],
  'HorizontalPodAutoscaler.autoscaling': [AUTOSCALER_TARGET],
  'Ingress.networking.k8s.io': [DEFAULT_BACKEND, INGRESS_BACKENDS, ANNOTATED_ISSUERS, ...INGRESS_DEPENDENCIES],
  'IngressRoute*.traefik.containo.us': [TRAEFIK_ROUTES],
  'IngressRoute*.traefik.io': [TRAEFIK_ROUTES],
  'Issuer.cert-manager.io': [ISSUER_CA],
  'Job.batch': [podTemplateOf('Job')],
  'MutatingWebhookConfiguration.admissionregistration.k8s.io': WEBHOOKS,
  'NetworkPolicy.networking.k8s.io': [POLICY_PODS],
  'PersistentVolumeClaim.': CLAIM,
  'Pod.': [podTemplateOf('Pod')],
  'PodDisruptionBudget.policy': [BUDGET_PODS],
  'PodMonitor.monitoring.coreos.com': monitorOf('Pod', 'podMetricsEndpoints'),
  'ReplicaSet.apps': [podTemplateOf('ReplicaSet')],
  'ReplicationController.': [podTemplateOf('ReplicationController')],
  'RoleBinding.rbac.authorization.k8s.io': BINDING,
  'ScaledObject.keda.sh': SCALED_OBJECT,
  'Secret.': [TOKEN_ACCOUNT],
  'Service.': [SERVICE_ENDPOINTS],
  'ServiceMonitor.monitoring.coreos.com': monitorOf('Service', 'endpoints'),
  'StatefulSet.apps': [
    { at: 'spec', nameField: 'serviceName', purpose: 'governing-service', to: SERVICE },
    { at: 'spec.volumeClaimTemplates.*', rows: CLAIM },
    podTemplateOf('StatefulSet'),
  ],
  'TriggerAuthentication.keda.sh': [TRIGGER_SECRETS],
  'ValidatingWebhookConfiguration.admissionregistration.k8s.io': WEBHOOKS,
  'VerticalPodAutoscaler.autoscaling.k8s.io': [VERTICAL_AUTOSCALER_TARGET],
}

const rowsOf = memoizeByString((type: string): readonly Row[] =>
  Object.entries(TABLE).flatMap(([pattern, rows]) => {
    const [start = '', end] = pattern.split('*')
    const matches = end === undefined ? type === pattern : type.startsWith(start) && type.endsWith(end)
    return matches ? rows : []
  }),
)

/** The edges that start at an object, which may be a stored one or a manifest that was never validated. */
export function edgesFrom(object: unknown): readonly ObjectEdge[] {
  const [, group] = splitGroupVersion(jsonTextAt(object, 'apiVersion'))
  return readEdges(rowsOf(`${jsonTextAt(object, 'kind')}.${group}`), object)
}
