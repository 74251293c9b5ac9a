/**
 * Reads the kustomization file at `spec.path` as Flux does. Flux decodes that one file leniently and writes it again, so kustomize never
 * sees its unknown fields.
 *
 * Upstream: github.com/fluxcd/pkg/kustomize
 */

import { parseKustomizationYaml } from '../../../kubectl/kustomize/kustomization.ts'
import { decodeLeniently } from '../../../kubectl/kustomize/schema.ts'
import { isMap, type JsonObject, jsonEquals, jsonListAt } from '../../../std/json-value.ts'
import { fluxBuildRule } from '../../findings/gitops/flux-build.ts'
import { createFinding } from '../../findings/rule.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { type FieldPath, pathText } from '../../model/objects/identity.ts'
import { placeOfTexts } from '../files/positions.ts'
import { fileText } from '../files/text.ts'

export interface RewrittenKustomization {
  readonly content: JsonObject
  readonly findings: readonly Finding[]
}

/** Undefined if the file stays as it is, or is not valid YAML. */
export function rewrittenKustomization(
  files: FileTree,
  file: string,
  { setsBuildMetadata }: { readonly setsBuildMetadata: boolean },
): RewrittenKustomization | undefined {
  const text = fileText(files, file)
  const parsed = parseKustomizationYaml(text)
  const written = parsed.ok ? (parsed.value ?? {}) : undefined
  if (!isMap(written)) return undefined
  const findings: Finding[] = []
  const reportDropped = (path: FieldPath): void => {
    const place = placeOfTexts(
      file,
      text,
      path.filter((step) => typeof step === 'string').map((key) => `${key}:`),
    )
    findings.push(createFinding(fluxBuildRule, { place }, { type: 'dropped-field', field: pathText(path) }))
  }
  const decoded = decodeLeniently(written, reportDropped) as JsonObject
  const content = {
    ...decoded,
    // kustomize refuses a kustomization without any field, so Flux sets this one.
    ...(jsonListAt(decoded, 'resources').length === 0 && { buildMetadata: ['originAnnotations'] }),
    // The list of the Flux Kustomization replaces that of the file.
    ...(setsBuildMetadata && { buildMetadata: [] }),
  }
  return jsonEquals(content, written) ? undefined : { content, findings }
}
