/**
 * The index of applications spares `--base` the renders of unchanged applications, and changes no report.
 * SHORTCUTS_RUNS and SHORTCUTS_SEED make the test of random edits search longer.
 */
import { hash } from 'node:crypto'
import { inspect } from 'node:util'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { memoryCache } from '../helpers/memory-cache.ts'
import { REPOSITORIES, SECRET_VALUE, validFilesOf } from './dependent-applications.ts'
import { checkWithCache, comparable, type Files, referenceReport } from './outlined-change.ts'
import { type Edit, editedFiles, editsOf, RUNS, SEED } from './repositories.ts'

type Tool = keyof typeof REPOSITORIES

function edited(tool: Tool, files: Files, edits: readonly Edit[]): Files {
  const result = { ...files }
  for (const edit of edits) Object.assign(result, editedFiles(REPOSITORIES[tool], edit, result[edit[0]]))
  return result
}

/** Checks a change with the entries of a cache, without a cache, and with a full load that has no optimization. */
async function expectSameReports(before: Files, after: Files, entries: Map<string, unknown>, ...flags: string[]) {
  const indexed = await checkWithCache(before, after, memoryCache(entries), ...flags)
  const uncached = await checkWithCache(before, after, undefined, ...flags)
  expect(indexed.json, 'with and without the index').toEqual(uncached.json)
  const reference = await referenceReport(before, after, ...flags)
  const skipped = reference.skipped.map(({ file }) => file)
  expect(comparable(indexed.json, skipped), 'against a full load').toEqual(comparable(reference, skipped))
  return indexed
}

/** The entries that an earlier change has left, which has reached both environments. */
async function filledIndex(tool: Tool, files: Files): Promise<Map<string, unknown>> {
  const entries = new Map<string, unknown>()
  const other = { ...files, 'apps/api/all.yaml': files['apps/api/all.yaml']!.replace('api:1.0', 'api:0.9') }
  await checkWithCache(other, files, memoryCache(entries), '--static')
  expect(entries.size, tool).toBeGreaterThan(0)
  return entries
}

/** The charts in `apps/`. An app-of-apps chart is always rendered. */
function renderedCharts(computed: readonly string[]): readonly string[] {
  const names = computed.flatMap((query) => /^render default\/(settings|web|widget)/.exec(query)?.[1] ?? [])
  return [...new Set(names)].sort()
}

const changedIn = ({ applications }): readonly string[] =>
  applications
    .filter(({ outcome }) => outcome !== 'unchanged')
    .map(({ path, environment }) => `${path.split('/').at(-1)} in ${environment?.split('/').at(-1)}`)

describe.each(['argocd', 'flux'] as const)('with %s', (tool) => {
  const FILES = validFilesOf(REPOSITORIES[tool])

  async function check(edits: readonly Edit[], ...flags: string[]) {
    return expectSameReports(FILES, edited(tool, FILES, edits), await filledIndex(tool, FILES), ...flags)
  }

  test('an edit renders only its own chart, and checks only its own environment', async () => {
    const { json, computed } = await check([['apps/widget/values-production.yaml', 1]], '--static')
    expect(changedIn(json)).toEqual(['widget in production'])
    expect(renderedCharts(computed)).toEqual(['widget'])
    expect(json.notRendered).toBeGreaterThan(0)
  })

  test('without the index, the other charts of that environment are rendered too', async () => {
    const after = edited(tool, FILES, [['apps/widget/values-production.yaml', 1]])
    const { computed } = await checkWithCache(FILES, after, undefined, '--static')
    expect(renderedCharts(computed)).toEqual(['settings', 'web', 'widget'])
  })

  test.each<[string, Edit, string, string]>([
    ['a key of a ConfigMap', ['apps/settings/templates/all.yaml', 2], 'web in base', 'missing-key'],
    ['the schema of a CRD', ['apps/operator/all.yaml', 1], 'widget in base', 'invalid-manifest'],
    ['the port of a Service', ['apps/api/all.yaml', 1], 'web in base', 'missing-ingress-backend'],
  ])('a change to %s reaches an indexed application', async (_, edit, dependant, rule) => {
    const { json } = await check([edit])
    expect(changedIn(json)).toContain(dependant)
    expect(json.findings.map((finding) => finding.rule)).toContain(rule)
  })

  test('a conflict with an indexed application has the line of an object', async () => {
    const { json } = await check([['apps/policies/all.yaml', 3]], '--static')
    const { file, line } = json.findings.find(({ rule }) => rule === 'shared-object')
    // The finding is at the copy that is deployed later, which for Flux is the edited one.
    const later = tool === 'argocd' ? 'settings/templates' : 'policies'
    expect(`${file}:${line}`).toBe(`new/apps/${later}/all.yaml:3`)
  })

  test('a chart that reads the values of another environment changes with them', async () => {
    const before = edited(tool, FILES, [['apps/settings/templates/all.yaml', 3]])
    const after = { ...before, 'apps/settings/values-base.yaml': '# Longer.\nmode: fast\n' }
    const { json } = await expectSameReports(before, after, await filledIndex(tool, before), '--static')
    expect(changedIn(json)).toContain('settings in production')
  })

  test('a value that becomes secret is masked, although an indexed application has it', async () => {
    const before = edited(tool, FILES, [['apps/settings/values-production.yaml', 2]])
    const after = edited(tool, before, [
      ['apps/vault/all.yaml', 1],
      ['apps/web/values-production.yaml', 2],
    ])
    const { json } = await expectSameReports(before, after, await filledIndex(tool, before))
    expect(changedIn(json)).toContain('web in production')
    expect(JSON.stringify(json)).not.toContain(SECRET_VALUE)
  })

  test('no entry holds the value of a Secret, or a copy of it in another application', async () => {
    const files = edited(tool, FILES, [
      ['apps/vault/all.yaml', 1],
      ['apps/settings/values-production.yaml', 2],
    ])
    const text = inspect(await filledIndex(tool, files), { depth: null, maxArrayLength: null, maxStringLength: null })
    expect(text).toContain('shop.example.com')
    expect(text).not.toContain(SECRET_VALUE)
  })
})

