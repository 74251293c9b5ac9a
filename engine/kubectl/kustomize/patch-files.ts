/**
 * The patch transformers. Each loads its inline and file patches before any is applied.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/builtins/PatchTransformer.go, PatchStrategicMergeTransformer.go,
 * PatchJson6902Transformer.go
 */
import { goQuote } from '../../std/go-text.ts'
import { parseJson } from '../../std/json.ts'
import { isList, isMap, type Tree, type TreeMap } from '../../std/tree.ts'
import { formatYaml, parseYaml } from '../../std/yaml.ts'
import { fold, isRefusal, type Refusal, refuse, withContext } from '../refusal.ts'
import { loadFile, objectsIn, type Root } from './files.ts'
import { type PatchFreedom, patched, type ReadPatch } from './patches.ts'
import type { Resource } from './resource.ts'

type Change = (all: readonly Resource[]) => readonly Resource[] | Refusal

/** Parses a JSON patch. Text that starts with `[` must be valid JSON, not just YAML. */
function operationsIn(text: string): Tree | undefined {
  if (text.startsWith('[') && 'problem' in parseJson(text)) return undefined
  // Operations are parsed as YAML 1.1, like API requests, so `yes` is true.
  const list = parseYaml(text)
  return list.ok && isList(list.value) ? list.value : undefined
}

/** Parses strategic merge patches, or one JSON patch. */
function partsIn(text: string): readonly Tree[] | undefined {
  const objects = objectsIn(text, '')
  if (!isRefusal(objects)) return objects.map(({ object }) => object)
  const operations = operationsIn(text)
  return operations === undefined ? operations : [operations]
}

const MANY = 'Multiple Strategic-Merge Patches in one `patches` entry is not allowed to set `patches.target` field: '

const allOf =
  (root: Root, parts: readonly Tree[], patch: ReadPatch): Change =>
  (all) =>
    patch.target && parts.length > 1
      ? refuse(`${MANY}${patch.source}`)
      : fold(parts, all, (before, part) => patched(before, part, { ...patch, schema: root.schema }))

/** PatchTransformer: selects resources by `target`, or by the patch's own kind and name. */
export function namedPatch(root: Root, config: TreeMap): Change | Refusal {
  const { patch, path, target, options } = config
  const own = typeof patch === 'string' ? patch.trim() : ''
  if (!own && !path) return refuse(`must specify one of patch and path in\n${formatYaml(config)}`)
  if (own && path) return refuse(`patch and path can't be set at the same time\n${formatYaml(config)}`)
  const text = own || loadFile(root, String(path))
  if (isRefusal(text)) return withContext(text, `failed to get the patch file from path(${path}): `)
  const source = own ? `[patch: ${goQuote(own)}]` : `[path: ${goQuote(String(path))}]`
  const parts = partsIn(String(text))
  if (!parts) return refuse(`unable to parse SM or JSON patch from ${source}`)
  return allOf(root, parts, {
    target: isMap(target) ? target : undefined,
    source,
    freedom: (options ?? {}) as PatchFreedom,
  })
}

/** An entry of `paths` can also be an inline patch. */
function mergedPatch(root: Root, path: string): readonly Resource[] | Refusal {
  const within = objectsIn(path, '')
  if (!isRefusal(within)) return within
  const text = loadFile(root, path)
  return isRefusal(text) ? text : objectsIn(String(text), path)
}

/** PatchStrategicMergeTransformer: each patch selects its resource by kind and name. */
export function mergedPatches(root: Root, { paths, patches }: TreeMap): Change | Refusal {
  const files = isList(paths) ? paths.map(String) : []
  if (files.length === 0 && !patches) return refuse('empty file path and empty patch content')
  const read = [...files.map((path) => mergedPatch(root, path)), ...(patches ? [objectsIn(String(patches), '')] : [])]
  const wrong = read.find(isRefusal)
  if (wrong) return wrong
  const parts = (read as readonly (readonly Resource[])[]).flat().map(({ object }) => object)
  return parts.length === 0
    ? refuse(`patch appears to be empty; files=[${files.join(' ')}], Patch=${String(patches ?? '')}`)
    : allOf(root, parts, { target: undefined, source: '' })
}

/** PatchJson6902Transformer: applies a JSON patch to a named target. */
export function jsonPatches(root: Root, { target, path, jsonOp }: TreeMap): Change | Refusal {
  if (!isMap(target) || !target.name) return refuse('must specify the target name')
  if (!path && !jsonOp) return refuse('empty file path and empty jsonOp')
  if (path && jsonOp) return refuse('must specify a file path or jsonOp, not both')
  const text = path ? loadFile(root, String(path)) : String(jsonOp)
  if (isRefusal(text)) return text
  if (text === '') return refuse(`patch file '${String(path)}' empty seems to be empty`)
  const operations = operationsIn(String(text))
  if (!operations) return refuse(`decoding ${String(text)}: json: cannot unmarshal`)
  if ((operations as readonly Tree[]).length === 0)
    return refuse(`patch appears to be empty; file=${String(path ?? '')}, JsonOp=${String(text)}`)
  return allOf(root, [operations], { target, source: String(text), isForgotten: true })
}
