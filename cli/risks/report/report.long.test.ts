import { describe, expect, test } from 'vitest'
import { layoutOf } from '#shared/drawing/layout.ts'
import type { RiskReport } from '../../../engine/check/model/risks/risk-report.ts'
import { callGraphOf } from '../../../engine/check/report/risks/call-graph.ts'
import { modelOf, riskRunOf, SHOP, withSuffix } from '../../../engine/check/report/risks/fixtures.ts'
import { runStatements } from '../../../engine/check/report/risks/run-wording.ts'
import { riskReportFiles } from './files.ts'
import { graphDrawingOf } from './html/graph.ts'
import { toneOf } from './html/page.ts'
import { recordedExperiments } from './html/recorded-experiment.ts'

const written = async (path: string, report: RiskReport = SHOP, failingRisks = report.risks.slice(0, 2)) =>
  riskReportFiles(path)[0]!.format(riskRunOf(report), { exit: 1, failingRisks }, [])

test('an unknown extension is an error', () => {
  expect(() => riskReportFiles('a.html,b.xml')).toThrow('"b.xml" has no known format')
})

test.each(['json', 'md'])('the form of a .%s file', async (extension) => {
  await expect(await written(`a.${extension}`)).toMatchFileSnapshot(`testdata/shop.${extension}.txt`)
})

test.each(['a.json', 'a.md', 'a.sarif', 'a.html'])('%s of manifests that cannot start says why', async (path) => {
  const findings = [
    { severity: 'error', rule: 'r', place: { file: 'a.yaml', line: 2, column: 1 }, message: 'no image' },
  ]
  const empty = { ...SHOP, model: modelOf(), risks: [], shownRisks: 0, experiments: [], survives: [], findings }
  const text = await written(path, empty)
  expect(text).toContain('no image')
  expect(text).not.toMatch(/undefined|NaN|Infinity|<script|no risk/)
})

test.each(['a.json', 'a.md', 'a.html'])(
  '%s has the other applications and the questions of the model',
  async (path) => {
    const model = { ...SHOP.model, questions: [{ text: 'Are they sampled?', answer: 'traffic: []' }] }
    const run = riskRunOf({ ...SHOP, model, applications: { examined: ['shop'], others: ['billing'] } })
    const verdict = { exit: 0, failingRisks: [] } as const
    const text = await riskReportFiles(path)[0]!.format(run, verdict, runStatements(run, verdict))
    for (const part of ['billing', 'Are they sampled?', 'traffic: []']) expect(text).toContain(part)
  },
)

test.each(['a.md', 'a.html'])('%s has each risk of a shared entry', async (path) => {
  const text = await written(path, { ...SHOP, shownRisks: 4 })
  expect(text).toMatch(/Common safeguards are missing.*cart has one replica.*At worst.*web has no preStop hook/s)
})

describe('SARIF', () => {
  const runOf = async (...input) => JSON.parse(await written('a.sarif', ...input)).runs[0]

  test('each object is a result with a described rule, and a conditional risk is never an error', async () => {
    const { tool, results } = await runOf()
    expect(results.map(({ level }) => level)).toEqual(['error', 'note', 'warning', 'warning', 'warning'])
    const description = { text: expect.stringMatching(/\w+ \w+/) }
    for (const { ruleId, ruleIndex } of results)
      expect(tool.driver.rules[ruleIndex]).toMatchObject({
        id: ruleId,
        shortDescription: description,
        help: description,
      })
    expect(results[3].locations[0].physicalLocation.artifactLocation.uri).toBe('deploy/redis.yaml')
    expect(results[3].message.text).toMatch(/is drained: redis has one replica/)
    expect(results[3].message.text).not.toContain('Fix')
  })

  test('a fingerprint depends on neither the line nor the harm', async () => {
    const moved = JSON.parse(JSON.stringify(SHOP).replaceAll('"line":7', '"line":9').replaceAll('20s', '25s'))
    const fingerprints = async (report) =>
      (await runOf(report)).results.map((one) => one.partialFingerprints['kubefold/v1'])
    expect(await fingerprints(moved)).toEqual(await fingerprints(SHOP))
    expect(new Set(await fingerprints(SHOP)).size).toBe(5)
  })
})

