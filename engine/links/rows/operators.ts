/** The rows for the custom resources and annotations of well-known operators. Each names its source. */
import type { SelectedPort, SelectorEdge } from '../edge.ts'
import {
  fieldAt,
  itemsAt,
  namespaceIn,
  portAt,
  selectorIn,
  stringAt,
  stringFieldAt,
  stringsAt,
  type UntypedField,
} from '../fields.ts'
import { hasDefault, inNamedNamespace, type Reader, type Row, SECRET, SERVICE, type Target } from '../row.ts'
import { scaleTarget } from './built-in.ts'
import { oneKey } from './dependencies.ts'

export const CERT_MANAGER = 'cert-manager.io'

/** These operators have a namespaced kind and a cluster-scoped one, whose name begins with `Cluster`. */
const ofNamedKind =
  (group: string, defaultKind: string, kindField = 'kind'): Reader<Target> =>
  (mapping) => {
    const kind = stringAt(mapping, kindField) ?? defaultKind
    return { kind, group, namespace: kind.startsWith('Cluster') ? '' : undefined }
  }

const secretKey = (at: string): Row => ({ at, purpose: 'credentials', to: SECRET, details: oneKey })

/** https://github.com/cert-manager/website/blob/HEAD/content/docs/usage/certificate.md */
export const CERTIFICATE_ISSUER: Row = {
  at: 'spec.issuerRef',
  // An external issuer has another API group, and is not followed.
  when: (issuer) => hasDefault(issuer, 'group', CERT_MANAGER),
  purpose: 'issuer',
  to: ofNamedKind(CERT_MANAGER, 'Issuer'),
}

/** https://github.com/cert-manager/website/blob/HEAD/content/docs/configuration/ca.md */
export const ISSUER_CA: Row = { at: 'spec.ca', nameField: 'secretName', purpose: 'credentials', to: SECRET }

/** cert-manager creates the Certificates of an Ingress or a Gateway that has one of these annotations. */
export const ANNOTATED_ISSUERS: Row = {
  at: 'metadata.annotations',
  when: (annotations) => hasDefault(annotations, `${CERT_MANAGER}/issuer-group`, CERT_MANAGER),
  rows: [
    {
      nameField: `${CERT_MANAGER}/issuer`,
      purpose: 'issuer',
      to: ofNamedKind(CERT_MANAGER, 'Issuer', `${CERT_MANAGER}/issuer-kind`),
    },
    {
      nameField: `${CERT_MANAGER}/cluster-issuer`,
      purpose: 'issuer',
      to: { kind: 'ClusterIssuer', group: CERT_MANAGER, namespace: '' },
    },
  ],
}

/** The annotation holds `NAMESPACE/NAME`. Without a slash, the target's namespace is empty. */
const caSource = (nameField: string, target: Target): Row => ({
  nameField,
  purpose: 'ca-source',
  to: (annotations) => {
    const value = stringAt(annotations, nameField)!
    const slash = value.indexOf('/')
    return { ...target, namespace: value.slice(0, Math.max(slash, 0)), name: value.slice(slash + 1) }
  },
})

/** https://github.com/cert-manager/website/blob/HEAD/content/docs/concepts/ca-injector.md */
export const CA_SOURCES: Row = {
  at: 'metadata.annotations',
  rows: [
    caSource(`${CERT_MANAGER}/inject-ca-from`, { kind: 'Certificate', group: CERT_MANAGER }),
    caSource(`${CERT_MANAGER}/inject-ca-from-secret`, SECRET),
  ],
}

/** https://github.com/external-secrets/external-secrets/blob/HEAD/docs/api/externalsecret.md */
export const SECRET_STORE: Row = {
  at: 'spec.secretStoreRef',
  purpose: 'credentials',
  to: ofNamedKind('external-secrets.io', 'SecretStore'),
}

/** From the CRD of the Vertical Pod Autoscaler. */
export const VERTICAL_AUTOSCALER_TARGET: Row = scaleTarget('spec.targetRef', (spec) =>
  itemsAt(spec, 'resourcePolicy', 'containerPolicies')
    .map((policy) => stringFieldAt(policy, 'containerName'))
    .filter((container) => container?.value !== '*'),
)

