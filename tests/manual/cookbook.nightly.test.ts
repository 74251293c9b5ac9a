/** Each recipe of the cookbook holds, its wrong twin is broken for the stated reason, and the page shows both as they are. */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runCheck } from '../../engine/check/checks/run-check.ts'
import { readManifests } from '../../engine/check/load/files/read-manifests.ts'
import { findingText } from '../../engine/check/model/findings/finding.ts'
import '../../engine/parts/index.ts'
import { edited } from './steps.ts'

const FOLDER = 'docs/examples/cookbook'

/** What the report of each wrong twin contains. */
const REASONS: Readonly<Record<string, RegExp>> = {
  admission: /initContainers:/,
  cronjobs: /status.succeeded is 0/,
  'failed-migration': /size\(\) is 1/,
  isolation: /The rule `ingress\[0\]`.*Pod blog-\S+ can connect to port 5432/s,
  'many-services': /cart.*search/s,
  migration: /Pod web-\S+ is Ready/,
  'one-writer': /size\(\) is 2/,
  permissions: /RoleBinding default\/ci/,
  rollouts: /preStop/,
  zones: /For zone a/,
}

const recipeText = (name: string): string => readFileSync(`${FOLDER}/${name}.yaml`, 'utf8').replace(/^#.*\n/, '')

function checkRecipe(name: string) {
  const text = recipeText(name)
  const [manifest, ...manifests] = readManifests(text, 'check.yaml').manifests
  const inputsOf = () => ({ manifests, files: {}, findings: [] })
  // Further runs without faults differ only in their seed.
  const runs = text.includes('faults:') ? 16 : 1
  const { expectations, findings } = runCheck({ manifest: manifest!, inputsOf, seed: 1, runs })
  return {
    verdicts: [...new Set(expectations.map(({ verdict }) => verdict))],
    report: findings.map(findingText).join('\n'),
  }
}

test('every recipe has a wrong twin', () => {
  const files = Object.keys(REASONS).flatMap((name) => [`${name}.yaml`, `${name}-wrong.yaml`])
  expect(readdirSync(FOLDER).toSorted()).toEqual(files.toSorted())
})

test.each(Object.entries(REASONS))('%s holds, and its wrong twin does not', (name, reason) => {
  expect(checkRecipe(name)).toEqual({ verdicts: ['held'], report: '' })
  const { verdicts, report } = checkRecipe(`${name}-wrong`)
  expect(verdicts).toContain('broken')
  expect(report).toMatch(reason)
})

test.each(Object.keys(REASONS))('the page shows the spec of %s, and how its twin differs', (name) => {
  const section = readFileSync('docs/cookbook.md', 'utf8').split(`(examples/cookbook/${name}.yaml)`)[1]!
  const [, spec, diff] = /```yaml\n(.*?)```.*?```diff\n(.*?)```/s.exec(section)!
  expect(recipeText(name)).toContain(`${spec}---`)
  expect(edited(recipeText(name), diff!)).toBe(recipeText(`${name}-wrong`))
})
