/** What is said to a learner has no holes in it. */
import { expect, test } from 'vitest'
import { sentence } from './sentences.ts'

const OWN = { slow: 'It waits for {found} seconds.' }

test('an own sentence is filled in; of an object that is missing, it is said that it is', () => {
  expect(sentence('slow', { object: 'press', found: '300' }, 'en', OWN)).toBe('It waits for 300 seconds.')
  const missing = { object: 'press', resource: 'pods', nearest: 'till, door' }
  expect(sentence('slow', missing, 'en', OWN)).toBe('There is no press among the pods. What is there: till, door.')
})