/** https://github.com/kedacore/keda/blob/HEAD/apis/keda/v1alpha1/scaledobject_types.go */
export const SCALED_OBJECT: readonly Row[] = [
  scaleTarget(
    'spec.scaleTargetRef',
    (spec) => [
      stringFieldAt(spec, 'scaleTargetRef', 'envSourceContainerName'),
      ...itemsAt(spec, 'triggers')
        .filter((trigger) => ['cpu', 'memory'].includes(stringAt(trigger, 'type') ?? ''))
        .map((trigger) => stringFieldAt(trigger, 'metadata', 'containerName')),
    ],
    'Deployment',
  ),
  {
    at: 'spec.triggers.*.authenticationRef',
    purpose: 'credentials',
    to: ofNamedKind('keda.sh', 'TriggerAuthentication'),
  },
]

/** https://github.com/kedacore/keda/blob/HEAD/apis/keda/v1alpha1/triggerauthentication_types.go */
export const TRIGGER_SECRETS: Row = secretKey('spec.secretTargetRef.*')

/** `port` takes precedence. In a ServiceMonitor it names a port of the Service; every other field means a port of a container. */
function scrapedPort(endpoint: UntypedField, kind: SelectorEdge['kind']): readonly SelectedPort[] {
  const named = stringFieldAt(endpoint, 'port')
  const port = named ?? portAt(endpoint, 'portNumber') ?? portAt(endpoint, 'targetPort')
  return port ? [{ ...port, of: named && kind === 'Service' ? 'Service' : 'container' }] : []
}

const SCRAPE_SECRETS = [
  'authorization.credentials',
  'basicAuth.password',
  'basicAuth.username',
  'bearerTokenSecret',
  'oauth2.clientSecret',
  'tlsConfig.ca.secret',
  'tlsConfig.cert.secret',
  'tlsConfig.keySecret',
]

/** https://github.com/prometheus-operator/prometheus-operator/tree/HEAD/pkg/apis/monitoring/v1 */
export const monitorOf = (kind: SelectorEdge['kind'], endpointsField: string): readonly Row[] => [
  {
    at: 'spec',
    selects: (spec, monitor) => {
      const selector = selectorIn(fieldAt(spec, 'selector'))
      const listed = stringsAt(spec, 'namespaceSelector', 'matchNames')
      const isEverywhere = fieldAt(spec, 'namespaceSelector', 'any').value === true
      const selected = listed.length > 0 ? listed : [namespaceIn(monitor)]
      const namespaces = isEverywhere ? undefined : selected
      const ports = itemsAt(spec, endpointsField).flatMap((endpoint) => scrapedPort(endpoint, kind))
      return selector && { purpose: 'monitor', path: ['spec', 'selector'], kind, namespaces, selector, ports }
    },
  },
  { at: `spec.${endpointsField}.*`, rows: SCRAPE_SECRETS.map(secretKey) },
]

/** A name such as `api@internal` belongs to another provider of Traefik. */
const namesObject = (reference: UntypedField): boolean => !stringAt(reference, 'name')?.includes('@')

/** From pkg/provider/kubernetes/crd/traefikio/v1alpha1 of github.com/traefik/traefik. */
export const TRAEFIK_ROUTES: Row = {
  at: 'spec.routes.*',
  rows: [
    {
      at: 'services.*',
      when: (service) => namesObject(service) && hasDefault(service, 'kind', 'Service'),
      purpose: 'backend',
      to: inNamedNamespace(SERVICE),
      details: (service) => ({ port: portAt(service, 'port') }),
    },
    {
      at: 'middlewares.*',
      when: namesObject,
      purpose: 'middleware',
      to: (middleware, route) => ({
        kind: stringAt(route, 'kind')!.replace('IngressRoute', 'Middleware'),
        namespace: stringAt(middleware, 'namespace'),
      }),
    },
  ],
}
