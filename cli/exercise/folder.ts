/**
 * Reads and validates the folder of a course exercise. It has exercise.yaml (the graded tasks), scene/ (the manifests of the starting
 * cluster), the prose (texts for the learner), solution.sh, and scripts with other solutions (alternatives/) and wrong ones (mistakes/).
 */

import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Exercise, readExercise, type Task } from '../../engine/grading/exercise.ts'
import { frontMatterOf, introductionOf, type ProseFields, shopPathsIn } from '../../engine/grading/prose.ts'
import { variantCount, variantFiles } from '../../engine/grading/variants.ts'
import { isBelow, isWithin } from '../../engine/std/paths.ts'
import { parseYaml } from '../../engine/std/yaml.ts'
import { UsageError } from '../arguments/command.ts'
import { unknownName } from '../arguments/suggest.ts'
import { readTextFile } from '../disk/text-file.ts'
import { exerciseFieldProblems, proseFieldProblems, referenceProblems } from './schema.ts'
import { varyProblems } from './vary.ts'

/** File contents by path relative to the exercise's folder. */
type Files = Readonly<Record<string, string>>

export interface ExerciseFolder {
  readonly root: string
  /** All files as they are written, which is variant 0. The other fields are those of `variant`. */
  readonly written: Files
  readonly variant: number
  readonly exercise: Exercise
  readonly scene: Files
  readonly solution: string
  readonly alternatives: Files
  readonly mistakes: Files
  /** By file name, such as `en.mdx`. */
  readonly prose: Readonly<Record<string, ProseFields>>
  /** What the learner is asked to do: the texts of the tasks and the introduction, in English if there is an en.mdx. */
  readonly statement: string
}

const PROSE_FILES = ['en.mdx', 'zh-cn.mdx']

const read = (root: string, name: string): string => readTextFile(join(root, name), 'the file').replaceAll('\r\n', '\n')

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory()

/** Skips hidden files, such as those that editors and file managers leave behind. */
const pathsIn = (root: string, folder: string): readonly string[] =>
  (isFolder(join(root, folder)) ? readdirSync(join(root, folder)).sort() : [])
    .filter((name) => !name.startsWith('.'))
    .map((name) => `${folder}/${name}`)
    .flatMap((path) => (isFolder(join(root, path)) ? pathsIn(root, path) : [path]))

const filesIn = (files: Files, folder: string): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => isBelow(path, folder)))

function reject(file: string, problems: readonly string[]): void {
  if (problems.length > 0) throw new UsageError(problems.map((problem) => `${file}: ${problem}`).join('\n'))
}

function readDefinition(file: string, text: string, scene: Files): Exercise {
  const parsed = parseYaml(text)
  if (parsed.ok) reject(file, exerciseFieldProblems(parsed.value))
  const exercise = readExercise(text)
  if (typeof exercise === 'string') throw new UsageError(`${file}: ${exercise}`)
  const exists = (path: string): boolean =>
    path.startsWith('add-ons/') ||
    path.includes('://') ||
    Object.keys(scene).some((name) => isWithin(name, path.replace(/\/$/, '')))
  const missing = (field: string, paths: readonly string[]): readonly string[] =>
    paths
      .filter((path) => !exists(path))
      .map(
        (path) => `scene.${field}: "${path}" does not exist. Put the file in scene/, and write its path as scene/NAME`,
      )
  reject(file, [
    ...referenceProblems(exercise),
    ...missing('apply', exercise.scene),
    ...missing('files', exercise.files),
  ])
  return exercise
}

/** An option without a text is shown as its id, which suits names such as `kubelet`. */
function choiceProblems({ id, check }: Task, { options = {}, messages = {} }: ProseFields): readonly string[] {
  const ids = 'choice' in check ? check.options : []
  const unknown = Object.keys(options[id] ?? {}).filter((option) => !ids.includes(option))
  const wrong = 'choice' in check && !check.message ? ids.filter((option) => option !== check.choice) : []
  return [
    ...unknown.map((option) => `options.${id}: ${unknownName('option', option, ids)}`),
    ...wrong
      .filter((option) => !messages[`${id}.${option}`])
      .map((option) => `messages: missing "${id}.${option}", the feedback for this wrong option`),
  ]
}

