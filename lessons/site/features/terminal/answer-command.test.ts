import { expect, test } from 'vitest'
import { STRINGS } from '../../ui/strings.ts'
import { hasAnswerCommand, resolveAnswers } from './answer-command.ts'

const TASKS = [
  { id: 'highest-value', answered: true },
  { id: 'repair', answered: false },
  { id: 'version', answered: true },
]

test('only a real `answer` command counts as one', () => {
  const inputs = ['answer', 'ls; answer 1 5', 'echo "a; answer 1 5"', 'answer=1', 'cat <<END\nanswer 1 5\nEND']
  expect(inputs.map(hasAnswerCommand)).toEqual([true, true, false, false, false])
})

const resolve = (input: string, tasks = TASKS) => resolveAnswers(input, tasks, STRINGS.en)

test.each([
  ['answer 1 5%', 'answer highest-value 5%'],
  ['answer "3" $(cat v)', 'answer version $(cat v)'],
  ['ls && answer 1 5; answer 3 1\nanswer 3 2', 'ls && answer highest-value 5; answer version 1\nanswer version 2'],
])('a task is named by its number: %j', (input, text) => {
  expect(resolve(input)).toEqual({ text })
})

test.each([
  'answer version 1',
  'answer $task 1',
  'answer=1',
  'echo answer 1 5',
  'echo "a; answer 1 5" \'b; answer 9\' # c; answer 9',
  'cat <<END\nanswer 1 5\nEND',
])('other input stays as it is: %j', (text) => {
  expect(resolve(text)).toEqual({ text })
})

test.each(['0', '2', '4', 'repair', 'typo'])('task %s takes no answer', (name) => {
  expect(resolve(`answer ${name} 5`).refusal).toContain(`"${name}" is not a task that takes an answer`)
})

test('a refusal lists the tasks that take answers', () => {
  for (const input of ['answer', 'answer 9 5'])
    expect(resolve(input).refusal).toContain('1 (highest-value), 3 (version)')
  expect(resolve('answer', [TASKS[1]!]).refusal).toBe(STRINGS.en.noQuestions)
})
