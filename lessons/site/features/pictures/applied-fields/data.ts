/**
 * Compares a manifest in the user's home directory with its live object, field by field: the value in the file, in the
 * last-applied annotation and in the cluster, and the field's managers.
 */

import type { KubeObject } from '#engine/api/object.ts'
import { LAST_APPLIED_ANNOTATION } from '#engine/api/well-known-names.ts'
import { expandForClient } from '#engine/apiserver/compact-form.ts'
import { resourceIn, servedIn } from '#engine/apiserver/resources.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { getObject } from '#engine/etcd/store.ts'
import { valueTypeOf } from '#engine/grading/values.ts'
import { jsonAtPath, jsonTextAt } from '#engine/std/json-value.ts'
import { compareQuantities, parseQuantity } from '#engine/std/quantity.ts'
import { sortedKeys } from '#engine/std/sorted.ts'
import { splitYaml } from '#engine/std/yaml/split.ts'
import { parseYaml } from '#engine/std/yaml.ts'
import { latestCommand, worldBeforeCommand } from '../before-command.ts'
import { homeFiles } from '../home-files.ts'
import { itemsOf } from '../option-values.ts'
import type { PictureData, PictureInFigure } from '../picture.ts'
import { leavesOf, managersIn } from './field-paths.ts'

/** A value is undefined where the field is absent. */
export interface AppliedField {
  readonly path: string
  readonly file: string | undefined
  readonly lastApplied: string | undefined
  readonly live: string | undefined
  /** The live value before the latest command. */
  readonly earlier: string | undefined
  /** The other columns before that command. */
  readonly before: Pick<AppliedField, 'file' | 'lastApplied' | 'managers'>
  readonly differs: boolean
  readonly managers: readonly string[]
}

export interface AppliedFields {
  readonly file: string
  readonly object: string
  readonly hasLastApplied: boolean
  readonly isServerSide: boolean
  /** Whether the latest command was given the file with `-f`. */
  readonly isSubmitted: boolean
  /** Whether that command has created the object. */
  readonly isNew: boolean
  readonly fields: readonly AppliedField[]
}

type Leaves = ReadonlyMap<string, string>

/** The API server rewrites a quantity in its canonical form, such as `0.5` as `500m`. */
function differsFromFile(path: string, file: string | undefined, live: string | undefined): boolean {
  if (file === undefined || file === live) return false
  if (live === undefined || valueTypeOf(path.split('.')) !== 'quantity') return true
  const written = parseQuantity(file)
  const stored = parseQuantity(live)
  return !written || !stored || compareQuantities(written, stored) !== 0
}

/** The first document of a text. */
function documentOf(text: string): unknown {
  const parsed = parseYaml(splitYaml(text)[0]?.text ?? '')
  return parsed.ok ? parsed.value : undefined
}

function liveObjectOf(world: World, manifest: unknown): KubeObject | undefined {
  const store = storeOf(world)
  const name = jsonTextAt(manifest, 'metadata', 'name')
  const keys = [`${jsonTextAt(manifest, 'metadata', 'namespace') || 'default'}/${name}`, name]
  for (const collection of sortedKeys(store.collections)) {
    const stored = keys.map((key) => getObject(store, collection, key) as KubeObject | undefined).find(Boolean)
    const resource = stored?.kind === jsonTextAt(manifest, 'kind') ? resourceIn(store, collection) : undefined
    if (stored && resource) return expandForClient(resource, servedIn(resource, undefined)!, stored)
  }
  return undefined
}

const UNINTERESTING = /^\.(apiVersion|kind|status\.|metadata\.(?!labels\.))|\]\.name$/

/** Without a choice, these are the fields that were applied or are about to be, and the labels. */
function shownPaths(choice: string | undefined, file: Leaves, lastApplied: Leaves, live: Leaves): readonly string[] {
  if (choice) return itemsOf(choice).map((path) => `.${path}`)
  const labels = [...live.keys()].filter((path) => path.startsWith('.metadata.labels.'))
  return [...new Set([...labels, ...file.keys(), ...lastApplied.keys()])].filter((path) => !UNINTERESTING.test(path))
}

const annotationOf = (object: KubeObject): unknown =>
  jsonAtPath(object, 'metadata', 'annotations', LAST_APPLIED_ANNOTATION)

const lastAppliedOf = (object: KubeObject): Leaves => new Map(leavesOf(documentOf(String(annotationOf(object) ?? ''))))

/**
 * `subject` is the file, and `fields` lists the paths to show, such as `spec.replicas,metadata.labels.team`. The `focus`
 * `drift` or `predict` leaves out the annotation.
 */
export const pictureData: PictureData<AppliedFields> = (world, history, { subject, fields, focus }) => {
  const manifests = [...homeFiles(world)]
    .filter(([name]) => /^[^/]+\.ya?ml$/.test(name))
    .map(([name, text]) => ({ name, manifest: documentOf(text) }))
    .filter(({ manifest }) => liveObjectOf(world, manifest))
  const chosen = manifests.find(({ name }) => name === subject) ?? manifests[0]
  if (!chosen) return { data: undefined }
  const object = liveObjectOf(world, chosen.manifest)!
  const entries = object.metadata.managedFields ?? []
  const managersOf = managersIn(object)
  const file = new Map(leavesOf(chosen.manifest))
  const lastApplied = lastAppliedOf(object)
  const live = new Map(leavesOf(object))
  const earlierWorld = worldBeforeCommand(world, history)
  const objectBefore = liveObjectOf(earlierWorld, chosen.manifest)
  const earlierObject = objectBefore ?? object
  const earlierText = homeFiles(earlierWorld).get(chosen.name)
  const earlier = new Map(leavesOf(earlierObject))
  const earlierFile = earlierText === undefined ? file : new Map(leavesOf(documentOf(earlierText)))
  const earlierLastApplied = lastAppliedOf(earlierObject)
  const earlierManagersOf = managersIn(earlierObject)
  return {
    subject: chosen.name,
    subjects: manifests.map(({ name }) => ({ value: name, label: name })),
    data: {
      file: chosen.name,
      object: `${object.kind} ${object.metadata.name}`,
      hasLastApplied: annotationOf(object) !== undefined && focus !== 'drift' && focus !== 'predict',
      isServerSide: entries.some(({ operation }) => operation === 'Apply'),
      isSubmitted: latestCommand(world, history)?.fact.line.includes(`-f ${chosen.name}`) ?? false,
      isNew: objectBefore === undefined,
      fields: shownPaths(fields, file, lastApplied, live).map((path) => ({
        path: path.slice(1),
        file: file.get(path),
        lastApplied: lastApplied.get(path),
        live: live.get(path),
        earlier: earlier.get(path),
        before: {
          file: earlierFile.get(path),
          lastApplied: earlierLastApplied.get(path),
          managers: earlierManagersOf(path),
        },
        differs: differsFromFile(path, file.get(path), live.get(path)),
        managers: managersOf(path),
      })),
    },
  }
}

/** A column's measure joins its values with spaces, and has `-` for an absent one. */
export const inFigure: PictureInFigure<AppliedFields> = {
  measures: ({ fields }) => {
    const column = (textOf: (field: AppliedField) => string | undefined): string =>
      fields.map((field) => textOf(field) || '-').join(' ')
    return {
      file: column(({ file }) => file),
      lastApplied: column(({ lastApplied }) => lastApplied),
      live: column(({ live }) => live),
      managers: column(({ managers }) => managers.join()),
      differences: fields.filter(({ differs }) => differs).length,
    }
  },
}
