/** Reads `cluster.crds`: files with CRDs, and catalogs with one JSON Schema for each kind. */

import { groupBy } from '../../../std/group-by.ts'
import { parseStandardJson } from '../../../std/standard-json.ts'
import { invalidSchemaRule } from '../../findings/config/invalid-schema.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Config } from '../../model/applications/config.ts'
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import { sourceText } from '../../model/files/remote-source.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import { groupOf, isBuiltIn, kindOf } from '../../model/objects/identity.ts'
import { isCustomResource } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { KindSchema } from '../../model/versions/kind-schema.ts'
import { loadManifests } from '../discovery/discover.ts'
import { isCatalog, isUrl } from '../files/crds-location.ts'
import { readManifests } from '../files/read-manifests.ts'
import { locateRemote } from '../files/remote-copies.ts'
import { fileText } from '../files/text.ts'
import { typeKeyOf, versionOf } from './crd-index.ts'
import { schemaFromJsonSchema } from './json-schema.ts'

export interface ConfiguredSchemas {
  readonly definitions: readonly Manifest[]
  /** By `typeKeyOf`: the schema, or why a catalog could not be asked. */
  readonly catalog: ReadonlyMap<string, KindSchema | Finding>
  readonly findings: readonly Finding[]
}

/**
 * Fills in a template such as `schemas/{{.ResourceKind}}.json`. The variables are those of kubeconform's
 * `-schema-location`.
 *
 * For an Issuer of `cert-manager.io/v1`, `Group` is `cert-manager.io`, `ResourceKind` is `issuer`, `ResourceAPIVersion`
 * is `v1` and `KindSuffix` is `-cert-manager-v1`.
 */
function schemaLocation(template: string, manifest: Manifest): string {
  const group = groupOf(manifest)
  const version = versionOf(manifest)
  const values = new Map([
    ['Group', group],
    ['ResourceKind', kindOf(manifest).toLowerCase()],
    ['ResourceAPIVersion', version],
    ['KindSuffix', `-${group.split('.')[0]}-${version}`],
  ])
  return template.replace(/\{\{ *\.(\w+) *\}\}/g, (text, name: string) => values.get(name) ?? text)
}

/** Other names cannot be those of a CRD, and must not become part of a path or a URL. */
const SAFE_TYPE = /^[a-z0-9][a-z0-9.-]*\/[a-z0-9-]+\/[A-Za-z0-9-]+$/

function readSchema(text: string, location: string, place: Place): KindSchema | Finding {
  const schema = schemaFromJsonSchema(parseOrUndefined(text))
  if (schema) return { origin: `the schema ${location}`, schema: () => schema }
  return createFinding(invalidSchemaRule, { place }, { type: 'not-a-schema', location })
}

function parseOrUndefined(text: string): unknown {
  try {
    return parseStandardJson(text)
  } catch {
    return undefined
  }
}

/** Undefined if the catalog does not have the kind. */
function schemaInCatalog(files: FileTree, template: string, manifest: Manifest): KindSchema | Finding | undefined {
  const location = schemaLocation(template, manifest)
  if (!isUrl(template))
    return isFile(files, location) ? readSchema(fileText(files, location), location, manifest.place) : undefined
  const source = { type: 'url', url: location } as const
  const path = locateRemote(files, source, manifest.place, `the validation of ${kindOf(manifest)}`)
  if (typeof path === 'string') return readSchema(fileText(files, path), sourceText(source), manifest.place)
  return path.rule === 'source-not-found' ? undefined : path
}

/** The first catalog that has the kind decides. */
function schemaInAnyCatalog(
  files: FileTree,
  templates: readonly string[],
  manifest: Manifest,
): KindSchema | Finding | undefined {
  let problem: Finding | undefined
  for (const template of templates) {
    const found = schemaInCatalog(files, template, manifest)
    if (found && 'schema' in found) return found
    problem ??= found
  }
  return problem
}

function readUrl(files: FileTree, url: string, { file = 'kubefold.yaml' }: Config): ReturnType<typeof readManifests> {
  const path = locateRemote(files, { type: 'url', url }, { file, line: 1, column: 1 }, 'cluster.crds')
  return typeof path === 'string' ? readManifests(fileText(files, path), path) : { manifests: [], findings: [path] }
}

/** Looks up the kinds of all `manifests` at once, so that one round of downloads fetches every schema. */
export function loadConfiguredSchemas(
  files: FileTree,
  config: Config,
  manifests: readonly Manifest[],
): ConfiguredSchemas {
  const { crds = [] } = config
  const templates = crds.filter(isCatalog)
  const crdLocations = crds.filter((location) => !isCatalog(location))
  const paths = crdLocations.filter((location) => !isUrl(location))
  const parts = [
    loadManifests(files, paths, { config }),
    ...crdLocations.filter(isUrl).map((url) => readUrl(files, url, config)),
  ]
  const custom = templates.length > 0 ? manifests.filter((manifest) => SAFE_TYPE.test(typeKeyOf(manifest))) : []
  const catalog = [...groupBy(custom, typeKeyOf)].flatMap(([key, [first]]) => {
    const found = isCustomResource(first!) ? schemaInAnyCatalog(files, templates, first!) : undefined
    return found ? [[key, found] as const] : []
  })
  return {
    definitions: parts
      .flatMap((part) => part.manifests)
      .filter((manifest) => isBuiltIn(manifest, 'CustomResourceDefinition')),
    catalog: new Map(catalog),
    findings: parts.flatMap((part) => part.findings),
  }
}
