/**
 * `npm run generate` writes the generated schemas and types in engine/api from published packages and served-kinds.json;
 * `npm run generate -- --descriptions OUT.json` writes the field descriptions of the installed kubernetes-models
 * package, which are not committed.
 */
import '../../engine/parts/index.ts'
import { writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import type { GeneratedTypes } from '../../engine/api/schema-table.ts'
import { installedDescriptions } from './descriptions.ts'
import { readGoTypes } from './go-facts.ts'
import { mergeMetadata } from './merge-metadata.ts'
import { groupDirectories } from './names.ts'
import { CLIENT_NODE, fetchPackage, MACHINERY, MODELS, OPENAPI } from './packages.ts'
import { servedKinds } from './served.ts'
import { buildSchema } from './structure.ts'
import { resourcesText } from './write-resources.ts'
import { splitSchema } from './write-schema.ts'
import { typesText } from './write-types.ts'

const API = new URL('../../engine/api/', import.meta.url)

/** The groups whose types kubectl's first discovery of the core group reads. */
const EARLY_GROUPS = ['authentication.v1', 'autoscaling.v1', 'core.v1', 'meta.v1', 'policy.v1']

function writeGroups(file: string, { types, enums }: GeneratedTypes, isEarly: boolean): void {
  const chosen = (table: GeneratedTypes['types']): GeneratedTypes['types'] =>
    Object.fromEntries(Object.entries(table).filter(([group]) => EARLY_GROUPS.includes(group) === isEarly))
  writeFileSync(new URL(file, API), `${JSON.stringify({ types: chosen(types), enums: chosen(enums) }, null, 1)}\n`)
}

function writeStructure(): void {
  const kinds = servedKinds()
  const groups = groupDirectories(kinds.map(({ group }) => group))
  const schema = buildSchema({
    client: fetchPackage(CLIENT_NODE),
    models: { models: fetchPackage(MODELS), machinery: fetchPackage(MACHINERY), groups },
    merge: mergeMetadata(fetchPackage(OPENAPI)),
    go: readGoTypes(),
    kinds,
  })
  const [core, additional] = splitSchema(schema)
  writeFileSync(new URL('schema.generated.json', API), `${JSON.stringify(core, null, 1)}\n`)
  writeGroups('schema-other-groups.generated.json', additional, true)
  writeGroups('schema-later-groups.generated.json', additional, false)
  writeFileSync(new URL('types.generated.ts', API), typesText(schema))
  writeFileSync(new URL('resources.generated.ts', API), resourcesText(kinds))
  process.stderr.write(`${Object.keys(schema.types).length} types, ${schema.kinds.length} kinds\n`)
}

function writeDescriptions(file: string): void {
  const texts = installedDescriptions()
  writeFileSync(file, `${JSON.stringify(texts)}\n`)
  process.stderr.write(`descriptions of ${Object.keys(texts).length} types\n`)
}

const { values } = parseArgs({ options: { descriptions: { type: 'string' } } })
if (values.descriptions) writeDescriptions(values.descriptions)
else writeStructure()
