/** `npm run mutants`: measures how many breaking mutants `kubefold check` fails, and how many harmless ones it passes. See CONTRIBUTING.md. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { EXIT } from '../../cli/command.ts'
import { trialDetails, trialSummary } from './mutant-report.ts'
import { type CheckedMutant, MODES, renderApplications, runTrial } from './mutant-trial.ts'

const USAGE = `Usage: npm run mutants -- PATH... [--seed N] [--count N] [--harmless N] [--types PATTERN] [--modes ${MODES.join(',')}] [--static] [--output DIR]`

function reject(problem: string): never {
  console.error(`${problem}\n${USAGE}`)
  process.exit(EXIT.usage)
}

const wholeNumber = (text: string): number =>
  /^\d+$/.test(text) ? Number(text) : reject(`"${text}" is not a whole number.`)

function writeMutant(folder: string, { number, application, mutation, files }: CheckedMutant): void {
  const contents = { ...files, 'mutation.txt': `${application} ${mutation.type}: ${mutation.description}\n` }
  for (const [name, text] of Object.entries(contents)) {
    const path = join(folder, String(number), name)
    mkdirSync(dirname(path), { recursive: true })
    // The files hold the values of Secrets.
    writeFileSync(path, text, { mode: 0o600 })
  }
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '40' },
    harmless: { type: 'string' },
    types: { type: 'string', default: '' },
    modes: { type: 'string', default: MODES.join(',') },
    static: { type: 'boolean', default: false },
    output: { type: 'string' },
  },
})
if (positionals.length === 0) reject('Name at least one application.')

const breaking = wholeNumber(values.count)
const options = {
  seed: wholeNumber(values.seed),
  breaking,
  harmless: values.harmless === undefined ? Math.ceil(breaking / 4) : wholeNumber(values.harmless),
  types: new RegExp(values.types),
  modes: values.modes
    .split(',')
    .map((name) => MODES.find((mode) => mode === name) ?? reject(`There is no mode "${name}".`)),
  isStatic: values.static,
}
const applications = await renderApplications(positionals).catch((error: Error) => reject(error.message))
const trial = await runTrial(applications, options)
if (values.output !== undefined) for (const mutant of trial.mutants) writeMutant(values.output, mutant)
console.log(`${trialDetails(trial)}\n\n${trialSummary(trial)}`)
