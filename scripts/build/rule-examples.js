// The examples of all rules, for `kubefold explain`. The bundle replaces this module with its result. Plain JavaScript, like the bundler that loads it.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fromRoot } from './targets.js'

const RULE_FOLDER = fromRoot('engine/check/findings')
const LINT_FOLDER = fromRoot('engine/check/rules/lints/examples')
const DEFAULT_FAULT_EXAMPLE = join(RULE_FOLDER, 'scenarios/default-fault-example.yaml')
const SUFFIX = '.example.yaml'

/**
 * @typedef {object} StoredExample
 * @property {string} text In the format of engine/check/rules/examples/parse.ts. That of a lint has no command.
 * @property {string} [findings] What the failing input reports.
 */

/** @param {string} path */
const read = (path) => readFileSync(path, 'utf8')

/**
 * The scenario of a fault, `scenario-FAULT`, needs no file of its own if the default example fits it.
 * @param {string} path
 */
export const readExample = (path) =>
  existsSync(path)
    ? read(path)
    : read(DEFAULT_FAULT_EXAMPLE).replace('FAULT', basename(path, SUFFIX).replace('scenario-', ''))

/** @returns {[name: string, StoredExample][]} */
function examplesOfRules() {
  const files = readdirSync(RULE_FOLDER, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replace(/\.example\.txt$/, SUFFIX))
    .filter((file) => file.endsWith(SUFFIX))
  return [...new Set(files)].sort().map((file) => {
    const path = join(RULE_FOLDER, file)
    const findingsPath = path.replace(/yaml$/, 'txt')
    return [
      basename(file, SUFFIX),
      { text: readExample(path), ...(existsSync(findingsPath) && { findings: read(findingsPath) }) },
    ]
  })
}

/**
 * The file of each group has a section `### NAME` for each lint.
 * @returns {[name: string, StoredExample][]}
 */
function examplesOfLints() {
  const files = readdirSync(LINT_FOLDER).sort()
  const sections = files.flatMap((file) => read(join(LINT_FOLDER, file)).split(/^### /m).slice(1))
  return sections.map((section) => {
    const endOfName = section.indexOf('\n')
    return [section.slice(0, endOfName), { text: section.slice(endOfName + 1) }]
  })
}

/** @returns {Readonly<Record<string, StoredExample>>} By the name of the rule. */
export const ruleExamples = () => Object.fromEntries([...examplesOfRules(), ...examplesOfLints()])
