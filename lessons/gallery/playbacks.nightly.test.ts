/** The plan of each counterexample in the gallery, the cookbook and tests/checks plays as the violation that the search found. */
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { playPlan } from '../../engine/check/checks/playback/play.ts'
import { runPlanSchema } from '../../engine/check/checks/playback/schema.ts'
import { sourceOptionsOf } from '../../engine/check/checks/playback/source.ts'
import { runCheck } from '../../engine/check/checks/run-check.ts'
import { bundledEnvironment } from '../../engine/library/check-controllers.ts'
import '../../engine/parts/index.ts'

const BROKEN_CHECKS = globSync([
  'lessons/gallery/*/check.yaml',
  // The counterexample of `admission` is a generated object, and not a run.
  'docs/examples/cookbook/!(admission)-wrong.yaml',
  'tests/checks/{all-on-one-*,*-twice,*-without-*,*-pile-up,*-behind-*,requests-lost-*,skew-*}.yaml',
]).toSorted()

const host = { environment: bundledEnvironment() }

test.each(BROKEN_CHECKS)('%s', (path) => {
  const source = { path, files: { [path]: readFileSync(path, 'utf8') } }
  const onlyFirst = { recordsPlaybacks: false, skipsFixTrials: true, stopsAtFirstViolation: true }
  const { plan, at } = runCheck({ ...sourceOptionsOf(source, host), ...onlyFirst }).counterexample
  const { run, fixed } = playPlan(source, runPlanSchema.parse(plan), host)
  expect(run.properties[plan.expectation].verdict).toBe('broken')
  expect(run.frames.times[run.frames.violationFrame]).toBe(at)
  expect(run.markers.filter(({ effect }) => effect)).toEqual([])
  if (!run.cure?.isTried) return
  const cured = fixed()
  expect(playPlan(cured.source, cured.plan, host).run.properties[plan.expectation].verdict).toBe('held')
})
