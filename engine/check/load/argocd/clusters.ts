/** The clusters that Argo CD knows: its own, and those of the cluster Secrets in the input. */
import { textOfBase64 } from '../../../std/base64.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenLabel } from '../../model/objects/metadata.ts'
import { incrementalFilter } from '../gitops/incremental-scan.ts'
import { IN_CLUSTER, type RenderScope } from '../gitops/tool.ts'
import { type LocatedField, locatedAt, locatedManifest, textOrEmptyAt } from './field.ts'

export const LOCAL_SERVER = 'https://kubernetes.default.svc'

export interface Cluster {
  readonly name: string
  readonly server: string
  readonly project: string
  readonly metadata: LocatedField
}

export const argoSecretValue = (secret: LocatedField, key: string): string =>
  textOrEmptyAt(secret, 'stringData', key) || textOfBase64(textOrEmptyAt(secret, 'data', key))

const SECRET_TYPE = 'argocd.argoproj.io/secret-type'

export const argoSecretsAmong: (secrets: readonly Manifest[]) => readonly Manifest[] = incrementalFilter(
  ({ object }) => writtenLabel(object, SECRET_TYPE) !== undefined,
)

/** The declared Secrets, followed by the deployed ones. */
export const argoSecrets = (scope: RenderScope, type: 'cluster' | 'repository'): readonly LocatedField[] =>
  [...scope.declared.argoSecrets(), ...scope.deployed.argoSecrets()]
    .filter(({ object }) => writtenLabel(object, SECRET_TYPE) === type)
    .map(locatedManifest)

/**
 * One cluster for each name of a Secret. A deployed Secret replaces the declared one (as written in the input): it may
 * be patched.
 *
 * Only its labels and the keys `name` and `server` are needed, so a copy under `cluster.assume` can leave out the
 * credentials.
 */
export function registeredClusters(scope: RenderScope): readonly Cluster[] {
  const clusters = argoSecrets(scope, 'cluster').map((secret) => ({
    name: argoSecretValue(secret, 'name'),
    server: argoSecretValue(secret, 'server').replace(/\/$/, ''),
    project: argoSecretValue(secret, 'project'),
    metadata: locatedAt(secret, 'metadata'),
  }))
  return [...new Map(clusters.map((cluster) => [textOrEmptyAt(cluster.metadata, 'name'), cluster])).values()]
}

/** `https://admin@prod.example.com:443/` gives `prod.example.com`. */
const hostOf = (server: string): string => server.replace(/^\w+:\/\/([^/]*@)?/, '').replace(/(:443)?\/?$/, '')

export const isLocalServer = (server: string): boolean =>
  /^kubernetes\.default(\.svc(\.cluster\.local)?)?$/.test(hostOf(server))

/**
 * One name for a cluster, whether a destination gives its name or its address.
 *
 * It names the environment: `in-cluster` for Argo CD's own cluster, and otherwise `destination.name`, the name in the
 * cluster's Secret, or the host of `destination.server`.
 */
export function clusterNameOf(scope: RenderScope, destination: LocatedField): string {
  const name = textOrEmptyAt(destination, 'name')
  const server = textOrEmptyAt(destination, 'server')
  const known = registeredClusters(scope).find((cluster) =>
    name ? cluster.name === name : hostOf(cluster.server) === hostOf(server),
  )
  if (isLocalServer(known?.server ?? server)) return IN_CLUSTER
  return name || known?.name || hostOf(server) || IN_CLUSTER
}
