/** The project's own workflow runs all that `.ci/run` does. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')

const STAGES = /^readonly STAGES=\((.+)\)$/m.exec(read('.ci/run'))![1]!.split(' ')

test('the workflow has a job for each stage', () => {
  const { matrix } = parse(read('.github/workflows/ci.yml')).jobs.stage.strategy
  expect(matrix.stage.toSorted()).toEqual(STAGES.toSorted())
})

test('each suite of tests is a stage', () => {
  const scripts = Object.keys(JSON.parse(read('package.json')).scripts)
  const suites = scripts.filter((name) => name.startsWith('test:')).map((name) => name.slice('test:'.length))
  expect(STAGES).toEqual(expect.arrayContaining(suites))
})
