/**
 * Tells the versions of a container apart by what may hold an address: its command line, its variables, and the ConfigMaps and Secrets that
 * it reads. For example, the Pods of a Deployment have another configuration after `kubectl set env`, but the same after
 * `kubectl rollout restart`.
 *
 * Left out: a mounted file that changes while the container runs.
 */
import { keyFor } from '../../api/object.ts'
import type { ConfigMap, Container, Pod, Volume } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { draw } from '../../std/draw.ts'

/** Admission adds this ConfigMap to a Pod, so its template lacks it. */
const ROOT_CERTIFICATE = 'kube-root-ca.crt'

const configMapsIn = ({ configMap, projected }: Volume): readonly string[] =>
  [configMap, ...(projected?.sources ?? []).map((source) => source.configMap)].flatMap((one) => one?.name ?? [])

/** The same text always gives the same random draw, which makes a draw a hash. */
const hashOf = (value: unknown): number => draw(0, JSON.stringify(value))

/** A hash of the configuration with which the container would start now. */
export function configurationOf(view: View, { metadata, spec }: Pod, container: Container): number {
  const { command, args, env = [], envFrom = [], volumeMounts = [] } = container
  const mounted = (spec.volumes ?? []).filter(({ name }) => volumeMounts.some((mount) => mount.name === name))
  const configMaps = [
    ...env.flatMap(({ valueFrom }) => valueFrom?.configMapKeyRef?.name ?? []),
    ...envFrom.flatMap(({ configMapRef }) => configMapRef?.name ?? []),
    ...mounted.flatMap(configMapsIn).filter((name) => name !== ROOT_CERTIFICATE),
  ]
  const secrets = [
    ...env.flatMap(({ valueFrom }) => valueFrom?.secretKeyRef?.name ?? []),
    ...envFrom.flatMap(({ secretRef }) => secretRef?.name ?? []),
    ...mounted.flatMap(({ secret }) => secret?.secretName ?? []),
  ]
  const contentsOf = (resource: string, names: readonly string[]): readonly unknown[] =>
    names.map((name) => view.get<ConfigMap>(resource, keyFor(metadata.namespace, name))?.data)
  return hashOf([command, args, env, envFrom, contentsOf('configmaps', configMaps), contentsOf('secrets', secrets)])
}
