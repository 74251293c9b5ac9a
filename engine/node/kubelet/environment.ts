/**
 * Builds a container's environment from the image, `envFrom`, `env` and Service variables, expanding `$(NAME)`
 * references.
 *
 * Upstream: pkg/kubelet/kubelet_pods.go (makeEnvironmentVariables), third_party/forked/golang/expansion
 */

import type { KubeObject } from '../../api/object.ts'
import type { Container, EnvFromSource, Pod } from '../../api/types.generated.ts'
import type { Environment, Inheritance } from '../runtime/process.ts'
import type { Turn } from '../turn.ts'
import { fromReference } from './environment-reference.ts'
import type { FieldContext } from './field-reference.ts'
import { decoded } from './held-data.ts'
import { isMissing, type MissingReference, missing } from './missing-reference.ts'
import { servicesAround, serviceVariables } from './service-environment.ts'

export interface DataHolder extends KubeObject {
  readonly data?: Readonly<Record<string, string>>
  readonly binaryData?: Readonly<Record<string, string>>
}

/** Expands `$(NAME)` if it is defined. `$$` is a literal dollar sign. */
export function expand(text: string, known: ReadonlyMap<string, string>): string {
  if (!text.includes('$')) return text
  return text.replace(/\$(?:\$|\(([^()]*)\))/g, (whole, name: string | undefined) => {
    if (name === undefined) return '$'
    return known.get(name) ?? whole
  })
}

export type Found = string | undefined | MissingReference

function wholeSource(turn: Turn, pod: Pod, source: EnvFromSource): Readonly<Record<string, string>> | MissingReference {
  const { configMapRef, secretRef } = source
  const reference = configMapRef ?? secretRef
  const resource = configMapRef ? 'configmaps' : 'secrets'
  const object = turn.at.view.get<DataHolder>(resource, `${pod.metadata.namespace}/${reference?.name}`)
  if (object) return (configMapRef ? object.data : decoded(object.data)) ?? {}
  if (reference?.optional) return {}
  return missing(`${configMapRef ? 'configmap' : 'secret'} "${reference?.name}" not found`)
}

/** Adds the `envFrom` sources in order. */
function addSources(turn: Turn, container: Container, context: FieldContext, into: Map<string, string>): Found {
  for (const source of container.envFrom ?? []) {
    const values = wholeSource(turn, context.pod, source)
    if (isMissing(values)) return values
    for (const [key, value] of Object.entries(values)) into.set(`${source.prefix ?? ''}${key}`, value)
  }
  return undefined
}

function addVariables(turn: Turn, container: Container, context: FieldContext, into: Map<string, string>): Found {
  const known = new Map(serviceVariables(servicesAround(turn, context.pod)))
  for (const [name, value] of into) known.set(name, value)
  for (const variable of container.env ?? []) {
    const value = variable.valueFrom
      ? fromReference(turn, container, variable, context)
      : expand(variable.value ?? '', known)
    if (isMissing(value)) return value
    if (value === undefined) continue
    into.set(variable.name, value)
    known.set(variable.name, value)
  }
  return undefined
}

/** The variables that the container spec defines, or the first unresolved reference. */
export function containerEnvironment(
  turn: Turn,
  container: Container,
  context: FieldContext,
): ReadonlyMap<string, string> | MissingReference {
  const values = new Map<string, string>()
  const problem = addSources(turn, container, context, values) ?? addVariables(turn, container, context, values)
  return isMissing(problem) ? problem : values
}

/** Whether the environment refers to other objects and so can fail to resolve. */
export const hasReferences = ({ env, envFrom }: Container): boolean =>
  envFrom !== undefined || (env?.some(({ valueFrom }) => valueFrom !== undefined) ?? false)

/** Variables from the spec come first and override Service variables. */
export function variablesOf({ own, services }: Inheritance): ReadonlyMap<string, string> {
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
