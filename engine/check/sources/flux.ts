/** The settings with which Flux applies a folder, taken from the Flux Kustomization in the input whose `spec.path` names it. */
import { isList, isMap, type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import type { Application } from './application.ts'
import { clean } from './paths.ts'
import type { Preparation } from './prepare.ts'

const isFluxKustomization = ({ apiVersion, kind }: TreeMap): boolean =>
  kind === 'Kustomization' && String(apiVersion).startsWith('kustomize.toolkit.fluxcd.io/')

const entriesOf = (map: Tree | undefined): readonly (readonly [string, string])[] =>
  Object.entries(isMap(map) ? map : {}).flatMap(([name, value]) =>
    /\$\{|^ENC\[/.test(String(value)) ? [] : [[name, String(value)] as const],
  )

function variablesOf(kustomization: TreeMap, objects: readonly TreeMap[]): Preparation['variables'] {
  const sources = treeAt(kustomization, 'spec', 'postBuild', 'substituteFrom')
  const configMaps = (isList(sources) ? sources.filter(isMap) : []).map(({ kind, name }) =>
    objects.find((one) => kind === 'ConfigMap' && one.kind === kind && treeAt(one, 'metadata', 'name') === name),
  )
  const inline = treeAt(kustomization, 'spec', 'postBuild', 'substitute')
  return Object.fromEntries([...configMaps.map((one) => one?.data), inline].flatMap(entriesOf))
}

/** Returns a function from the real path of an application to its Flux settings. The first matching Kustomization counts. */
export function fluxSettings(applications: readonly Application[]): (realPath: string) => Preparation | undefined {
  const objects = applications.flatMap(({ manifests }) => manifests.map(({ object }) => object))
  const targets = objects
    .filter(isFluxKustomization)
    .map((object) => ({ object, suffix: clean(`/${treeAt(object, 'spec', 'path')}`) }))
  return (realPath) => {
    const { object } = targets.find(({ suffix }) => realPath.endsWith(suffix)) ?? {}
    const namespace = treeAt(object, 'spec', 'targetNamespace')
    return (
      object && {
        namespace: typeof namespace === 'string' ? namespace : undefined,
        variables: variablesOf(object, objects),
      }
    )
  }
}
