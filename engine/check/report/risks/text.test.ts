import { expect, test } from 'vitest'
import { modelOf, riskRunOf, SHOP, withSuffix } from './fixtures.ts'
import { modelLines } from './model-wording.ts'
import { runText } from './run-text.ts'
import { risksText } from './text.ts'
import { experimentTitle, headlineOf, riskSentence } from './wording.ts'

test('the verbose text has the model, the risks that are shown, the table and the limits', async () => {
  await expect(risksText(SHOP, { verbose: true })).toMatchFileSnapshot('testdata/shop.txt')
})

const MEASURED_FIRST = { ...SHOP, risks: [0, 2, 3, 1].map((index) => SHOP.risks[index]), shownRisks: 4 }

test('a run fits a screen, and a question gives way to measured harm', async () => {
  const options = { width: 100, nextStep: 'Next, do this.' }
  const text = runText(riskRunOf(MEASURED_FIRST), [], options)
  expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(30)
  await expect(text).toMatchFileSnapshot('testdata/shop-brief.txt')
  for (const flag of ['showsAll', 'verbose'])
    expect(runText(riskRunOf(MEASURED_FIRST), [], { ...options, [flag]: true })).toMatch(
      /^3\. If \/healthz.*If so, merge/ms,
    )
})

test('without room, each entry of measured harm keeps its sentence, its line and its fix', () => {
  const text = risksText({ ...MEASURED_FIRST, shownRisks: 2 }, { rows: 1 })
  expect(text).toMatch(/^2\. All requests .*\n {3}deploy\/cart\.yaml:7 .*\n {3}Fix .*\n\n/m)
  expect(risksText(MEASURED_FIRST, { rows: 1 })).toMatch(/^2\. All .*\n +deploy\/cart\.yaml:7 .*\n +Fix .*\n\n/m)
})

test('what has no room is counted, and named if it was measured', () => {
  const text = risksText(MEASURED_FIRST, { rows: 1 })
  expect(text).toContain('Add --all for 2 more risks')
  expect(text).toContain('Among the other risks: risk-no-pre-stop (web).')
})

test('only a report without measured harm asks its questions, and states the limits of every search', () => {
  const asking = risksText({ ...SHOP, risks: [SHOP.risks[1]], shownRisks: 1 }, { rows: 99 })
  for (const part of ['If so, merge', 'Your programs did not run', 'growing load']) {
    expect(asking).toContain(part)
    expect(risksText(MEASURED_FIRST, { rows: 99 })).not.toContain(part)
  }
})

test.each([
  [{ type: 'outage', duration: 70_000 }, false],
  [{ type: 'outage', duration: 360_000 }, true],
  [{ type: 'stuck' }, true],
])('the worst harm %j gets a sentence: %s', (harm, isTold) => {
  const risks = [{ ...SHOP.risks[2], instances: [{ ...SHOP.risks[2].instances[0], harm }] }]
  expect(risksText({ ...SHOP, risks }, { rows: 99 }).includes('At worst')).toBe(isTold)
})

test('a condition gets no room while measured harm is only named', () => {
  const risks = [0, 1, 3].map((index) => SHOP.risks[index])
  expect(risksText({ ...SHOP, risks, shownRisks: 2 }, { rows: 99 })).not.toContain('If /healthz')
})

test('a fix that is part of an earlier one is told once', () => {
  const [, , single, hook] = SHOP.risks
  const risks = [single, { ...hook, instances: [single.instances[0]] }]
  expect(risksText({ ...SHOP, risks }, { rows: 99 }).match(/Fix \(tried\)/g)).toHaveLength(1)
})

test('a possible loss of data does not bring in the conditions that rank above it', () => {
  const [loss, probe, single] = SHOP.risks
  const text = risksText({ ...SHOP, risks: [single, probe, { ...loss, condition: probe.condition }] }, { rows: 1 })
  expect(text.match(/^\d\./gm)).toEqual(['1.', '3.'])
})

test('a possible loss of data gets room before a momentary outage', () => {
  const [loss, { condition }, ...safeguards] = SHOP.risks
  const text = risksText(
    { ...MEASURED_FIRST, risks: [...safeguards, { ...loss, condition }], shownRisks: 3 },
    { rows: 16 },
  )
  expect(text).toMatch(/^2\. If .* the data of db is lost/m)
  expect(text).not.toContain('for a moment')
})

test('without a result, the text does not say that there is no risk', () => {
  const finding = { severity: 'error', rule: 'r', place: { file: 'a.yaml', line: 2, column: 1 }, message: 'no image' }
  const text = risksText({ ...SHOP, risks: [], table: [], experiments: [], findings: Array(9).fill(finding) })
  expect(text).toContain('Inconclusive')
  expect(text.match(/^Could not start: a\.yaml:2: no image\.$/gm)).toHaveLength(2)
  expect(text).toContain('7 more such findings')
  expect(text).not.toMatch(/no risk|Survived/)
})

