/**
 * Reads the kubeconfig of `kubeadm join --discovery-file`, which names the API server and its CA, and may hold credentials.
 *
 * Upstream: cmd/kubeadm/app/discovery/file
 * Left out: URLs, credential plugins, `insecure-skip-tls-verify`, warnings, and the details of errors about a malformed file.
 */

import { parseConfig } from '../../kubectl/kubeconfig.ts'
import { base64OfText, textOfBase64 } from '../../std/base64.ts'
import type { JsonObject } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import { parseYaml } from '../../std/yaml.ts'
import { stringAt } from './config/cluster-configuration.ts'
import type { Endpoint } from './pki.ts'
import { type KubeadmContext, pathFrom, textAt } from './workflow.ts'

interface DiscoveryFile extends Endpoint {
  /** The fields of a kubeconfig's user, with the files that they name embedded. */
  readonly credentials: Readonly<Record<string, string>>
}

export const discoveryFileOf = ({ flags }: KubeadmContext): string => flags.text('discovery-file')

/** Returns an error message if the file is not usable. */
export function readDiscoveryFile(ctx: KubeadmContext): DiscoveryFile | string {
  const read = (path: string): string => (path && textAt(ctx, pathFrom(ctx, path))) ?? ''
  const embedded = (entry: JsonObject | undefined, field: string): string =>
    stringAt(entry, `${field}-data`) || base64OfText(read(stringAt(entry, field)))
  const parsed = parseYaml(read(discoveryFileOf(ctx)))
  const { clusters, users, contexts, currentContext } = parseConfig(parsed.ok ? parsed.value : null, '')
  if (Object.keys(clusters).length === 0) return 'the provided kubeconfig file must have at least one Cluster defined'
  const context = getOwn(contexts, currentContext)
  // The cluster in cluster-info has no name, and needs no context.
  const cluster = getOwn(clusters, '') ?? getOwn(clusters, stringAt(context, 'cluster'))
  if (!cluster) return 'the provided kubeconfig file is malformed'
  const user = getOwn(users, stringAt(context, 'user'))
  const credentials = {
    token: stringAt(user, 'token') || read(stringAt(user, 'tokenFile')).trim(),
    'client-certificate-data': embedded(user, 'client-certificate'),
    'client-key-data': embedded(user, 'client-key'),
  }
  return {
    server: stringAt(cluster, 'server'),
    authority: textOfBase64(embedded(cluster, 'certificate-authority')),
    credentials: Object.fromEntries(Object.entries(credentials).filter(([, value]) => value !== '')),
  }
}
