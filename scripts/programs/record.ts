/** Records the cases of tests/programs with the real programs. The README there says what to install. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { stringify } from 'yaml'
import {
  PROGRAM_NAMES,
  type ProgramCase,
  type ProgramName,
  type Recording,
  readCases,
  readRecording,
  recordingUrl,
  runStep,
  START,
} from './case.ts'
import { realContainer } from './real-container.ts'
import { REAL_IMAGES } from './real-images.ts'

type RecordedCase = Recording['cases'][string]

function exitWithUsage(problem: string): never {
  console.error(`${problem}\nUsage: node scripts/programs/record.ts ${PROGRAM_NAMES.join('|')} FOLDER [CASE...]`)
  process.exit(2)
}

async function recordCase(program: ProgramName, programCase: ProgramCase, folder: string): Promise<RecordedCase> {
  const scratch = mkdtempSync(join(tmpdir(), 'kubefold-program-'))
  const container = realContainer(REAL_IMAGES[program], programCase, resolve(folder), scratch)
  const outcomes: RecordedCase[number][] = []
  try {
    for (const step of [START, ...(programCase.steps ?? [])])
      outcomes.push({ step, ...(await runStep(container, step)) })
    return outcomes
  } finally {
    await container.stop()
    rmSync(scratch, { recursive: true })
  }
}

const [programName = '', folder = '', ...chosen] = process.argv.slice(2)
const program = PROGRAM_NAMES.find((name) => name === programName) ?? exitWithUsage(`Unknown program "${programName}".`)
if (!existsSync(folder)) exitWithUsage(`The folder "${folder}" does not exist.`)
if (process.platform !== 'linux' || process.getuid?.() !== 0)
  exitWithUsage('Recording needs root on Linux, to create namespaces.')
const { cases } = readCases(program)
for (const name of chosen) if (!Object.hasOwn(cases, name)) exitWithUsage(`${program} has no case "${name}".`)

const [versionOutcome] = await recordCase(
  program,
  { command: ['sh', '-c', REAL_IMAGES[program].versionCommand] },
  folder,
)
if (versionOutcome?.code !== 0) exitWithUsage(`${program} is not installed: ${versionOutcome?.out}`)
const recorded = { ...(chosen.length > 0 && readRecording(program).cases) }
for (const name of chosen.length > 0 ? chosen : Object.keys(cases)) {
  console.log(`${program}/${name}`)
  recorded[name] = await recordCase(program, cases[name]!, folder)
  const recording: Recording = { version: versionOutcome.out!, cases: recorded }
  writeFileSync(
    recordingUrl(program),
    stringify(recording, {
      lineWidth: 0,
      blockQuote: false,
      doubleQuotedAsJSON: true,
      defaultStringType: 'QUOTE_DOUBLE',
      defaultKeyType: 'PLAIN',
      aliasDuplicateObjects: false,
    }),
  )
}
