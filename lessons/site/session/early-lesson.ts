/**
 * Tells whether the page is a lesson that comes before watches and revisions are explained.
 * The timeline uses plainer words on such a page.
 */

const LIST_AND_WATCH_LESSON = 10

/** False while the site is built, when there is no page. */
export const isEarlyLesson = (): boolean =>
  typeof document !== 'undefined' &&
  Number(document.querySelector<HTMLElement>('.lesson-page')?.dataset.lessonNumber) < LIST_AND_WATCH_LESSON
