/** Each recording is a history on which kubefold once differed from a real cluster, or still does. */
import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import '../../engine/parts/index.ts'
import { RECORDING_EXTENSION, readRecording, recordingPaths } from '../../scripts/differential/recording.ts'
import { suiteNamed } from '../../scripts/differential/suites.ts'

function judge(path: string) {
  const recording = readRecording(path)
  return suiteNamed(recording.suite).judge(recording)
}

const named = (folder: string) =>
  recordingPaths(join(import.meta.dirname, folder)).map((path) => [basename(path, RECORDING_EXTENSION), path])

test.each(named('recordings'))('kubefold agrees with %s', async (_, path) => {
  expect((await judge(path)).differences).toEqual([])
})

test.each(named('known-differences'))('%s still differs, or belongs in recordings/', async (_, path) => {
  expect((await judge(path)).outcome).toBe('different')
})

test('every known difference is described', () => {
  const described = parse(readFileSync(join(import.meta.dirname, 'known-differences.yaml'), 'utf8'))
  expect(Object.keys(described).sort()).toEqual(
    named('known-differences')
      .map(([name]) => name)
      .sort(),
  )
})
