/** A baseline of every released format keeps accepting its findings. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { check } from '../../engine/index.ts'

const fixture = (name: string) => readFileSync(new URL(`./testdata/${name}`, import.meta.url), 'utf8')

test('a baseline of format 1', () => {
  const files = { 'app.yaml': fixture('baseline-1-input.yaml'), 'baseline.json': fixture('baseline-1.json') }
  expect(check({ files }, { static: true }).exit).toBe(1)
  const accepted = [{ ruleName: 'invalid-manifest' }, { ruleName: 'latest-tag' }]
  expect(check({ files }, { static: true, baseline: 'baseline.json' })).toMatchObject({
    exit: 0,
    findings: [],
    accepted,
  })
})
