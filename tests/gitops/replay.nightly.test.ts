/** Replays the recordings of real Flux and Argo CD against the list of known differences. */
import { globSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { RECORDING_SUFFIX } from '../../scripts/gitops/case.ts'
import { replayCase } from './replay.ts'
import '../../engine/parts/index.ts'

const CASES = globSync('{flux,argocd}/**/*.yaml', { cwd: import.meta.dirname })
  .filter((path) => !path.endsWith(RECORDING_SUFFIX))
  .map((path) => path.replaceAll(sep, '/').replace(/\.yaml$/, ''))
  .sort()

const KNOWN: Record<string, { reason: string; differences: string[] }> =
  parse(readFileSync(join(import.meta.dirname, 'known-differences.yaml'), 'utf8')) ?? {}

for (const name of CASES)
  test(name, async () => {
    expect(await replayCase(join(import.meta.dirname, `${name}.yaml`))).toEqual(KNOWN[name]?.differences ?? [])
  })

test('each known difference names a case and has a reason', () => {
  expect(Object.entries(KNOWN).filter(([name, { reason }]) => !CASES.includes(name) || !reason)).toEqual([])
})
