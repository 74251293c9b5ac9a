/** Links to the player keep opening, and a damaged one is refused. */

import { expect, test } from 'vitest'
import { replayLink } from '../../engine/check/checks/link.ts'
import { playPlan } from '../../engine/check/checks/playback/play.ts'
import { sourceOptionsOf } from '../../engine/check/checks/playback/source.ts'
import { runCheck } from '../../engine/check/checks/run-check.ts'
import { runInUrl } from '../../lessons/site/features/player/link.ts'
import links from './testdata/run-links-1.json' with { type: 'json' }
import secondLinks from './testdata/run-links-2.json' with { type: 'json' }
import '../../engine/parts/index.ts'

test('a link of version 1 plays its violation, and has what the reader chose', async () => {
  const { source, plan } = await runInUrl(links.printed)
  expect(playPlan(source, plan).run.properties[0].verdict).toBe('broken')
  expect(await runInUrl(links.shared)).toMatchObject({
    source,
    plan,
    view: { edits: [{ at: 5000 }], showsFix: true, frame: 1 },
  })
})

test.each([
  [1, 'v1.36.3', links.printed],
  [2, 'v1.37.3', secondLinks.printed],
])('a link of version %i is played on %s, whose Pods its plan may name', async (_version, kubernetesVersion, link) => {
  const { source, plan } = await runInUrl(link)
  const { run, worldAt } = playPlan(source, plan)
  expect([run.properties[0].verdict, worldAt(0).kubernetesVersion]).toEqual(['broken', kubernetesVersion])
})

test('a search for v1.36 finds the plan of that link again, with the same seed', async () => {
  const { source, plan } = await runInUrl(links.printed)
  const files = {
    ...source.files,
    'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\ncluster: {version: "1.36"}',
  }
  const options = sourceOptionsOf({ ...source, files, kubernetesVersion: undefined })
  expect(runCheck({ ...options, stopsAtFirstViolation: true }).counterexample.plan).toEqual(plan)
})

test.each([
  [{ kubefoldRun: 3 }, 'other-version'],
  [{ kubefoldRun: undefined }, undefined],
  [{ source: { path: 'a', files: { a: 1 } } }, 'edited'],
  [{ plan: { seed: 1, faults: [null] } }, 'edited'],
  [{ view: { edits: [], conditions: [], showsFix: false, frame: -1 } }, 'edited'],
  [{ view: { edits: [], conditions: Array(9).fill('true'), showsFix: false } }, 'edited'],
])('a link with %j is read as %s', async (change, result) => {
  expect(await runInUrl(replayLink({ ...(await runInUrl(links.shared)), ...change }, ''))).toBe(result)
})

test('a truncated link is recognised', async () => {
  expect(await runInUrl(links.shared.slice(0, -40))).toBe('cut')
})
