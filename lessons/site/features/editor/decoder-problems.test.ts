import { expect, test } from 'vitest'
import { cluster } from '#engine/index.ts'
import { problemsOf } from './problems.ts'

const world = cluster().world()
const inExam = (text) => problemsOf(world, { path: 'pod.yaml', text, withholdsHelp: true }, 'en')

test('an exam shows only the message of the decoder or the parser', () => {
  expect(inExam('apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - name: a\n    imgae: nginx\n')).toEqual([
    { line: 6, message: 'unknown field "spec.containers[0].imgae"' },
  ])
  expect(inExam('a:\n- b: 1\n c: 2\n')).toMatchObject([{ message: expect.stringContaining('did not find expected') }])
})
