/**
 * Resources from which an operator creates a Secret or a ConfigMap. The cluster gets a placeholder for each such object, and references to
 * it are not reported as missing.
 */
import { TLS_ACME_ANNOTATION } from '../../api/well-known-names.ts'
import { type JsonObject, type JsonValue, jsonAtPath, jsonKeysAt, jsonListAt } from '../../std/json-value.ts'
import { writtenAnnotation } from '../model/objects/metadata.ts'
import type { KindRow } from './row.ts'

export interface ObjectProducer extends KindRow {
  readonly creates: 'ConfigMap' | 'Secret'
  /** Whether the row applies to a resource. By default it applies to all of its kind. */
  readonly appliesTo?: (resource: JsonObject) => boolean
  /** The names of the created objects. By default there is one, with the name of the resource. */
  readonly names?: (resource: JsonObject, resourceName: string | undefined) => readonly (JsonValue | undefined)[]
  /** The keys of a created object. By default they are unknown. */
  readonly keys?: (resource: JsonObject) => Keys
  /** By default an object is created in the namespace of the resource. */
  readonly isInEveryNamespace?: true
  /** Whether another controller may create further Secrets for the resource. */
  readonly isIncomplete?: true
}

/** Undefined unless the resource lists all keys. */
type Keys = readonly string[] | undefined

/** A template replaces the fetched keys, unless its `mergePolicy` is `Merge`. */
function externalSecretKeys({ spec }: JsonObject): Keys {
  const template = jsonAtPath(spec, 'target', 'template')
  const isShared = ['Merge', 'None'].includes(String(jsonAtPath(spec, 'target', 'creationPolicy')))
  if (isShared || jsonAtPath(template, 'templateFrom')) return undefined
  const templated = jsonKeysAt(template, 'data')
  if (templated.some((key) => key.includes('{{'))) return undefined
  if (templated.length > 0 && jsonAtPath(template, 'mergePolicy') !== 'Merge') return templated
  if (jsonListAt(spec, 'dataFrom').length > 0) return undefined
  return [...templated, ...jsonListAt(spec, 'data').map((item) => String(jsonAtPath(item, 'secretKey')))]
}

/** The annotation belongs to the Secret, so kubeseal puts it into the template. It keeps the keys that the Secret already has. */
const isPatch = (owner: JsonValue | undefined): boolean =>
  writtenAnnotation(owner, 'sealedsecrets.bitnami.com/patch') === 'true'

function sealedSecretKeys(object: JsonObject): Keys {
  const { spec } = object
  if ([object, jsonAtPath(spec, 'template')].some(isPatch) || jsonAtPath(spec, 'data')) return undefined
  const keys = [...jsonKeysAt(spec, 'encryptedData'), ...jsonKeysAt(spec, 'template', 'data')]
  return keys.length > 0 ? keys : undefined
}

/** Not every issuer provides `ca.crt`. Keystores and further formats add keys. */
const certificateKeys = ({ spec }: JsonObject): Keys =>
  jsonAtPath(spec, 'keystores') || jsonAtPath(spec, 'additionalOutputFormats')
    ? undefined
    : ['tls.crt', 'tls.key', 'ca.crt']

const targetsConfigMap = ({ spec }: JsonObject): boolean => Boolean(jsonAtPath(spec, 'target', 'configMap'))

const ISSUER_ANNOTATIONS = ['cert-manager.io/issuer', 'cert-manager.io/cluster-issuer', TLS_ACME_ANNOTATION]

/** cert-manager creates a Certificate for each TLS Secret of an annotated Ingress or Gateway. */
const hasIssuerAnnotation = ({ metadata }: JsonObject): boolean =>
  ISSUER_ANNOTATIONS.some((key) => (jsonAtPath(metadata, 'annotations', key) ?? 'false') !== 'false')

export const OBJECT_PRODUCERS: readonly ObjectProducer[] = [
  {
    group: 'external-secrets.io',
    kind: 'ExternalSecret',
    creates: 'Secret',
    names: ({ spec }, resourceName) => [jsonAtPath(spec, 'target', 'name') || resourceName],
    keys: externalSecretKeys,
    source: 'https://github.com/external-secrets/external-secrets/blob/HEAD/docs/api/externalsecret.md',
  },
  {
    group: 'external-secrets.io',
    kind: 'ClusterExternalSecret',
    creates: 'Secret',
    names: ({ spec }, resourceName) => [
      jsonAtPath(spec, 'externalSecretSpec', 'target', 'name') ??
        jsonAtPath(spec, 'externalSecretName') ??
        resourceName,
    ],
    isInEveryNamespace: true,
    source: 'https://github.com/external-secrets/external-secrets/blob/HEAD/docs/api/clusterexternalsecret.md',
  },
  {
    group: 'bitnami.com',
    kind: 'SealedSecret',
    creates: 'Secret',
    keys: sealedSecretKeys,
    source: 'https://github.com/bitnami-labs/sealed-secrets/blob/HEAD/README.md',
  },
  {
    group: 'onepassword.com',
    kind: 'OnePasswordItem',
    creates: 'Secret',
    source: 'https://github.com/1Password/onepassword-operator/blob/HEAD/README.md',
  },
  {
    group: 'cert-manager.io',
    kind: 'Certificate',
    creates: 'Secret',
    names: ({ spec }) => [jsonAtPath(spec, 'secretName')],
    keys: certificateKeys,
    source: 'https://github.com/cert-manager/website/blob/HEAD/content/docs/usage/certificate.md',
  },
  {
    group: 'trust.cert-manager.io',
    kind: 'Bundle',
    creates: 'ConfigMap',
    appliesTo: targetsConfigMap,
    isInEveryNamespace: true,
    source: 'https://github.com/cert-manager/website/blob/HEAD/content/docs/trust/trust-manager/README.md',
  },
  {
    group: 'trust.cert-manager.io',
    kind: 'Bundle',
    creates: 'Secret',
    appliesTo: ({ spec }) => Boolean(jsonAtPath(spec, 'target', 'secret')),
    isInEveryNamespace: true,
    source: 'https://github.com/cert-manager/website/blob/HEAD/content/docs/trust/trust-manager/README.md',
  },
  {
    group: 'networking.k8s.io',
    kind: 'Ingress',
    creates: 'Secret',
    appliesTo: hasIssuerAnnotation,
    names: ({ spec }) => jsonListAt(spec, 'tls').map((tls) => jsonAtPath(tls, 'secretName')),
    source: 'https://github.com/cert-manager/website/blob/HEAD/content/docs/usage/ingress.md',
  },
  {
    group: 'gateway.networking.k8s.io',
    kind: 'Gateway',
    creates: 'Secret',
    appliesTo: hasIssuerAnnotation,
    names: ({ spec }) =>
      jsonListAt(spec, 'listeners')
        .flatMap((listener) => jsonListAt(listener, 'tls', 'certificateRefs'))
        .map((reference) => jsonAtPath(reference, 'name')),
    isIncomplete: true,
    source: 'https://github.com/cert-manager/website/blob/HEAD/content/docs/usage/gateway.md',
  },
]
