/** Checks applications and a sample of their mutants in this process, as `kubefold check` would. */

import { EXIT, parseFlags } from '../../cli/arguments/command.ts'
import { optionsOf } from '../../cli/check/run-options.ts'
import { check } from '../../cli/subcommands/check.ts'
import { initialConfig } from '../../engine/check/init.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { findingText, headline } from '../../engine/check/model/findings/finding.ts'
import type { Report } from '../../engine/check/model/results/report.ts'
import { applyMutation } from '../../engine/check/mutations/mutation.ts'
import { type ApplicationMutation, listMutations, sampleMutations } from '../../engine/check/mutations/mutations.ts'
import { renderSources } from '../../engine/check/render.ts'
import { exitCodeOf } from '../../engine/check/report/results/exit-code.ts'
import { allAssumptions, allFindings } from '../../engine/check/report/results/findings.ts'
import { withAdviceApart } from '../../engine/check/report/wording/advice.ts'
import { checkSources } from '../../engine/check/run.ts'
import type { JsonObject } from '../../engine/std/json-value.ts'
import { formatYaml } from '../../engine/std/yaml.ts'
import '../../engine/parts/index.ts'

const CONFIG_FILE = 'init.yaml'

const MODE_FLAGS = {
  default: [],
  base: ['--base', 'old'],
  'self-contained': ['--self-contained'],
  init: ['--config', CONFIG_FILE],
} as const

export type Mode = keyof typeof MODE_FLAGS

export const MODES = Object.keys(MODE_FLAGS) as readonly Mode[]

export type Applications = ReadonlyMap<string, readonly JsonObject[]>

export type Files = Readonly<Record<string, string>>

export interface TrialOptions {
  readonly seed: number
  readonly breaking: number
  readonly harmless: number
  readonly modes: readonly Mode[]
  readonly types?: RegExp
  readonly isStatic?: boolean
}

export interface Checked {
  /** The exit code in each mode that was run. */
  readonly exits: Readonly<Partial<Record<Mode, number>>>
  readonly firstError: string | undefined
  /** The findings and assumptions of the default mode, without advice. Each question belongs to one of the findings. */
  readonly statements: readonly string[]
}

export interface CheckedMutant extends ApplicationMutation, Checked {
  readonly number: number
  readonly files: Files
  readonly isUnmentioned: boolean
}

export interface Trial {
  readonly originals: ReadonlyMap<string, Checked>
  readonly mutants: readonly CheckedMutant[]
}

export async function renderApplications(paths: readonly string[]): Promise<Applications> {
  const rendered = new Map<string, readonly JsonObject[]>()
  for (const path of paths) {
    const options = await optionsOf(parseFlags(check, ['--no-ci-values', '--', path]))
    const { applications, findings } = renderSources(options.files, options, {
      applicationName: undefined,
      showsSecrets: true,
    })
    if (findings[0]) throw new Error(`${path} cannot be rendered completely:\n${findingText(findings[0])}`)
    for (const { name, environment = path, objects } of applications)
      rendered.set(applications.length === 1 ? path : `${name} (${environment})`, objects)
  }
  return rendered
}

function statementsOf(report: Report, exit: number): readonly string[] {
  const advice = new Set(withAdviceApart(report, exit, {}).advice?.map(headline))
  return [
    ...allFindings(report)
      .map(headline)
      .filter((text) => !advice.has(text)),
    ...allAssumptions(report).map(({ subject, message }) => `${subject} ${message}`),
  ]
}

const optionsIn = (files: Files, flags: readonly string[]): ReturnType<typeof optionsOf> =>
  optionsOf(parseFlags(check, ['new', ...flags]), { files: memoryFiles(files, '/mutant'), findConfig: () => undefined })

/** The Config that `kubefold init` writes for an original. */
async function configFileOf(original: Files): Promise<Files> {
  const options = await optionsIn(original, [])
  return { [CONFIG_FILE]: initialConfig(options.files, options, CONFIG_FILE).text }
}

async function checkInModes(files: Files, modes: readonly Mode[], { isStatic }: TrialOptions): Promise<Checked> {
  const exits: Partial<Record<Mode, number>> = {}
  let firstError: string | undefined
  let statements: readonly string[] = []
  for (const mode of modes) {
    const options = await optionsIn(files, [...MODE_FLAGS[mode], ...(isStatic ? ['--static'] : [])])
    const report = checkSources(options.files, options)
    const exit = exitCodeOf(report)
    const error = allFindings(report).find(({ severity, isInconclusive }) => severity === 'error' || isInconclusive)
    exits[mode] = exit
    firstError ??= error && headline(error)
    if (mode === 'default') statements = statementsOf(report, exit)
  }
  return { exits, firstError, statements }
}

function sampleOf(
  applications: Applications,
  { seed, breaking, harmless, types }: TrialOptions,
): readonly ApplicationMutation[] {
  const candidates = [...applications]
    .flatMap(([application, objects]) => listMutations(objects, seed).map((mutation) => ({ application, mutation })))
    .filter(({ mutation }) => !types || types.test(mutation.type))
  const side = (isBreaking: boolean): readonly ApplicationMutation[] =>
    candidates.filter(({ mutation }) => mutation.isBreaking === isBreaking)
  return [...sampleMutations(side(true), seed, breaking), ...sampleMutations(side(false), seed, harmless)]
}

const yamlOf = (objects: readonly JsonObject[]): string => objects.map((object) => formatYaml(object)).join('---\n')

export const revisionFiles = (old: readonly JsonObject[], changed: readonly JsonObject[]): Files => ({
  'old/app.yaml': yamlOf(old),
  'new/app.yaml': yamlOf(changed),
})

const spacedWords = (text: string): string => ` ${text.split(/[^\w-]+/).join(' ')} `

/** `db` is named in `shop/db` and `db.shop:5432`, but not in `db-login` or `mariadb`. */
const hasWholeName = (text: string, name: string): boolean => spacedWords(text).includes(spacedWords(name))

export async function runTrial(applications: Applications, options: TrialOptions): Promise<Trial> {
  const originals = new Map<string, Checked>()
  const configs = new Map<string, Files>()
  for (const [name, objects] of applications) {
    const files = revisionFiles(objects, objects)
    if (options.modes.includes('init')) configs.set(name, await configFileOf(files))
    originals.set(name, await checkInModes({ ...files, ...configs.get(name) }, options.modes, options))
  }

  const mutants: CheckedMutant[] = []
  for (const { application, mutation } of sampleOf(applications, options)) {
    const objects = applications.get(application)!
    const original = originals.get(application)!
    const files = { ...revisionFiles(objects, applyMutation(objects, mutation)), ...configs.get(application) }
    // Where the original does not pass, the failure of a mutant proves nothing.
    const modes = options.modes.filter((mode) => original.exits[mode] === EXIT.ok)
    const checked = await checkInModes(files, modes, options)
    const isMention = (text: string): boolean =>
      !original.statements.includes(text) && mutation.names.some((name) => hasWholeName(text, name))
    const escapes = mutation.isBreaking && modes.includes('default') && checked.exits.default !== EXIT.failed
    const isUnmentioned = escapes && !checked.statements.some(isMention)
    mutants.push({ ...checked, application, mutation, number: mutants.length + 1, files, isUnmentioned })
  }
  return { originals, mutants }
}
