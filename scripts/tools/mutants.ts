/**
 * `node scripts/tools/mutants.ts`: measures how many breaking mutants `kubefold check` fails, and how many harmless ones it passes. With `--risks`, it
 * measures the gate of `kubefold risks` on weakened mutants. See README.md in this folder.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { EXIT } from '../../cli/arguments/command.ts'
import { gateMisses, gateSummary } from './gate-report.ts'
import { type GateTrial, runGateTrial } from './gate-trial.ts'
import { trialDetails, trialSummary } from './mutant-report.ts'
import { type CheckedMutant, MODES, renderApplications, runTrial } from './mutant-trial.ts'

const USAGE = `Usage: node scripts/tools/mutants.ts PATH... [--risks] [--seed N] [--count N] [--harmless N] [--types PATTERN] [--modes ${MODES.join(',')}] [--static] [--output DIR]`

function reject(problem: string): never {
  console.error(`${problem}\n${USAGE}`)
  process.exit(EXIT.usage)
}

const wholeNumber = (text: string): number =>
  /^\d+$/.test(text) ? Number(text) : reject(`"${text}" is not a whole number.`)

function writeMutant(
  folder: string,
  { number, application, mutation, files }: Pick<CheckedMutant, 'number' | 'application' | 'mutation' | 'files'>,
): void {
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
    risks: { type: 'boolean', default: false },
    count: { type: 'string' },
    harmless: { type: 'string' },
    types: { type: 'string', default: '' },
    modes: { type: 'string' },
    static: { type: 'boolean', default: false },
    output: { type: 'string' },
  },
})
if (positionals.length === 0) reject('Name at least one application.')
if (values.risks && (values.static || values.modes)) reject('--risks has no --static and no --modes.')

const breaking = wholeNumber(values.count ?? (values.risks ? '5' : '40'))
const options = {
  seed: wholeNumber(values.seed),
  breaking,
  harmless: values.harmless === undefined ? Math.ceil(breaking / 4) : wholeNumber(values.harmless),
  types: new RegExp(values.types),
  modes: (values.modes ?? MODES.join(','))
    .split(',')
    .map((name) => MODES.find((mode) => mode === name) ?? reject(`There is no mode "${name}".`)),
  isStatic: values.static,
}

const render = (paths: readonly string[]) => renderApplications(paths).catch((error: Error) => reject(error.message))

async function measureCheck(): Promise<void> {
  const trial = await runTrial(await render(positionals), options)
  if (values.output !== undefined) for (const mutant of trial.mutants) writeMutant(values.output, mutant)
  console.log(`${trialDetails(trial)}\n\n${trialSummary(trial)}`)
}

async function measureGate(): Promise<void> {
  const trials: GateTrial[] = []
  let number = 1
  for (const path of positionals) {
    const configFile = join(path, 'kubefold.yaml')
    const config = existsSync(configFile) ? readFileSync(configFile, 'utf8') : undefined
    for (const [application, objects] of await render([path])) {
      const trial = await runGateTrial(objects, config, options)
      trials.push(trial)
      console.log(gateMisses(application, trial, number))
      const numbered = trial.mutants.map((mutant) => ({ ...mutant, application, number: number++ }))
      if (values.output !== undefined) for (const mutant of numbered) writeMutant(values.output, mutant)
    }
  }
  console.log(`\n${gateSummary(trials)}`)
}

await (values.risks ? measureGate() : measureCheck())
