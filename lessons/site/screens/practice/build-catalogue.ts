/** Collects the catalogue and the review tasks at build time. */
import { readReviewFile, reviewFilesOf } from '#exercises/review/read.ts'
import type { ReviewTask } from '#exercises/review/task.ts'
import { DOMAINS } from '../../build/competencies.ts'
import { PATHS } from '../../build/course.ts'
import { modulesIn } from '../../build/curriculum.ts'
import { EXERCISES, proseOf } from '../../build/exercise-texts.ts'
import type { Catalogue, Chapter, Domain, ExamTask } from '../../features/practice/catalogue.ts'
import { promiseIdsIn } from '../../features/promises/catalogue.ts'
import type { Language } from '../../platform/language.ts'

export const REVIEW_TASKS: readonly ReviewTask[] = reviewFilesOf()
  .flatMap(readReviewFile)
  .map(({ mistakes: _, ...task }) => task)

const domainsOf = (exam: string, language: Language): readonly Domain[] =>
  DOMAINS[exam]!.map((domain) => ({
    title: domain[language],
    weight: domain.weight,
    competencies: domain.competencies.map((one) => ({ title: one[language], lessons: one.lessons, tasks: one.tasks })),
  }))

function examTasksOf(chapters: readonly Chapter[]): readonly ExamTask[] {
  const pages = chapters.flatMap((chapter) => chapter.pages)
  const ofLessons = new Set(pages.filter(({ isLesson }) => isLesson).map(({ exercise }) => exercise))
  const others = EXERCISES.filter(({ id, tasks }) => tasks.length > 0 && !ofLessons.has(id))
  return others.map(({ id, exam }) => {
    const ids = proseOf(id, 'en').former?.ids
    return { id, lesson: exam?.lesson, former: ids && { ids } }
  })
}

export async function catalogueIn(language: Language): Promise<Catalogue> {
  const chapters = (await modulesIn(language)).map(({ title, lessons }) => ({
    title,
    pages: lessons.map(({ id, title: name, exercise }) => ({
      id,
      title: name,
      exercise: exercise ?? id,
      promises: promiseIdsIn(id),
      isLesson: !/^(exams|project)\//.test(id),
    })),
  }))
  return {
    chapters,
    paths: Object.fromEntries(PATHS.map(({ id, title, lessons }) => [id, { title: title[language], pages: lessons }])),
    tasks: REVIEW_TASKS.map(({ id, lesson, kind, placement, variants, caseCount }) => ({
      id,
      lesson,
      kind,
      placement,
      variants,
      caseCount,
    })),
    examTasks: examTasksOf(chapters),
    exams: Object.fromEntries(Object.keys(DOMAINS).map((exam) => [exam, domainsOf(exam, language)])),
  }
}
