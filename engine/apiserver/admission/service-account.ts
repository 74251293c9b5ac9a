/**
 * The ServiceAccount plugin defaults a Pod's ServiceAccount, requires it to exist, and mounts a projected token volume.
 * The volume is stored under the placeholder name `UNNAMED_VOLUME`; its random suffix is added when a client reads the
 * Pod. For the wait for the `default` ServiceAccount, see api/default-account-wait.ts.
 *
 * Upstream: plugin/pkg/admission/serviceaccount
 * Left out: kubernetes.io/enforce-mountable-secrets for ephemeral containers.
 */

import { pathSegment } from '../../api/path-segment.ts'
import type { Status } from '../../api/status.ts'
import type { Container, Pod, PodSpec, ServiceAccount, Volume } from '../../api/types.generated.ts'
import { MIRROR_POD_ANNOTATION, MOUNTABLE_SECRETS_ANNOTATION } from '../../api/well-known-names.ts'
import { getObject } from '../../etcd/store.ts'
import { UNNAMED_VOLUME } from '../../kinds/core/pod/derived-names.ts'
import { memoizeWithDependency } from '../../std/cache.ts'
import { isGoTrue } from '../../std/go-bool.ts'
import type { RequestContext, Stage } from '../request-context.ts'
import { wasRecordedWith } from '../session-upgrades.ts'
import { forbidden, nameOrGenerateName } from '../status-errors.ts'
import type { AdmissionPlugin } from './admission.ts'
import { withSpec } from './with-spec.ts'

const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount'

const SOURCES = [
  { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
  { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
  {
    downwardAPI: {
      items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }],
    },
  },
]

const PROJECTED: NonNullable<Volume['projected']> = { sources: SOURCES, defaultMode: 420 }

const mountsToken = ({ volumeMounts = [] }: Container): boolean =>
  volumeMounts.some(({ mountPath }) => mountPath === TOKEN_PATH)

type Mount = NonNullable<Container['volumeMounts']>[number]

const mountOf = (volume: string): Mount => ({ name: volume, readOnly: true, mountPath: TOKEN_PATH })

const withMounts = (containers: readonly Container[] | null, mount: Mount): readonly Container[] =>
  (containers ?? []).map((container) =>
    mountsToken(container) ? container : { ...container, volumeMounts: (container.volumeMounts ?? []).concat(mount) },
  )

const containersOf = (spec: PodSpec): readonly Container[] => [
  ...(spec.containers ?? []),
  ...(spec.initContainers ?? []),
]

const VOLUME: Volume = { name: UNNAMED_VOLUME, projected: PROJECTED }

function withToken(spec: PodSpec): PodSpec {
  if (containersOf(spec).every(mountsToken)) return spec
  const existing = spec.volumes?.find(({ name }) => name.startsWith(UNNAMED_VOLUME))
  const mount = mountOf(existing?.name ?? UNNAMED_VOLUME)
  return {
    ...spec,
    ...(!existing && { volumes: (spec.volumes ?? []).concat(VOLUME) }),
    containers: withMounts(spec.containers, mount),
    ...(spec.initContainers && { initContainers: withMounts(spec.initContainers, mount) }),
  }
}

const shouldAutomount = (spec: PodSpec, account: ServiceAccount): boolean =>
  spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true

type SecretReference = readonly [user: string, secret: string | undefined]

const environmentSecrets = (containers: readonly Container[] | undefined, noun: string): readonly SecretReference[] =>
  (containers ?? []).flatMap(({ name, env = [], envFrom = [] }) => [
    ...env.map(
      (variable): SecretReference => [
        `${noun} ${name} with envVar ${variable.name} referencing`,
        variable.valueFrom?.secretKeyRef?.name,
      ],
    ),
    ...envFrom.map(({ secretRef }): SecretReference => [`${noun} ${name} with envFrom referencing`, secretRef?.name]),
  ])

/** Why a Pod may not use one of its Secrets under a ServiceAccount that enforces its lists. */
function unlistedSecretError(
  spec: Partial<PodSpec>,
  { metadata, secrets = [], imagePullSecrets = [] }: ServiceAccount,
): string | undefined {
  const notAllowed = `is not allowed because service account ${metadata.name} does not reference that`
  const references = [
    ...(spec.volumes ?? []).map(({ secret }): SecretReference => ['volume with', secret?.secretName]),
    ...environmentSecrets(spec.initContainers, 'init container'),
    ...environmentSecrets(spec.containers, 'container'),
  ]
  for (const [user, secret] of references)
    if (secret !== undefined && !secrets.some(({ name }) => name === secret))
      return `${user} secret.secretName="${secret}" ${notAllowed} secret`
  for (const [index, { name }] of (spec.imagePullSecrets ?? []).entries())
    if (!imagePullSecrets.some((listed) => listed.name === name))
      return `imagePullSecrets[${index}].name="${name}" ${notAllowed} imagePullSecret`
  return undefined
}

/** Memoized, so that Pods from one template share the result. */
const withServiceAccount = memoizeWithDependency((original: PodSpec, account: ServiceAccount): PodSpec => {
  const { name } = account.metadata
  const spec: PodSpec = {
    ...original,
    serviceAccountName: name,
    serviceAccount: name,
    ...(!original.imagePullSecrets?.length &&
      account.imagePullSecrets && { imagePullSecrets: account.imagePullSecrets }),
  }
  return shouldAutomount(spec, account) ? withToken(spec) : spec
})

function lookupError(name: string): string {
  const [invalid] = pathSegment(name)
  return invalid ? `invalid resource name "${name}": [${invalid}]` : `serviceaccount "${name}" not found`
}

const mutate: Stage = (ctx, server, { now }): RequestContext | Status => {
  if (ctx.object!.metadata.annotations?.[MIRROR_POD_ANNOTATION]) return ctx
  const { spec } = ctx.object as Pod
  const { namespace = '' } = ctx.request
  const name = spec?.serviceAccountName || 'default'
  const deny = (reason: string) => forbidden(ctx.resource, nameOrGenerateName(ctx.object!), reason)
  const account = getObject(ctx.store, 'serviceaccounts', `${namespace}/${name}`) as ServiceAccount | undefined
  if (!spec || !account) return deny(`error looking up service account ${namespace}/${name}: ${lookupError(name)}`)
  const enforce = account.metadata.annotations?.[MOUNTABLE_SECRETS_ANNOTATION]
  const error = wasRecordedWith(server, 'mountable-secrets-in-volumes', now)
    ? enforce === 'true' && unlistedSecretError({ volumes: spec.volumes ?? [] }, account)
    : isGoTrue(enforce) && unlistedSecretError(spec, account)
  return error ? deny(error) : withSpec(ctx, withServiceAccount(spec, account))
}

export const serviceAccount: AdmissionPlugin = {
  name: 'ServiceAccount',
  operations: ['create'],
  resources: ['pods'],
  reads: () => ['serviceaccounts'],
  mutate,
}
