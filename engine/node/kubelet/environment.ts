/**
 * Builds a container's environment from the image, `envFrom`, `env` and Service variables, expanding `$(NAME)`
 * references.
 *
 * Upstream: pkg/kubelet/kubelet_pods.go (makeEnvironmentVariables), third_party/forked/golang/expansion
 */

import type { KubeObject } from '../../api/object.ts'
import type { Container, EnvFromSource, Pod } from '../../api/types.generated.ts'
import type { NodeContext } from '../node-context.ts'
import type { Environment, InitialEnvironment } from '../runtime/process.ts'
import type { FieldContext } from './downward-api.ts'
import { resolveValueFrom } from './environment-reference.ts'
import { isMissing, type MissingReference, missing } from './missing-reference.ts'
import { linkedServices, serviceVariables } from './service-environment.ts'
import { decodeData } from './volumes/decode-data.ts'

export interface DataHolder extends KubeObject {
  readonly data?: Readonly<Record<string, string>>
  readonly binaryData?: Readonly<Record<string, string>>
}

/** Expands `$(NAME)` if it is defined. `$$` is a literal dollar sign. */
export function expand(text: string, variables: ReadonlyMap<string, string>): string {
  if (!text.includes('$')) return text
  return text.replace(/\$(?:\$|\(([^()]*)\))/g, (whole, name: string | undefined) => {
    if (name === undefined) return '$'
    return variables.get(name) ?? whole
  })
}

export type ResolvedValue = string | undefined | MissingReference

function resolveEnvFrom(
  ctx: NodeContext,
  pod: Pod,
  source: EnvFromSource,
): Readonly<Record<string, string>> | MissingReference {
  const { configMapRef, secretRef } = source
  const reference = configMapRef ?? secretRef
  const resource = configMapRef ? 'configmaps' : 'secrets'
  const object = ctx.at.view.get<DataHolder>(resource, `${pod.metadata.namespace}/${reference?.name}`)
  if (object) return (configMapRef ? object.data : decodeData(object.data)) ?? {}
  if (reference?.optional) return {}
  return missing(`${configMapRef ? 'configmap' : 'secret'} "${reference?.name}" not found`)
}

/** Adds the `envFrom` sources in order. */
function addEnvFrom(
  ctx: NodeContext,
  container: Container,
  context: FieldContext,
  into: Map<string, string>,
): ResolvedValue {
  for (const source of container.envFrom ?? []) {
    const values = resolveEnvFrom(ctx, context.pod, source)
    if (isMissing(values)) return values
    for (const [key, value] of Object.entries(values)) into.set(`${source.prefix ?? ''}${key}`, value)
  }
  return undefined
}

function addVariables(
  ctx: NodeContext,
  container: Container,
  context: FieldContext,
  into: Map<string, string>,
): ResolvedValue {
  const variables = new Map(serviceVariables(linkedServices(ctx, context.pod)))
  for (const [name, value] of into) variables.set(name, value)
  for (const variable of container.env ?? []) {
    const value = variable.valueFrom
      ? resolveValueFrom(ctx, container, variable, context)
      : expand(variable.value ?? '', variables)
    if (isMissing(value)) return value
    if (value === undefined) continue
    into.set(variable.name, value)
    variables.set(variable.name, value)
  }
  return undefined
}

/** The variables that the container spec defines, or the first unresolved reference. */
export function containerEnvironment(
  ctx: NodeContext,
  container: Container,
  context: FieldContext,
): ReadonlyMap<string, string> | MissingReference {
  const values = new Map<string, string>()
  const problem = addEnvFrom(ctx, container, context, values) ?? addVariables(ctx, container, context, values)
  return isMissing(problem) ? problem : values
}

/** Whether the environment refers to other objects and so can fail to resolve. */
export const hasReferences = ({ env, envFrom }: Container): boolean =>
  envFrom !== undefined || (env?.some(({ valueFrom }) => valueFrom !== undefined) ?? false)

/** Variables from the spec come first and override Service variables. */
export function variablesOf({ own, services }: InitialEnvironment): ReadonlyMap<string, string> {
  const ofServices = serviceVariables(services)
  return own.length === 0 ? ofServices : new Map([...own, ...ofServices, ...own])
}

/** The complete environment of a process: runtime defaults, the image's variables and the spec's. */
export function processEnvironment(
  image: Environment,
  hostname: string,
  own: ReadonlyMap<string, string>,
  home: string,
  isAtTerminal?: boolean,
): Environment {
  const all = new Map<string, string>([
    ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
    ['HOSTNAME', hostname],
    ...image,
    ...own,
  ])
  if (isAtTerminal) all.set('TERM', 'xterm')
  if (!all.has('HOME')) all.set('HOME', home)
  return [...all]
}
