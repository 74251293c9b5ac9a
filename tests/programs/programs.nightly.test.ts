/** Each recorded step of a real program agrees with its model, gets a notice, or is a listed difference. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { PROGRAM_NAMES, readCases, readRecording, START } from '../../scripts/programs/case.ts'
import { replayProgram, type Verdict } from './replay.ts'

const readText = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8')

const KNOWN_DIFFERENCES: Record<string, readonly { step: string; reason: string }[]> = parse(
  readText('known-differences.yaml'),
)

test.each(PROGRAM_NAMES)('every step of %s is recorded', (program) => {
  const written = Object.entries(readCases(program).cases).map(([name, { steps = [] }]) => [name, [START, ...steps]])
  const recorded = Object.entries(readRecording(program).cases).map(([name, outcomes]) => [
    name,
    outcomes.map(({ step }) => step),
  ])
  expect(Object.fromEntries(recorded)).toEqual(Object.fromEntries(written))
})

test.each(PROGRAM_NAMES)('the model of %s replays its recordings', async (program) => {
  const steps = await replayProgram(program)
  const withVerdict = (wanted: Verdict) => steps.filter(({ verdict }) => verdict === wanted)
  const known = (KNOWN_DIFFERENCES[program] ?? []).map(({ step }) => expect.objectContaining({ title: step }))
  expect(withVerdict('differs')).toEqual(known)
  const counts = (['agrees', 'notice', 'differs'] as const).map((verdict) => withVerdict(verdict).length).join(' / ')
  const row = readText('../../docs/accuracy.md')
    .split('\n')
    .find((line) => line.startsWith(`| \`${program}\``))
  expect(row?.split('|').at(-2)?.trim(), 'the last column in docs/accuracy.md').toBe(counts)
})