test('a name at the start of a sentence keeps its spelling', () => {
  expect(riskSentence({ ...SHOP.risks[0]!, effect: 'data-api loses its quorum' })).toMatch(/^data-api loses/)
})

test.each([
  [['a>b', 'b>c'], 'Requests: shop.example → a → b → c'],
  [['a>b', 'b>a', 'a>a'], 'Requests: shop.example → a → b → a'],
  [['a', 'c>d', 'c>user:secret@db.example'], 'Requests: shop.example → a; c → d, db.example'],
])('the calls %j are one line', (calls, line) => {
  expect(modelLines(modelOf(...calls))).toEqual([line])
})

test('workloads without an entry point or a call get no requests', () => {
  const lines = modelLines({ ...modelOf('a'), entryPoints: [] })
  expect(lines).toEqual(['No entry point and no call was found, so no requests were simulated.'])
  expect(modelLines(modelOf())).toEqual([])
})

test('the calls of a large application are cut short', () => {
  const calls = Array.from({ length: 200 }, (_none, index) => `service-${index >> 1}>service-${index + 1}`)
  expect(modelLines(modelOf(...calls))[0]).toMatch(/^.{100,400}; …$/)
  const chain = Array.from({ length: 200 }, (_none, index) => `service-${index}>service-${index + 1}`)
  expect(modelLines(modelOf(...chain))[0]).toMatch(/^.{100,400}; …$/)
})

test('sentences wrap, but YAML does not', () => {
  const long = risksText(SHOP, { width: 50 }).match(/^.{51,}$/gm)!
  expect(long.filter((line) => !/\{match/.test(line))).toEqual([])
})

test.each([{ verbose: true }, { verbose: true, width: 30 }, {}, { width: 30 }, { rows: 30 }, { rows: 30, width: 30 }])(
  'text from the input cannot act on a terminal or a CI runner: %j',
  (options) => {
    const text = risksText(withSuffix(SHOP, '\x1b[2J\r\n::error::x ##[group]\u202e'), options)
    expect(text.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\u202e]|##\[/u)
    expect(text).not.toMatch(/^\s*::/m)
  },
)

test('a question of the model is asked if the risks leave room for it', () => {
  const model = { ...SHOP.model, questions: [{ text: 'Are they sampled?', answer: 'traffic: []' }] }
  expect(risksText({ ...SHOP, model })).toMatch(/Are they sampled\?\n.*\n {2}traffic: \[\]/)
  const text = risksText({ ...SHOP, model, risks: Array(3).fill(SHOP.risks[1]) })
  expect(text).not.toContain('sampled')
  expect(text).toContain('a question about the model')
})

test('missing safeguards share an entry, which keeps what was measured of each', () => {
  const text = risksText({ ...SHOP, shownRisks: 4 }, { verbose: true })
  expect(text).toContain('Found 3 risks, 1 of which depends on a condition.')
  expect(text).toContain('3. Common safeguards are missing: cart and redis have a single replica; web has no')
  expect(text.match(/^ {3}- .* fail for /gm)).toHaveLength(2)
  expect(text).not.toContain('4. ')
})

test('experiments with the same trigger are told apart by their targets', () => {
  const experiments = SHOP.experiments.slice(2, 4).map((one) => ({ ...one, trigger: 'a node fails' }))
  const titles = experiments.map((one) => experimentTitle({ ...SHOP, experiments }, one))
  expect(titles).toEqual(['When a node fails (cart)', 'When a node fails (redis)'])
})

test.each([
  [{ risks: [] }, 'Found no risk in what was tested.'],
  [{ risks: [], accepted: [{ acceptedBy: 'base' }] }, 'Found no new risk in what was tested.'],
  [{ risks: [], accepted: [{ acceptedBy: 'ignore' }] }, 'Found no risk besides what you have accepted.'],
  [{}, 'Found only 4 possible risks without evidence in the manifests.'],
  [{ accepted: [{}] }, 'Found only 4 possible risks without evidence in the manifests, besides what is accepted.'],
])('without an entry, the headline of %j is: %s', (more, headline) => {
  expect(headlineOf({ ...SHOP, shownRisks: 0, ...more })).toBe(headline)
})

test('a suggestion is not called untried after a trial that failed', () => {
  const instances = [{ ...SHOP.risks[0].instances[0], hasFailedTrial: true }]
  expect(risksText({ ...SHOP, risks: [{ ...SHOP.risks[0], instances }] })).toContain('(no fix passed its trial): Mount')
})
