/** Writes the schemas of the CRDs of Flux and Argo CD: `node scripts/generate/gitops-schemas.ts`. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'
import { minorVersionIn } from '../../engine/check/model/versions/gitops-version.ts'
import { isMap, type JsonObject, jsonListAt, jsonMapAt, jsonTextAt } from '../../engine/std/json-value.ts'
import { downloadModule } from './versions/modules.ts'

/** The Flux Operator ships the manifests of every Flux release that it can install. Its own CRDs are under the AGPL, and are left out. */
const FLUX_OPERATOR = 'github.com/controlplaneio-fluxcd/flux-operator@v0.59.0'
const ARGO_CD = 'github.com/argoproj/argo-cd/v3@v3.6.7'

/** The Flux Operator and other controllers patch their own kinds into these enums of Alerts and Receivers. */
const EXTENDED_ENUM = /^(Alert\.spec\.eventSources|Receiver\.spec\.resources)\.kind$/

const indexOfNode = new Map<string, number>()

/** Adds a schema and its parts to the table, each only once, and returns its index. */
function addSchema(schema: JsonObject, path: string): number {
  const { description: _, properties, items, additionalProperties, ...keywords } = schema
  const addProperty = (name: string) => [name, addSchema(jsonMapAt(properties, name), `${path}.${name}`)]
  const text = JSON.stringify({
    ...keywords,
    ...(EXTENDED_ENUM.test(path) && { enum: undefined }),
    ...(isMap(properties) && { properties: Object.fromEntries(Object.keys(properties).map(addProperty)) }),
    ...(isMap(items) && { items: addSchema(items, path) }),
    additionalProperties: isMap(additionalProperties) ? addSchema(additionalProperties, path) : additionalProperties,
  })
  if (!indexOfNode.has(text)) indexOfNode.set(text, indexOfNode.size)
  return indexOfNode.get(text)!
}

function servedKindsOf({ spec }: JsonObject): readonly (readonly [string, number])[] {
  const kind = jsonTextAt(spec, 'names', 'kind')
  const served = jsonListAt(spec, 'versions')
    .filter(isMap)
    .filter((version) => version.served)
  return served.map((version) => {
    const schema = jsonMapAt(version, 'schema', 'openAPIV3Schema')
    const { status: _, ...properties } = jsonMapAt(schema, 'properties')
    return [`${jsonTextAt(spec, 'group')}/${version.name}/${kind}`, addSchema({ ...schema, properties }, kind)]
  })
}

function releaseIn(folder: string, version: string) {
  const definitions = readdirSync(folder)
    .sort()
    .flatMap((file) => parseAllDocuments(readFileSync(join(folder, file), 'utf8')).map((document) => document.toJS()))
    .filter((object) => object?.kind === 'CustomResourceDefinition')
  return { minor: minorVersionIn(version), kinds: Object.fromEntries(definitions.flatMap(servedKindsOf)) }
}

const releaseOfModule = (module: string, folder: string) =>
  releaseIn(join(downloadModule(module), folder), module.split('@')[1]!)

const fluxFolder = join(downloadModule(FLUX_OPERATOR), 'config/data/flux')
const fluxVersions = readdirSync(fluxFolder).sort((left, right) => left.localeCompare(right, 'en', { numeric: true }))
const lastPatches = new Map(fluxVersions.map((version) => [minorVersionIn(version), version]))

const releases = {
  flux: [...lastPatches.values()].map((version) => releaseIn(join(fluxFolder, version), version)),
  argocd: [releaseOfModule(ARGO_CD, 'manifests/crds')],
}

writeFileSync(
  join(import.meta.dirname, '../../engine/check/knowledge/gitops-schemas.generated.json'),
  `${JSON.stringify({ sources: [FLUX_OPERATOR, ARGO_CD], releases, nodes: [...indexOfNode.keys()] }, null, 1)}\n`,
)
