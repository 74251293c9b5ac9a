/** Words how far the learner has come in a list of tasks. */
import type { TaskResult } from '#engine/grading/grade.ts'
import type { Language } from '../../platform/language.ts'

const EN = {
  allMet: 'All tasks are met.',
  only: 'Task',
  count: (count: number) => `${count} tasks`,
  position: (number: number, count: number) => `Task ${number} of ${count}`,
}

const ZH_CN: typeof EN = {
  allMet: '所有任务均已满足要求。',
  only: '任务',
  count: (count) => `共 ${count} 项任务`,
  position: (number, count) => `任务 ${number}/${count}`,
}

const LABELS = { en: EN, 'zh-cn': ZH_CN } as const

interface ListedTask {
  /** An exam and a review do not show it. */
  readonly state: TaskResult | undefined
}

export const isUnmet = ({ state }: ListedTask): boolean => state?.state !== 'met'

/** It gives no verdict, because a drill or an exam question is solved only if its tasks stay met until the cluster has settled. */
export function positionLabel(tasks: readonly ListedTask[], language: Language): string {
  const count = tasks.length
  const number = tasks.findIndex(isUnmet) + 1
  const labels = LABELS[language]
  if (number === 0) return labels.allMet
  if (count === 1) return labels.only
  return tasks.some(({ state }) => state) ? labels.position(number, count) : labels.count(count)
}
