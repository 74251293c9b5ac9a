/** The Secrets and ConfigMaps that well-known operators create, as their custom resources describe them. */
import { isList, isMap, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import { groupOf, kindOf, nameOf, namespaceOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { Reference } from '../manifests/references.ts'

export interface GeneratedObject {
  readonly kind: 'ConfigMap' | 'Secret'
  readonly name: string
  /** Undefined if it is created in many namespaces. */
  readonly namespace: string | undefined
  /** Undefined unless the custom resource lists all of them. */
  readonly keys: readonly string[] | undefined
  readonly from: Manifest
}

type Description = Pick<GeneratedObject, 'kind'> & {
  readonly name: JsonValue | undefined
  readonly keys?: GeneratedObject['keys']
  readonly isEverywhere?: true
}

const keysOf = (value: JsonValue | undefined): readonly string[] => (isMap(value) ? Object.keys(value) : [])

const itemsOf = (value: JsonValue | undefined): readonly JsonValue[] => (isList(value) ? value : [])

/** A template replaces the fetched keys, unless its `mergePolicy` is `Merge`. */
function externalSecretKeys(spec: JsonValue | undefined): GeneratedObject['keys'] {
  const template = jsonAtPath(spec, 'target', 'template')
  const isShared = ['Merge', 'None'].includes(String(jsonAtPath(spec, 'target', 'creationPolicy')))
  if (isShared || jsonAtPath(template, 'templateFrom')) return undefined
  const templated = keysOf(jsonAtPath(template, 'data'))
  if (templated.some((key) => key.includes('{{'))) return undefined
  if (templated.length > 0 && jsonAtPath(template, 'mergePolicy') !== 'Merge') return templated
  if (itemsOf(jsonAtPath(spec, 'dataFrom')).length > 0) return undefined
  return [...templated, ...itemsOf(jsonAtPath(spec, 'data')).map((item) => String(jsonAtPath(item, 'secretKey')))]
}

function describe(manifest: Manifest): Description | undefined {
  const [{ spec }, name] = [manifest.object, nameOf(manifest)]
  switch (`${groupOf(manifest)} ${kindOf(manifest)}`) {
    case 'external-secrets.io ExternalSecret':
      return { kind: 'Secret', name: jsonAtPath(spec, 'target', 'name') ?? name, keys: externalSecretKeys(spec) }
    case 'bitnami.com SealedSecret':
    case 'onepassword.com OnePasswordItem':
      return { kind: 'Secret', name }
    case 'cert-manager.io Certificate':
      return { kind: 'Secret', name: jsonAtPath(spec, 'secretName') }
    case 'trust.cert-manager.io Bundle':
      return { kind: jsonAtPath(spec, 'target', 'configMap') ? 'ConfigMap' : 'Secret', name, isEverywhere: true }
    default:
      return undefined
  }
}

export const generatedObjects = (manifests: readonly Manifest[]): readonly GeneratedObject[] =>
  manifests.flatMap((from) => {
    const { kind, name, keys, isEverywhere } = describe(from) ?? {}
    if (!kind || typeof name !== 'string') return []
    return [{ kind, name, keys, from, namespace: isEverywhere ? undefined : namespaceOf(from) }]
  })

export const isGeneratedAs =
  ({ kind, namespace, name }: Reference) =>
  (one: GeneratedObject): boolean =>
    one.kind === kind && one.name === name && (one.namespace ?? namespace) === namespace

/** Platforms write these ConfigMaps into namespaces, as the control plane writes `kube-root-ca.crt`. */
export const PLATFORM_CONFIG_MAPS: ReadonlyMap<string, string> = new Map([
  ['istio-ca-root-cert', 'Istio'],
  ['istio-ca-crl', 'Istio'],
  ['linkerd-identity-trust-roots', 'Linkerd'],
  ['openshift-service-ca.crt', 'OpenShift'],
])
