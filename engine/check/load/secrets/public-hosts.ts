/** Finds the hosts of Ingresses and routes that are written in the open. One that Flux or kustomize copies from a Secret stays secret. */
import { jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { fileText } from '../files/text.ts'

interface HostField {
  readonly host: string
  readonly path: readonly string[]
}

const DOMAIN_NAME = /^(?:[a-z\d-]{1,63}\.){1,20}[a-z]{2,63}$/

function hostFieldsOf(manifest: Manifest): readonly HostField[] {
  const listAt = (field: string): readonly unknown[] => jsonListAt(manifest.object, 'spec', field)
  if (kindOf(manifest) === 'Ingress')
    return listAt('rules').map((rule, at) => ({
      host: jsonTextAt(rule, 'host'),
      path: ['spec', 'rules', `${at}`, 'host'],
    }))
  if (!['HTTPRoute', 'GRPCRoute'].includes(kindOf(manifest))) return []
  return listAt('hostnames').flatMap((host, at) =>
    typeof host === 'string' ? { host, path: ['spec', 'hostnames', `${at}`] } : [],
  )
}

/** @param isWanted Spares the search for the other hosts' places, which is slow in a chart. */
export function publicHostsOf(
  files: FileTree,
  { manifests, release, deployedBy }: Application,
  isWanted: (host: string) => boolean,
): readonly string[] {
  // An object that deploys a chart may take its values from a Secret.
  const hasOpenValues = release !== undefined && deployedBy === undefined
  const isWritten = (manifest: Manifest, { host, path }: HostField): boolean => {
    const { file, line } = manifest.placeOf(path)
    if (file !== manifest.place.file && !hasOpenValues) return false
    return fileText(files, file).split('\n')[line - 1]?.includes(host) === true
  }
  return manifests.flatMap((manifest) =>
    hostFieldsOf(manifest)
      .filter((field) => DOMAIN_NAME.test(field.host) && isWanted(field.host) && isWritten(manifest, field))
      .map(({ host }) => host),
  )
}
