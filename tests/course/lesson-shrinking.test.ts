/** The lesson on property-based testing describes what the reader sees in the search, which its transcript does not show. */
import { expect, test } from 'vitest'
import { sourceOptionsOf } from '../../engine/check/checks/playback/source.ts'
import { runCheck } from '../../engine/check/checks/run-check.ts'
import { read } from './lesson-proofs.ts'

const LESSON = '12-beyond/property-based-testing'

test("the lesson's first search shrinks four faults to two (otherwise, give it another seed)", () => {
  const text = read(`${LESSON}/en.mdx`)
  const [, check, seed] = /title="sale.yaml".*?\n(.*?)```.*?--seed (\d+)/s.exec(text)
  const files = { 'sale.yaml': check, 'scene/web.yaml': read(`${LESSON}/scene/web.yaml`) }
  const { counterexample } = runCheck({ ...sourceOptionsOf({ files, path: 'sale.yaml' }), seed: Number(seed) })
  expect(counterexample.origin).toMatchObject({ faultsBeforeShrinking: 4, faults: 2 })
})
