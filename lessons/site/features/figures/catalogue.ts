/** Finds the figures of the course, for the site's build, the tests and scripts. They run in the project's root. */
import { globSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { lazy } from '#engine/std/cache.ts'
import type { Language } from '../../platform/language.ts'

export const figureFiles = lazy((): readonly string[] => globSync('lessons/*/*/figures/*.yaml').sort())

export const figureNameOf = (file: string): string => basename(file, '.yaml')

export function figureFileNamed(name: string): string {
  const file = figureFiles().find((path) => figureNameOf(path) === name)
  if (!file) throw new Error(`There is no figure "${name}". Add figures/${name}.yaml to the lesson's folder.`)
  return file
}

/** The text of the lesson to which a figure belongs. */
export const lessonOf = (file: string, language: Language): string =>
  readFileSync(join(dirname(file), '..', `${language}.mdx`), 'utf8')
