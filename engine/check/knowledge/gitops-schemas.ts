/**
 * The schemas of the CRDs of Flux and Argo CD, by release. `scripts/generate/gitops-schemas.ts` writes their table. A
 * node of it is the JSON text of a schema with indexes in place of nested schemas, and is parsed when it is first needed.
 */
import type { Schema } from '../../api/custom/structural.ts'
import { lazyTable } from '../../std/cache.ts'
import { type GitOpsToolName, KNOWN_GITOPS_TOOLS, type MinorVersion } from '../model/versions/gitops-version.ts'
import type { BundledKind } from '../model/versions/kind-schema.ts'
import generated from './gitops-schemas.generated.json' with { type: 'json' }

type SchemaNode = Omit<Schema, 'properties' | 'items' | 'additionalProperties'> & {
  readonly properties?: Readonly<Record<string, number>>
  readonly items?: number
  readonly additionalProperties?: number | boolean
}

const schemaAt: (index: number) => Schema = lazyTable((index: number): Schema => {
  const {
    properties,
    items,
    additionalProperties: values,
    ...keywords
  }: SchemaNode = JSON.parse(generated.nodes[index]!)
  const fields = Object.entries(properties ?? {}).map(([name, child]) => [name, schemaAt(child)])
  return {
    ...keywords,
    ...(properties && { properties: Object.fromEntries(fields) }),
    ...(items !== undefined && { items: schemaAt(items) }),
    ...(values !== undefined && { additionalProperties: typeof values === 'number' ? schemaAt(values) : values }),
  }
})

export interface GitOpsRelease {
  readonly minor: MinorVersion
  readonly kinds: readonly BundledKind[]
}

/** The oldest release comes first. */
export const gitOpsReleases = lazyTable((tool: GitOpsToolName): readonly GitOpsRelease[] => {
  const { title } = KNOWN_GITOPS_TOOLS[tool]
  return generated.releases[tool].map(({ minor, kinds }) => ({
    minor: minor as MinorVersion,
    kinds: Object.entries(kinds).map(([key, index]) => {
      const [group, version, kind] = key.split('/') as [string, string, string]
      return { group, version, kind, origin: `the schema of ${title} ${minor}`, schema: () => schemaAt(index) }
    }),
  }))
})

export const newestGitOpsKinds = (): readonly BundledKind[] =>
  (['flux', 'argocd'] as const).flatMap((tool) => gitOpsReleases(tool).at(-1)!.kinds)
