/** A manifest file that differs from what was last applied for its object, or from the live object. */

import type { KubeObject } from '../../api/object.ts'
import { LAST_APPLIED_ANNOTATION } from '../../api/well-known-names.ts'
import { HOME_FILES } from '../../cluster/presets/presets.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { isList, isMap, jsonAtPath, jsonEquals, jsonTextAt } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import { parseYaml, splitYaml } from '../../std/yaml.ts'
import { liveDifferences } from '../lookup/live-differences.ts'
import type { Link } from '../model/chain.ts'
import type { CommandSubject, ObjectReference } from '../model/subject.ts'
import { referenceOfKind, servedKindNamed, storedObject } from '../refusals/sender.ts'
import { autoscaledReplicas } from './workloads.ts'

const COMPARED: readonly (readonly string[])[] = [
  ['spec'],
  ['data'],
  ['stringData'],
  ['rules'],
  ['subjects'],
  ['metadata', 'labels'],
]
const MAX_FILES = 20

/** The path of the first value that differs. */
function differenceOf(written: unknown, applied: unknown, path: string): string | undefined {
  if (jsonEquals(written ?? {}, applied ?? {})) return undefined
  const areLists = isList(written) && isList(applied)
  if (!areLists && !(isMap(written) && isMap(applied))) return path
  return [...Object.keys(written), ...Object.keys(applied)]
    .map((key) =>
      differenceOf(
        Reflect.get(written, key),
        Reflect.get(applied, key),
        areLists ? `${path}[${key}]` : `${path}.${key}`,
      ),
    )
    .find((found) => found !== undefined)
}

function valueOf(text: string): unknown {
  const parsed = parseYaml(text)
  return parsed.ok ? parsed.value : undefined
}

interface Comparison {
  readonly key: string
  readonly isApplied: boolean
  readonly links: readonly Link[]
}

/** Defaults and controllers add fields too, so only the items of a list count as additions. */
function driftLinks(world: World, path: string, object: ObjectReference, written: KubeObject): readonly Link[] {
  const live = storedObject(storeOf(world), object)!
  // Admission adds to a Pod, and the keys of a Secret are not for every reader.
  if (object.kind === 'Pod' || object.kind === 'Secret') return []
  // The autoscaler is meant to change the replicas, so they are not to be copied into the file.
  const autoscaled = autoscaledReplicas(world, live, object) ? 'spec.replicas' : undefined
  const found = liveDifferences(world, object, live, written)
    ?.filter(({ label }) => label !== autoscaled)
    .find(({ change, path: field }) =>
      change === 'other-value' ? jsonAtPath(written, ...field) !== undefined : change === 'extra-item',
    )
  if (!found) return []
  const cause = {
    type: 'observed-live-differs',
    path,
    difference: found.label,
    isExtra: found.change === 'extra-item',
  } as const
  return [{ cause, object, evidence: [] }]
}

function compare(world: World, namespace: string, path: string, written: unknown): readonly Comparison[] {
  const served = servedKindNamed(storeOf(world), jsonTextAt(written, 'kind'))
  const name = jsonTextAt(written, 'metadata', 'name')
  const object = served && referenceOfKind(served, jsonTextAt(written, 'metadata', 'namespace') || namespace, name)
  const annotation = object && storedObject(storeOf(world), object)?.metadata.annotations?.[LAST_APPLIED_ANNOTATION]
  if (!object || !annotation) return []
  const applied = valueOf(annotation)
  const difference = COMPARED.map((field) =>
    differenceOf(jsonAtPath(written, ...field), jsonAtPath(applied, ...field), field.join('.')),
  ).find((found) => found !== undefined)
  const links: readonly Link[] = difference
    ? [{ cause: { type: 'observed-not-applied', path, difference }, object, evidence: [] }]
    : driftLinks(world, path, object, written as KubeObject)
  return [{ key: JSON.stringify(object), isApplied: !difference, links }]
}

/** Looks in the current directory. An object that was applied from another file there is left out. */
export function unappliedManifests(
  world: World,
  { listFiles, readFile, namespace }: Pick<CommandSubject, 'listFiles' | 'readFile' | 'namespace'>,
): readonly Link[] {
  const comparisons = listFiles('.')
    .filter((name) => /\.ya?ml$/.test(name))
    .slice(0, MAX_FILES)
    .flatMap((path) =>
      splitYaml(readFile(path) ?? '')
        .flatMap(({ text }) => compare(world, namespace, path, valueOf(text)))
        .map((one) => ({ ...one, isExample: readFile(path) === getOwn(HOME_FILES, path) })),
    )
  const current = new Set(comparisons.filter(({ isApplied }) => isApplied).map(({ key }) => key))
  // An example that the user has not edited only shares its name with an object from elsewhere.
  return comparisons.flatMap(({ key, isApplied, isExample, links }) =>
    isApplied || !(current.has(key) || isExample) ? links : [],
  )
}
