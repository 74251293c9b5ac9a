/** The pages that `npm start` builds before all others: the home page and the first lesson, in both languages. */
import { resolve, sep } from 'node:path'
import { FOLDERS, LESSON_IDS } from './course.ts'

export const FIRST_LESSON: string = LESSON_IDS[0]!

/** The build runs in the project's root. */
const FIRST_FOLDERS = ['lessons/pages/index', FOLDERS.get(FIRST_LESSON)!].map((folder) => resolve(folder) + sep)

export const buildsAllPages = (): boolean => process.env.SITE_PAGES !== 'first'

/** Whether this build has the page that a file belongs to. The file may be the page's text, one of its figures or its Check. */
export const isInThisBuild = (file: string): boolean =>
  buildsAllPages() || FIRST_FOLDERS.some((folder) => resolve(file).startsWith(folder))
