/** The sources of the course's scenes: one for each exercise, and one for each lesson. The caller supplies the files. */

import { readScene } from '../../engine/grading/exercise.ts'
import { frontMatterOf, shopPathsIn } from '../../engine/grading/prose.ts'
import type { SceneFile } from '../../engine/grading/resolve-preset.ts'
import { parseYaml } from '../../engine/std/yaml.ts'
import { pageIdOf } from '../page-id.ts'

/** File contents by path. */
export type Files = Readonly<Record<string, string>>

/**
 * The files of each scene, by a name such as `exercise:pods/probes` or `lesson:pods/probes`. They are complete, so that
 * they can be frozen: a lesson has an exercise.yaml too, without tasks.
 */
export type Sources = ReadonlyMap<string, Files>

/** The unparsed fields of exercise.yaml, or of a lesson's scene.yaml. */
export interface Definition {
  readonly id?: string
  readonly vary?: object
  readonly world?: object
  readonly scene?: { readonly apply?: readonly string[]; readonly files?: readonly string[] }
  readonly tasks?: object
}

const EXERCISE_FILE = /^(exercise\.yaml|formerly\.yaml|en\.mdx|zh-cn\.mdx|solution\.sh|scene\/.*)$/
const SCENE_FILE = /^(scene|shop)\//

export function yamlIn<Value>(path: string, text: string | undefined): Partial<Value> {
  const parsed = parseYaml(text ?? '{}')
  if (!parsed.ok) throw new Error(`${path}: line ${parsed.problem.line}: ${parsed.problem.message}`)
  return (parsed.value ?? {}) as Partial<Value>
}

export const definitionOf = (name: string, files: Files): Definition => yamlIn(name, files['exercise.yaml'])

const only = (files: Files, pattern: RegExp): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => pattern.test(path)))

export const sceneFilesOf = (files: Files): Files => only(files, SCENE_FILE)

/** Groups files by the folder of their exercise or lesson, such as `exercises/01-pods/probes`. */
export function foldersIn(files: Files, root: 'exercises' | 'lessons'): readonly (readonly [string, Files])[] {
  const folders = new Map<string, Record<string, string>>()
  for (const path of Object.keys(files).sort()) {
    const [, folder, name] = /^(\w+\/\d[^/]*\/[^/]+)\/(.*)$/.exec(path) ?? []
    if (folder?.startsWith(root)) folders.set(folder, { ...folders.get(folder), [name!]: files[path]! })
  }
  return [...folders]
}

/** The manifests of the Tea Shop, by their paths in the learner's home directory. */
const shopFilesIn = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(only(files, /^lessons\/shop\//)).map(([path, text]) => [path.slice('lessons/'.length), text]),
  )

interface WorkspaceSettings {
  readonly exercise?: string
  readonly shop?: boolean
}

/** A lesson has the nodes and add-ons of its exercise, and only the objects and files of its own scene and of the shop. */
function lessonSource(folder: string, files: Files, exercises: Sources, shop: Files): Files {
  const { stage } = frontMatterOf(files['en.mdx']!) as { readonly stage?: WorkspaceSettings }
  const exercise = exercises.get(`exercise:${stage?.exercise}`)
  if (!exercise) throw new Error(`${folder}/en.mdx: stage.exercise: there is no exercise "${stage?.exercise}"`)
  const inherited = definitionOf(folder, exercise)
  const own = yamlIn<Definition>(`${folder}/scene.yaml`, files['scene.yaml'])
  const world = { ...inherited.world, ...own.world }
  const { scene = {} } = own
  return {
    'exercise.yaml': JSON.stringify({ id: pageIdOf(folder), world, scene, tasks: {} }),
    ...sceneFilesOf(files),
    ...(stage?.shop && shop),
  }
}

/** An exercise has its own files, and those of the shop that its scene names. */
function exerciseEntry(folder: string, files: Files, shop: Files): readonly [string, Files] {
  const { id, scene } = definitionOf(folder, files)
  const named = shopPathsIn([...(scene?.apply ?? []), ...(scene?.files ?? [])])
  const shared = Object.entries(shop).filter(([path]) => named.includes(path))
  return [`exercise:${id}`, { ...only(files, EXERCISE_FILE), ...Object.fromEntries(shared) }]
}

/** `files` are by path from the root of the repository. */
export function sourcesFrom(files: Files): Sources {
  const shop = shopFilesIn(files)
  const exercises: Sources = new Map(
    foldersIn(files, 'exercises')
      .filter(([, own]) => 'exercise.yaml' in own)
      .map(([folder, own]) => exerciseEntry(folder, own, shop)),
  )
  const lessons = foldersIn(files, 'lessons')
    .filter(([, own]) => 'en.mdx' in own)
    .map(([folder, own]) => [`lesson:${pageIdOf(folder)}`, lessonSource(folder, own, exercises, shop)] as const)
  return new Map([...exercises, ...lessons])
}

export function loadScene(name: string, files: Files): Pick<SceneFile, 'exercise' | 'files'> {
  const exercise = readScene(files['exercise.yaml']!)
  if (typeof exercise === 'string') throw new Error(`${name}: ${exercise}`)
  return { exercise, files: sceneFilesOf(files) }
}

export function sceneFileOf(name: string, files: Files): SceneFile {
  const loaded = loadScene(name, files)
  const { exam, vary } = loaded.exercise
  return exam || vary ? { ...loaded, source: only(files, /^(?!scene\/)/) } : loaded
}