function readProse(file: string, text: string, { tasks }: Exercise): ProseFields {
  const prose = frontMatterOf(text)
  if (typeof prose === 'string') throw new UsageError(`${file}: ${prose}`)
  reject(file, proseFieldProblems(prose))
  const ids = tasks.map(({ id }) => id)
  const unknown = (field: 'tasks' | 'hints' | 'options'): readonly string[] =>
    Object.keys(prose[field] ?? {})
      .filter((id) => !ids.includes(id))
      .map((id) => `${field}: ${unknownName('task', id, ids)}`)
  const withoutText = ids.filter((id) => !prose.tasks?.[id]).map((id) => `tasks.${id}: missing the text of this task`)
  reject(file, [
    ...unknown('tasks'),
    ...unknown('hints'),
    ...unknown('options'),
    ...withoutText,
    ...tasks.flatMap((task) => choiceProblems(task, prose)),
  ])
  return { ...prose, introduction: introductionOf(text) }
}

/** Parses and validates one variant of an exercise's files. */
export function variantOf(
  { root, written }: Pick<ExerciseFolder, 'root' | 'written'>,
  variant: number,
): ExerciseFolder {
  const files = variantFiles(written, variant)
  const place = (name: string): string => `${join(root, name)}${variant === 0 ? '' : ` (variant ${variant})`}`
  const scene = { ...filesIn(files, 'scene'), ...filesIn(files, 'shop') }
  const exercise = readDefinition(place('exercise.yaml'), files['exercise.yaml']!, scene)
  const last = variantCount(exercise.vary) - 1
  if (variant > last) {
    const advice = last === 0 ? 'It has no "vary" in exercise.yaml' : `Choose one from 0 to ${last}`
    reject(root, [`the exercise has no variant ${variant}. ${advice}`])
  }
  const translations = PROSE_FILES.filter((name) => name in files)
  if (translations.length === 0) reject(root, [`missing the text of the tasks. Add ${PROSE_FILES.join(' or ')}`])
  const prose = Object.fromEntries(translations.map((name) => [name, readProse(place(name), files[name]!, exercise)]))
  const { tasks = {}, introduction } = prose[translations[0]!]!
  return {
    root,
    written,
    variant,
    exercise,
    scene,
    solution: files['solution.sh'] ?? read(root, 'solution.sh'),
    alternatives: filesIn(files, 'alternatives'),
    mistakes: filesIn(files, 'mistakes'),
    prose,
    statement: [...Object.values(tasks), introduction].join('\n'),
  }
}

/** The package has only `shop/` in this folder. */
const OWN_LESSONS = fileURLToPath(new URL('../../lessons', import.meta.url))

/** An exercise without variants can use the shop: its own copy, that of the course around it, or that of this kubefold. */
function readShopFiles(root: string, definition: string): Files {
  const exercise = readExercise(definition)
  if (typeof exercise === 'string' || exercise.vary) return {}
  const parent = [root, join(root, '../../../lessons')].find((folder) => isFolder(join(folder, 'shop'))) ?? OWN_LESSONS
  const paths = shopPathsIn([...exercise.scene, ...exercise.files]).filter((path) => existsSync(join(parent, path)))
  return Object.fromEntries(paths.map((path) => [path, read(parent, path)]))
}

/** Returns variant 0, and validates all. Throws a `UsageError` that names the file and the field of each problem. */
export function readExerciseFolder(root: string): ExerciseFolder {
  if (!isFolder(root)) throw new UsageError(`"${root}" is not a folder. Name the folder that contains exercise.yaml`)
  const paths = [
    'exercise.yaml',
    ...[...PROSE_FILES, 'solution.sh'].filter((name) => existsSync(join(root, name))),
    ...['scene', 'alternatives', 'mistakes'].flatMap((folder) => pathsIn(root, folder)),
  ]
  const own = Object.fromEntries(paths.map((path) => [path, read(root, path)]))
  const written = { ...own, ...readShopFiles(root, own['exercise.yaml']!) }
  const folder = variantOf({ root, written }, 0)
  reject(join(root, 'exercise.yaml'), varyProblems(folder.exercise, written))
  for (let variant = 1; variant < variantCount(folder.exercise.vary); variant++) variantOf(folder, variant)
  return folder
}
