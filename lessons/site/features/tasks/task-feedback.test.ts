import { expect, test } from 'vitest'
import type { TaskResult } from '#engine/grading/grade.ts'
import { feedbackFor, isFolded, needsAttention, withoutAnswers } from './task-feedback.ts'

const TASKS: readonly TaskResult[] = [
  { id: 'create', state: 'met' },
  { id: 'delete', state: 'pending', unmet: { says: 'still-there', facts: { object: 'old' } } },
  { id: 'expose', state: 'pending', unmet: { says: 'no-backend', facts: { object: 'web' } } },
  { id: 'reach', state: 'pending', unmet: { says: 'first', facts: { task: 'expose' } } },
  { id: 'count', state: 'pending', unmet: { says: 'own', facts: { said: '3' } } },
]

test('every unmet task says what it lacks', () => {
  expect(TASKS.map((task) => feedbackFor(task, TASKS, { own: 'It is not {answer}.' }, 'en'))).toEqual([
    undefined,
    'old still exists.',
    'The Service web has no ready endpoints.',
    'This is checked only after task 3 is complete.',
    'It is not 3.',
  ])
})

test('only the next task and a wrong answer need attention', () => {
  expect(TASKS.filter((task) => needsAttention(task, TASKS)).map(({ id }) => id)).toEqual(['delete', 'count'])
})

test('the feedback of an untried later task is folded', () => {
  const folded = TASKS.filter((task) => task.unmet && isFolded(task, !needsAttention(task, TASKS)))
  expect(folded.map(({ id }) => id)).toEqual(['expose'])
})

test.each([
  ['The same binding grants sam `get`.', 'The same binding grants […] `get`.'],
  ['缺少权限的是 default/sam。', '缺少权限的是 […]。'],
  ['It cannot open /etc/serve.crt.', 'It cannot open […].'],
  ['The Pod web is not ready.', 'The Pod web is not ready.'],
])('feedback hides the answers of open questions: %s', (feedback, shown) =>
  expect(withoutAnswers(feedback, ['sam', '/etc/serve.crt', 'web'], 'Repair `web`.')).toBe(shown),
)
