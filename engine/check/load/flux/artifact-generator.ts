/**
 * Finds the folder that a Flux ExternalArtifact stands for, if an ArtifactGenerator builds it by copying parts of one repository.
 *
 * Left out: artifacts that combine several sources, or that rearrange or merge files.
 */
import { jsonListAt } from '../../../std/json-value.ts'
import { segmentsOf } from '../../model/files/paths.ts'
import type { RenderScope } from '../gitops/tool.ts'
import { type FluxReference, optionalTextAt, referencesAt } from './objects.ts'

export interface GeneratedArtifact {
  readonly source: FluxReference
  /** The folder of the source that is the root of the artifact. */
  readonly folder: string
  /** Patterns in .gitignore syntax for what is not copied from that folder. */
  readonly ignore: readonly string[]
}

interface CopyRule {
  /** The name under which `spec.sources` lists the source. */
  readonly alias: string
  /** The folder of the source that corresponds to the root of the artifact. */
  readonly folder: string
  /** The segments of the copied folder, relative to that root. */
  readonly target: readonly string[]
}

/** `@repo/apps/base/**`: an alias and a whole folder, without other wildcards. */
const WHOLE_FOLDER = /^@([^/]+)\/([^*?[{]*)\*\*$/

/** Undefined unless the copy keeps the layout, as `@repo/apps/base/**` to `@artifact/base/` does below `apps`. */
function parseCopyRule(from: string, to: string): CopyRule | undefined {
  const [, alias, path = ''] = WHOLE_FOLDER.exec(from) ?? []
  const source = segmentsOf(path)
  const target = segmentsOf(to).slice(1)
  const depth = source.length - target.length
  const keepsLayout = alias && depth >= 0 && source.slice(depth).join('/') === target.join('/')
  return keepsLayout ? { alias, folder: source.slice(0, depth).join('/') || '.', target } : undefined
}

export function generatedArtifact(scope: RenderScope, { name }: FluxReference): GeneratedArtifact | undefined {
  const artifacts = scope.deployed.ofKind('ArtifactGenerator').flatMap((generator) =>
    jsonListAt(generator.object, 'spec', 'artifacts').map((_, index) => ({
      generator,
      path: ['spec', 'artifacts', index],
    })),
  )
  const artifact = artifacts.findLast(({ generator, path }) => optionalTextAt(generator, ...path, 'name') === name)
  if (!artifact) return undefined
  const { generator, path } = artifact
  const rules = jsonListAt(generator.object, ...path, 'copy').map((_, index) => [...path, 'copy', index])
  const copies = rules.map((rule) =>
    parseCopyRule(optionalTextAt(generator, ...rule, 'from') ?? '', optionalTextAt(generator, ...rule, 'to') ?? ''),
  )
  const [first] = copies
  if (!first || copies.some((copy) => copy?.alias !== first.alias || copy.folder !== first.folder)) return undefined
  const source = referencesAt(generator, ['spec', 'sources']).find(
    (reference) =>
      reference.kind !== 'ExternalArtifact' && optionalTextAt(generator, ...reference.path, 'alias') === first.alias,
  )
  // Ignore every file, then bring back the copied folders.
  const copied = copies.map((copy) => `!/${[...copy!.target, '**'].join('/')}`)
  const excluded = rules.flatMap((rule) => jsonListAt(generator.object, ...rule, 'exclude').map(String))
  return source && { source, folder: first.folder, ignore: ['*', '!*/', ...copied, ...excluded] }
}