describe('a file in the folder of a chart that no template reads', () => {
  const FILES = validFilesOf(REPOSITORIES.flux)

  /** Text that gzip cannot shrink below the limit of a Secret. */
  const LARGE_YAML = `data: ${hash('shake256', 'dump', { outputEncoding: 'base64', outputLength: 1_200_000 })}\n`

  test('counts as a change if a template prints its whole context', async () => {
    const checksum =
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: sum}\ndata: {sum: "{{ toJson . | sha256sum }}"}\n'
    const before = { ...FILES, 'apps/widget/templates/sum.yaml': checksum }
    const after = { ...before, 'apps/widget/other.yaml': 'color: red\n' }
    const { json } = await expectSameReports(before, after, await filledIndex('flux', before), '--static')
    expect(changedIn(json)).toContain('widget in production')
  })

  test('can make the release too large', async () => {
    const after = { ...FILES, 'apps/widget/dump.yaml': LARGE_YAML }
    const { json } = await expectSameReports(FILES, after, await filledIndex('flux', FILES), '--static')
    expect(json.findings.map(({ rule }) => rule)).toContain('release-too-large')
  })

  test('is cited at the current line of its HelmRelease, also from the index', async () => {
    const files = { ...FILES, 'apps/widget/dump.yaml': LARGE_YAML }
    const entries = await filledIndex('flux', files)
    const moved = { ...files, 'clusters/base/widget.yaml': `# One more line.\n${files['clusters/base/widget.yaml']}` }
    const after = edited('flux', moved, [['apps/settings/values-base.yaml', 1]])
    const { json } = await expectSameReports(moved, after, entries, '--static', '--verbose')
    const tooLarge = json.accepted.filter(({ rule }) => rule === 'release-too-large')
    expect(tooLarge).toMatchObject([{ file: 'new/clusters/base/widget.yaml', line: 9 }])
  })

  test('counts as a change if a HelmRelease takes values from it, and the chart does not render', async () => {
    const before = edited('flux', FILES, [['apps/web/templates/all.yaml', 3]])
    const after = edited('flux', before, [['apps/web/values-production.yaml', 1]])
    const { json } = await expectSameReports(before, after, await filledIndex('flux', before), '--static')
    expect(changedIn(json)).toContain('web in production')
  })
})

interface Step {
  readonly edits: readonly Edit[]
  /** Whether the next step starts from this one. If not, the index has entries of a branch that was never merged. */
  readonly isMerged: boolean
  /** Every so many entries are lost before the check. A damaged file fails to decrypt, and so counts as missing. */
  readonly lossInterval: number | undefined
}

const historiesOf = (tool: Tool) =>
  fc.record({
    tool: fc.constant(tool),
    flags: fc.constantFrom(['--static'], ['--static', '--lint=all'], []),
    steps: fc.array(
      fc.record<Step>({
        edits: fc.array(editsOf(REPOSITORIES[tool]), { minLength: 1, maxLength: 2 }),
        isMerged: fc.boolean(),
        lossInterval: fc.constantFrom(undefined, undefined, 2, 5),
      }),
      { minLength: 2, maxLength: 4 },
    ),
  })

function loseEntries(entries: Map<string, unknown>, interval: number): void {
  for (const [position, key] of [...entries.keys()].entries()) if (position % interval === 0) entries.delete(key)
}

test('random edits give the same report with a stale or damaged index', {
  timeout: 60_000 + RUNS * 60_000,
}, async () => {
  const property = fc.asyncProperty(fc.oneof(historiesOf('argocd'), historiesOf('flux')), async (history) => {
    const { tool, flags, steps } = history
    let before = validFilesOf(REPOSITORIES[tool])
    const entries = await filledIndex(tool, before)
    for (const { edits, isMerged, lossInterval } of steps) {
      const after = edited(tool, before, edits)
      if (lossInterval) loseEntries(entries, lossInterval)
      await expectSameReports(before, after, entries, ...flags)
      if (isMerged) before = after
    }
  })
  await fc.assert(property, { seed: SEED, numRuns: RUNS * 2 })
})
