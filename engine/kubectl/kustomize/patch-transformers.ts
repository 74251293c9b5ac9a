/**
 * The patch transformers. Each loads its inline and file patches before any is applied.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/builtins/PatchTransformer.go, PatchStrategicMergeTransformer.go,
 * PatchJson6902Transformer.go
 */
import { goQuote } from '../../std/go-text.ts'
import { parseJson } from '../../std/json.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../std/json-value.ts'
import { formatYaml, parseYaml } from '../../std/yaml.ts'
import { isKubectlError, type KubectlError, kubectlError, reduceUntilError, withContext } from '../errors.ts'
import { type Loader, loadFile, parseResources, parseSharedResources } from './loader.ts'
import { applyResourcePatch, type PatchOptions, type PatchSpec } from './patches.ts'
import type { Resource } from './resource.ts'

type Change = (all: readonly Resource[]) => readonly Resource[] | KubectlError

/** Parses a JSON patch. Text that starts with `[` must be valid JSON, not just YAML. */
function parseJsonPatch(text: string): JsonValue | undefined {
  if (text.startsWith('[') && 'problem' in parseJson(text)) return undefined
  // Operations are parsed as YAML 1.1, like API requests, so `yes` is true.
  const list = parseYaml(text)
  return list.ok && isList(list.value) ? list.value : undefined
}

/** Parses strategic merge patches, or one JSON patch. */
function parsePatches(text: string): readonly JsonValue[] | undefined {
  const objects = parseSharedResources(text, '')
  if (!isKubectlError(objects)) return objects.map(({ object }) => object)
  const operations = parseJsonPatch(text)
  return operations === undefined ? operations : [operations]
}

const MULTIPLE_PATCHES_ERROR =
  'Multiple Strategic-Merge Patches in one `patches` entry is not allowed to set `patches.target` field: '

const applyAll =
  (root: Loader, parts: readonly JsonValue[], patch: PatchSpec): Change =>
  (all) =>
    patch.target && parts.length > 1
      ? kubectlError(`${MULTIPLE_PATCHES_ERROR}${patch.source}`)
      : reduceUntilError(parts, all, (before, part) =>
          applyResourcePatch(before, part, { ...patch, schema: root.schema, mayLackTarget: root.copies?.isPartial }),
        )

/** PatchTransformer: selects resources by `target`, or by the patch's own kind and name. */
export function patchTransformer(root: Loader, config: JsonObject): Change | KubectlError {
  const { patch, path, target, options } = config
  const inline = typeof patch === 'string' ? patch.trim() : ''
  if (!inline && !path) return kubectlError(`must specify one of patch and path in\n${formatYaml(config)}`)
  if (inline && path) return kubectlError(`patch and path can't be set at the same time\n${formatYaml(config)}`)
  const text = inline || loadFile(root, String(path))
  if (isKubectlError(text)) return withContext(text, `failed to get the patch file from path(${path}): `)
  const source = inline ? `[patch: ${goQuote(inline)}]` : `[path: ${goQuote(String(path))}]`
  const parts = parsePatches(String(text))
  if (!parts) return kubectlError(`unable to parse SM or JSON patch from ${source}`)
  return applyAll(root, parts, {
    target: isMap(target) ? target : undefined,
    source,
    options: (options ?? {}) as PatchOptions,
  })
}

/** An entry of `paths` can also be an inline patch. */
function loadMergePatch(root: Loader, path: string): readonly Resource[] | KubectlError {
  const inlinePatches = parseResources(path, '')
  if (!isKubectlError(inlinePatches)) return inlinePatches
  const text = loadFile(root, path)
  return isKubectlError(text) ? text : parseSharedResources(String(text), path)
}

/** PatchStrategicMergeTransformer: each patch selects its resource by kind and name. */
export function strategicMergeTransformer(root: Loader, { paths, patches }: JsonObject): Change | KubectlError {
  const files = isList(paths) ? paths.map(String) : []
  if (files.length === 0 && !patches) return kubectlError('empty file path and empty patch content')
  const read = [
    ...files.map((path) => loadMergePatch(root, path)),
    ...(patches ? [parseResources(String(patches), '')] : []),
  ]
  const error = read.find(isKubectlError)
  if (error) return error
  const parts = (read as readonly (readonly Resource[])[]).flat().map(({ object }) => object)
  return parts.length === 0
    ? kubectlError(`patch appears to be empty; files=[${files.join(' ')}], Patch=${String(patches ?? '')}`)
    : applyAll(root, parts, { target: undefined, source: '' })
}

/** PatchJson6902Transformer: applies a JSON patch to a named target. */
export function json6902Transformer(root: Loader, { target, path, jsonOp }: JsonObject): Change | KubectlError {
  if (!isMap(target) || !target.name) return kubectlError('must specify the target name')
  if (!path && !jsonOp) return kubectlError('empty file path and empty jsonOp')
  if (path && jsonOp) return kubectlError('must specify a file path or jsonOp, not both')
  const text = path ? loadFile(root, String(path)) : String(jsonOp)
  if (isKubectlError(text)) return text
  if (text === '') return kubectlError(`patch file '${String(path)}' empty seems to be empty`)
  const operations = parseJsonPatch(String(text))
  if (!operations) return kubectlError(`decoding ${String(text)}: json: cannot unmarshal`)
  if ((operations as readonly JsonValue[]).length === 0)
    return kubectlError(`patch appears to be empty; file=${String(path ?? '')}, JsonOp=${String(text)}`)
  return applyAll(root, [operations], { target, source: String(text), skipsPreviousId: true })
}
