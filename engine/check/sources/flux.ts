/** The settings with which Flux applies a folder, taken from the Flux Kustomization in the input whose `spec.path` names it. */
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import type { Application } from './application.ts'
import { clean } from './paths.ts'
import type { Preparation } from './prepare.ts'

const isFluxKustomization = ({ apiVersion, kind }: JsonObject): boolean =>
  kind === 'Kustomization' && String(apiVersion).startsWith('kustomize.toolkit.fluxcd.io/')

const entriesOf = (map: JsonValue | undefined): readonly (readonly [string, string])[] =>
  Object.entries(isMap(map) ? map : {}).flatMap(([name, value]) =>
    /\$\{|^ENC\[/.test(String(value)) ? [] : [[name, String(value)] as const],
  )

function variablesOf(kustomization: JsonObject, objects: readonly JsonObject[]): Preparation['variables'] {
  const sources = jsonAtPath(kustomization, 'spec', 'postBuild', 'substituteFrom')
  const configMaps = (isList(sources) ? sources.filter(isMap) : []).map(({ kind, name }) =>
    objects.find((one) => kind === 'ConfigMap' && one.kind === kind && jsonAtPath(one, 'metadata', 'name') === name),
  )
  const inline = jsonAtPath(kustomization, 'spec', 'postBuild', 'substitute')
  return Object.fromEntries([...configMaps.map((one) => one?.data), inline].flatMap(entriesOf))
}

/** Returns a function from the real path of an application to its Flux settings. The first matching Kustomization counts. */
export function fluxSettings(applications: readonly Application[]): (realPath: string) => Preparation | undefined {
  const objects = applications.flatMap(({ manifests }) => manifests.map(({ object }) => object))
  const targets = objects
    .filter(isFluxKustomization)
    .map((object) => ({ object, suffix: clean(`/${jsonAtPath(object, 'spec', 'path')}`) }))
  return (realPath) => {
    const { object } = targets.find(({ suffix }) => realPath.endsWith(suffix)) ?? {}
    const namespace = jsonAtPath(object, 'spec', 'targetNamespace')
    return (
      object && {
        namespace: typeof namespace === 'string' ? namespace : undefined,
        variables: variablesOf(object, objects),
      }
    )
  }
}