describe('text from the input stays text', () => {
  const report = withSuffix(SHOP, '\x1b[2J\u009b\n```\n</script><img src=x>[a](b){0} @user "')

  test.each(['a.json', 'a.md', 'a.sarif', 'a.html'])('%s has no control character', async (path) => {
    expect((await written(path, report)).replaceAll('\n', '')).not.toMatch(/\p{Cc}/u)
  })

  test('in HTML', async () => {
    const page = await written('a.html', report)
    expect(page).not.toContain('<img')
    expect(page.match(/<\/script>/g)).toHaveLength(2)
    expect(page).toContain(`content="default-src 'none'; style-src 'sha256-`)
  })

  test('in Markdown', async () => {
    const outsideCode = (await written('a.md', report)).replace(/^ *(`{4,})yaml\n.*?^ *\1$/gms, '')
    expect(outsideCode).not.toMatch(/<img|```|\]\(|@user/)
  })

  test('in SARIF', async () => {
    expect(JSON.parse(await written('a.sarif', report)).runs[0].results[0].message.text).toContain('\\[a\\](b){{0}}')
  })
})

describe('the graph', () => {
  test('without the script, it shows the worst moment of the first risk in words', async () => {
    const page = await written('a.html')
    expect(page).toMatch(/data-emphasis="strong"((?!<g ).)*>db<.{0,50}>down</)
    expect(page).toMatch(/drawing-name">cart<.{0,50}>up</)
    expect(page).toContain('Down: shop.example (requests), db. Degraded: web.')
  })

  test('an entry point is only degraded while one of its sources is up', async () => {
    const [entryPoint] = SHOP.model.entryPoints
    const model = { ...SHOP.model, entryPoints: [entryPoint, { ...entryPoint, source: 'other' }] }
    expect(await written('a.html', { ...SHOP, model })).toMatch(/drawing-name">shop.example<.{0,50}>degraded</)
  })

  test('40 workloads with cycles have boxes that do not overlap, and a link for each call', () => {
    const calls = Array.from({ length: 90 }, (_none, index) => `s${index % 40}>s${(index * 7 + (index >> 3) + 1) % 40}`)
    const model = modelOf(...calls)
    const graph = callGraphOf(model)
    const { places, routes } = layoutOf(graphDrawingOf(model, graph), 900)
    const boxes = [...places.values()]
    expect([boxes.length, routes.length]).toEqual([41, graph.edges.length])
    for (const box of boxes)
      expect(boxes.filter(({ band, x }) => band === box.band && box.x <= x && x < box.x + box.width)).toEqual([box])
  })
})

test('a page is not green while a workload is untested', () => {
  const clean = { ...SHOP, risks: [], experiments: [SHOP.experiments[4]], untriedExperiments: 0 }
  expect([toneOf(clean), toneOf({ ...clean, untested: [{}] })]).toEqual(['good', 'warning'])
})

test('a shared entry has the tone of its worst harm', async () => {
  const [, , outage, other] = SHOP.risks
  const minor = { ...other, instances: [{ ...other.instances[0], harm: { type: 'minor' } }] }
  const toneWith = async (...risks) => /panel risk (tone-\w+)/.exec(await written('a.html', { ...SHOP, risks }))[1]
  expect(await toneWith(minor, outage)).toBe(await toneWith(outage))
  expect(await toneWith(minor)).not.toBe(await toneWith(outage))
})

test('the experiment with the worst harm of a risk is played with its cause', () => {
  const { run } = recordedExperiments(SHOP, callGraphOf(SHOP.model))[3]
  expect(JSON.stringify(run.cause)).toContain('when a node crashes: cart has one replica')
})

test('the Markdown of a large application fits in a comment, and keeps its risks and limits', async () => {
  const experiments = Array(100).fill({ ...SHOP.experiments[0], effect: 'it is down '.repeat(70) })
  const text = await written('a.md', { ...SHOP, experiments })
  expect(Buffer.byteLength(text)).toBeLessThan(65_536)
  expect(text).toMatch(/The data of db is lost.*Limits of this result.*A long part is left out/s)
})

test.each([false, true])('with isBaseIncomplete: %s, the report says whether a risk may be old', (isBaseIncomplete) => {
  const run = {
    ...riskRunOf({ ...SHOP, isBaseIncomplete, applications: { examined: ['shop'], others: [] } }),
    base: { name: 'main' },
  }
  const [{ text }] = runStatements(run, { exit: 0, failingRisks: [] })
  expect(text).toContain(isBaseIncomplete ? 'may be old' : 'Only the risks that are new')
})
