/**
 * Tells the versions of a container apart by what may hold an address: its command line, its variables and the ConfigMaps that it reads.
 * For example, the Pods of a Deployment have another configuration after `kubectl set env`, but the same after `kubectl rollout restart`.
 *
 * Left out: the contents of Secrets, and a mounted file that changes while the container runs.
 */
import { keyFor } from '../../api/object.ts'
import type { ConfigMap, Container, Pod, Volume } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { draw } from '../../std/draw.ts'

/** Admission adds this ConfigMap to a Pod, so its template lacks it. */
const ROOT_CERTIFICATE = 'kube-root-ca.crt'

const configMapsIn = ({ configMap, projected }: Volume): readonly string[] =>
  [configMap, ...(projected?.sources ?? []).map((source) => source.configMap)].flatMap((one) => one?.name ?? [])

/** A hash of the configuration with which the container would start now. */
export function configurationOf(view: View, { metadata, spec }: Pod, container: Container): number {
  const { command, args, env = [], envFrom = [], volumeMounts = [] } = container
  const mounted = (spec.volumes ?? []).filter(({ name }) => volumeMounts.some((mount) => mount.name === name))
  const configMaps = [
    ...env.flatMap(({ valueFrom }) => valueFrom?.configMapKeyRef?.name ?? []),
    ...envFrom.flatMap(({ configMapRef }) => configMapRef?.name ?? []),
    ...mounted.flatMap(configMapsIn).filter((name) => name !== ROOT_CERTIFICATE),
  ]
  const contents = configMaps.map((name) => view.get<ConfigMap>('configmaps', keyFor(metadata.namespace, name))?.data)
  const secrets = mounted.flatMap(({ secret }) => secret?.secretName ?? [])
  return draw(0, JSON.stringify([command, args, env, envFrom, contents, secrets]))
}
