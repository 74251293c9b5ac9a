/**
 * `node scripts/generate/generate.ts` writes the generated schemas and types in engine/api from the Go modules of the simulated version
 * of Kubernetes. It needs `go`, to download them.
 *
 * `node scripts/generate/generate.ts --descriptions OUT.json` writes the field descriptions of the installed kubernetes-models
 * package, which are not committed.
 */
import { writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import type { GeneratedTypes } from '../../engine/api/schema-table.ts'
import { KUBERNETES_MINOR } from '../../engine/std/kubernetes-version.ts'
import { installedDescriptions } from './descriptions.ts'
import { goDeclarations } from './go-source.ts'
import { readGoTypes } from './go-types.ts'
import { openApiFacts } from './openapi-facts.ts'
import { servedKinds } from './served.ts'
import { buildSchema } from './structure.ts'
import { downloadRelease } from './versions/modules.ts'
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
  const modules = downloadRelease(KUBERNETES_MINOR)
  const kinds = servedKinds(modules)
  const go = readGoTypes(kinds, goDeclarations(modules.stagingVersion))
  const schema = buildSchema({ openApi: openApiFacts(modules), go, kinds })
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
