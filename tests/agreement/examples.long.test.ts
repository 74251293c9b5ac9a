/**
 * If `why` finds a fault in a cluster with the example of a rule or a lint, and that fault is gone with the example's fix, then `check`
 * names the same cause, object and field, and does not name it for the fixed twin.
 */
import { globSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, test } from 'vitest'
import { applyFixes, parseExample } from '../../engine/check/rules/examples/parse.ts'
import { cluster } from '../../engine/index.ts'
import { readExample } from '../../scripts/build/rule-examples.js'
import { causesIn, causesOfWhy, findingsOfCheck } from './commands.ts'

/** Why the commands differ. */
const DIFFERENCES = {
  'too-large': 'The checker does not simulate so many Pods.',
  'webhook-deadlock':
    'The checker calls no webhook of the application while it installs it, and reports the deadlock with a lint.',
}

const pathsOf = (pattern) => globSync(join(import.meta.dirname, '../../engine/check', pattern)).sort()

/** The others need a chart, a base, a Config or a flag, for which kubectl has no equivalent. */
const OF_RULES = pathsOf('findings/**/*.example.yaml').flatMap((path) => {
  const { failing, fixed } = parseExample(readExample(path))
  const isPlain = failing?.args.length === 1 && Object.keys(failing.files).join() === 'example.yaml'
  return isPlain ? [[basename(path, '.example.yaml'), failing.files['example.yaml'], fixed.files['example.yaml']]] : []
})

const OF_LINTS = pathsOf('rules/lints/examples/*.yaml')
  .flatMap((path) => readFileSync(path, 'utf8').split(/^### /m).slice(1))
  .map((section) => /^(.*?)\n(.*)/s.exec(section))
  .map(([, name, text]) => [name, text, applyFixes(text)])

const EXAMPLES = [...OF_RULES, ...OF_LINTS]

const EMPTY = cluster({ nodes: 2, addOns: ['kube-network-policies', 'local-path-storage'], unknownImages: 'stand-in' })

/** What the API server rejects never runs. */
function causesAfterApplying(text) {
  const applied = EMPTY.fork()
  if (applied.run(`kubectl apply -f - <<'END'\n${text}\nEND`).code !== 0) return []
  applied.advance('70s')
  return causesOfWhy(applied.world())
}

const compared = []

test.each(EXAMPLES)('%s', async (name, failing, fixed) => {
  const faults = causesAfterApplying(failing)
  const remaining = faults.length > 0 ? causesAfterApplying(fixed) : []
  const cause = faults.find((one) => !remaining.includes(one))
  if (!cause) return expect(DIFFERENCES).not.toHaveProperty(name)
  compared.push(name)
  const findingsFor = (text) => findingsOfCheck({ 'app.yaml': text }, 'app.yaml')
  const ofCheck = causesIn(await findingsFor(failing))
  expect(ofCheck.includes(cause), `why names ${cause}, and check ${ofCheck}`).toBe(!(name in DIFFERENCES))
  expect(causesIn(await findingsFor(fixed)).filter((one) => !remaining.includes(one))).toEqual([])
})

/** An example in which `why` finds no fault passes without a comparison, so all would pass if it found none at all. */
test('why finds the fault of many examples', () => expect(compared.length).toBeGreaterThanOrEqual(19))

test('each listed difference has an example', () =>
  expect(EXAMPLES.map(([name]) => name)).toEqual(expect.arrayContaining(Object.keys(DIFFERENCES))))
