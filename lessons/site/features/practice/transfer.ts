/** The answers to reviews and quizzes in the progress file. */
import { type Transfer, transferOf } from '../../platform/transfer.ts'
import { loadPractice, mergePractice, practiceStore } from './record.ts'

export const TRANSFERS: readonly Transfer[] = [
  transferOf(practiceStore, {
    field: 'practice',
    toFile: loadPractice,
    merge: (local, imported) => mergePractice(local ?? { answers: [], quizzes: [] }, imported),
    count: ([imported]) => imported!.answers.length + imported!.quizzes.length,
  }),
]
