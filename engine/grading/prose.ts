/**
 * Reads the text of a course exercise: the title, tasks and hints in the front matter of `en.mdx` or `zh-cn.mdx`, and
 * the commands of the solution script. The folder `scene/` holds the files that set up the exercise's cluster.
 */
import { yamlErrorText } from '../std/yaml/explain.ts'
import { parseYaml } from '../std/yaml.ts'
import type { Exercise } from './exercise.ts'

/** Shown with the solution. */
export interface Explanation {
  /** How to find the solution. */
  readonly approach: string
  /** The quick way under time pressure. */
  readonly shortcut: string
  /** The usual mistake. */
  readonly pitfall: string
}

export interface ProseFields {
  readonly title?: string
  /** The text below the front matter. */
  readonly introduction?: string
  readonly tasks?: Readonly<Record<string, string>>
  readonly hints?: Readonly<Record<string, readonly string[]>>
  /** The texts of the options of a choice, by task and option. */
  readonly options?: Readonly<Record<string, Readonly<Record<string, string>>>>
  readonly messages?: Readonly<Record<string, string>>
  readonly explanation?: Explanation
}

/** Returns an error message if the front matter is missing or is not YAML. */
export function frontMatterOf(text: string): ProseFields | string {
  const matter = /^---(\n[\s\S]*?\n)---/.exec(text)?.[1]
  if (matter === undefined) return 'missing the front matter. Put title and tasks between two lines of "---"'
  const parsed = parseYaml(matter)
  return parsed.ok ? ((parsed.value ?? {}) as ProseFields) : yamlErrorText(matter, parsed.problem)
}

export const introductionOf = (text: string): string => text.replace(/^---\n[\s\S]*?\n---/, '').trim()

/** The front matter and the text below it, or an error message. */
export function proseFieldsOf(text: string): ProseFields | string {
  const fields = frontMatterOf(text)
  return typeof fields === 'string' ? fields : { ...fields, introduction: introductionOf(text) }
}

/** The lines of a script that are typed into the terminal. */
export const commandsOf = (script: string): readonly string[] =>
  script.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('#'))

/** The Tea Shop's manifests that an exercise names. The course keeps them in `lessons/shop/`. */
export const shopPathsIn = (paths: readonly string[]): readonly string[] =>
  paths.filter((path) => /^shop\/[\w-]+\.yaml$/.test(path))

/** The files in `scene/` and `shop/` that the definition names. A static server cannot list a folder, so only these are fetched. */
export const listedFilesOf = ({ scene, files }: Exercise): readonly string[] =>
  [...new Set([...scene, ...files])].filter(
    (path) => /^(scene|shop)\//.test(path) && !files.some((file) => file.startsWith(`${path.replace(/\/$/, '')}/`)),
  )
