/** What the review, the page Practice and the placement test know of the course. The site publishes it as `practice.json`. */
import type { TaskSummary } from '#exercises/review/task.ts'
import type { FormerIds } from '../progress/progress.ts'

export interface CoursePage {
  readonly id: string
  readonly title: string
  readonly exercise: string
  /** The ids of the promises that it shows. */
  readonly promises?: readonly string[]
  /** False for a stage of the project and for an exam. */
  readonly isLesson: boolean
}

export interface Chapter {
  readonly title: string
  readonly pages: readonly CoursePage[]
}

/** An exam question, or another exercise that belongs to no lesson. */
export interface ExamTask {
  readonly id: string
  readonly lesson?: string | undefined
  readonly former?: FormerIds | undefined
}

export interface Competency {
  readonly title: string
  readonly lessons: readonly string[]
  readonly tasks: readonly string[]
}

export interface Domain {
  readonly title: string
  readonly weight: number
  readonly competencies: readonly Competency[]
}

export interface Catalogue {
  /** In reading order. */
  readonly chapters: readonly Chapter[]
  /** By the id of a path, its title and its pages. */
  readonly paths: Readonly<Record<string, { readonly title: string; readonly pages: readonly string[] }>>
  readonly tasks: readonly TaskSummary[]
  readonly examTasks: readonly ExamTask[]
  /** By exam id. */
  readonly exams: Readonly<Record<string, readonly Domain[]>>
}

export const pagesOf = ({ chapters }: Catalogue): readonly CoursePage[] => chapters.flatMap(({ pages }) => pages)

export const lessonsOf = (catalogue: Catalogue): readonly CoursePage[] =>
  pagesOf(catalogue).filter(({ isLesson }) => isLesson)

export const titleOfPage = (catalogue: Catalogue, id: string): string =>
  pagesOf(catalogue).find((page) => page.id === id)?.title ?? id

/** The seconds that a task is expected to take. */
export const secondsFor = ({ kind }: TaskSummary): number => (kind === 'predict' ? 40 : 90)
