/**
 * Turns the settings of a `<kube-fold>` element into the configuration of a workspace (the panel with a simulated cluster
 * and its terminal). Throws an error that names the file or attribute.
 */

import { type Exercise, readExercise } from '#engine/grading/exercise.ts'
import { listedFilesOf, type ProseFields, proseFieldsOf } from '#engine/grading/prose.ts'
import { type EmbeddedExercise, sceneDigest, shortHash } from '#shared/submission.ts'
import { type ExerciseProse, exerciseProse } from '../../features/tasks/exercise-prose.ts'
import type { Language } from '../../platform/language.ts'
import type { ClusterOrigin } from '../../session/messages.ts'
import type { EmbedSettings, FileResult, ManifestSource } from './protocol.ts'

export type ReadFile = (url: string) => Promise<FileResult>

export interface EmbeddedWorkspace {
  /** The key of the saved session. It changes when a file does, because the session would no longer replay. */
  readonly name: string
  readonly origin: ClusterOrigin
  readonly prose: ExerciseProse | undefined
  /** How a submission names the exercise. */
  readonly about?: EmbeddedExercise | undefined
}

const normalized = (text: string): string => text.replaceAll('\r\n', '\n')

export async function readText(read: ReadFile, url: string): Promise<string> {
  const result = await read(url)
  if ('error' in result) throw new Error(`${url}: ${result.error}.`)
  return normalized(result.text)
}

export function valid<Value extends object>(url: string, parsed: Value | string): Value {
  if (typeof parsed === 'string') throw new Error(`${url}: ${parsed}`)
  return parsed
}

/** Falls back to the other language. */
async function readProse(read: ReadFile, folder: string, language: Language): Promise<ProseFields> {
  const inLanguage = async (name: Language) =>
    [`${folder}${name}.mdx`, await readText(read, `${folder}${name}.mdx`)] as const
  const [url, text] = await inLanguage(language).catch((error) =>
    inLanguage(language === 'en' ? 'zh-cn' : 'en').catch(() => Promise.reject(error)),
  )
  return valid(url, proseFieldsOf(text))
}

async function readScene(read: ReadFile, folder: string, exercise: Exercise): Promise<Record<string, string>> {
  const entries = listedFilesOf(exercise).map(async (path) => [path, await readText(read, folder + path)] as const)
  return Object.fromEntries(await Promise.all(entries))
}

/** The id becomes the folder's URL, so that progress is kept apart from that of the course and of other teachers. */
async function loadExercise(
  read: ReadFile,
  folder: string,
  language: Language,
): Promise<Omit<EmbeddedWorkspace, 'name'>> {
  const url = `${folder}exercise.yaml`
  const written = valid(url, readExercise(await readText(read, url)))
  const exercise = { ...written, id: folder }
  const [files, fields, solution] = await Promise.all([
    readScene(read, folder, exercise),
    readProse(read, folder, language),
    readText(read, `${folder}solution.sh`).catch(() => ''),
  ])
  return {
    origin: { preset: `exercise:${folder}`, seed: exercise.seed, exercise: { exercise, files } },
    prose: exerciseProse(exercise, fields, solution),
    about: { exercise: written.id, scene: sceneDigest(written, files) },
  }
}

/** Gives each manifest a distinct file name that needs no quotes in the shell. */
function fileNames(sources: readonly ManifestSource[]): readonly string[] {
  const names = sources.map(({ name }) => name.replace(/[^\w.-]+/g, '-').replace(/^[.-]+/, '') || 'manifest.yaml')
  return names.map((name, at) => (names.indexOf(name) === at ? name : `${at + 1}-${name}`))
}

function readManifests(read: ReadFile, sources: readonly ManifestSource[]): Promise<(readonly [string, string])[]> {
  const names = fileNames(sources)
  return Promise.all(
    sources.map(
      async (source, at) => [names[at]!, 'url' in source ? await readText(read, source.url) : source.text] as const,
    ),
  )
}

export async function loadWorkspace(
  settings: EmbedSettings,
  language: Language,
  read: ReadFile,
): Promise<EmbeddedWorkspace> {
  const { key, preset, exercise } = settings
  if (exercise !== undefined && preset !== undefined)
    throw new Error('<kube-fold> has both "exercise" and "preset". Remove "preset": exercise.yaml defines the cluster.')
  const [workspace, manifests] = await Promise.all([
    exercise === undefined
      ? { origin: { preset: preset ?? 'three-nodes', seed: 1 }, prose: undefined, about: undefined }
      : loadExercise(read, exercise, language),
    readManifests(read, settings.manifests),
  ])
  const origin = { ...workspace.origin, manifests }
  const about = workspace.about && { ...workspace.about, ...(manifests.length > 0 && { hasManifests: true as const }) }
  return { name: `embed.${key}.${shortHash(JSON.stringify(origin))}`, origin, prose: workspace.prose, about }
}
