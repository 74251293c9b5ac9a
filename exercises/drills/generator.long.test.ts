/** Codes, the choice of causes, and what each cause must declare. No cluster is built. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { globWithSlashes } from '../../tests/helpers/glob.ts'
import { pageIdOf } from '../page-id.ts'
import { webApplicationOf } from './applications/web/application.ts'
import { CAUSES } from './causes/index.ts'
import { formatCode, keyOf, parseCode } from './code.ts'
import { applicationDigest, causeDigest } from './digests.ts'
import { APPLICATIONS, buildDrill, chooseDrill, LEVELS, TOPICS } from './index.ts'

const ROOT = import.meta.dirname
const found = (pattern, cwd) => globWithSlashes(pattern, { cwd })
const recorded = (path) => JSON.parse(readFileSync(join(ROOT, path), 'utf8'))
const topics = TOPICS.filter((topic) => CAUSES.some((cause) => cause.topic === topic))

test('every file of causes/ is listed under its own id, and no two keys collide', () => {
  const files = found('*/*.ts', join(ROOT, 'causes')).filter((path) => !/\/index\.ts$|\.test\.ts$/.test(path))
  expect(CAUSES.map(({ id }) => `${id}.ts`).sort()).toEqual(files.sort())
  expect(new Set(CAUSES.map((cause) => keyOf(cause, 0, 0, 1))).size).toBe(CAUSES.length)
})

test.each(APPLICATIONS)('existing codes generate the same application %s', (name) => {
  expect(
    applicationDigest(name),
    'Stored sessions would break. Undo the change, or make it for a new version of codes.',
  ).toBe(recorded('digests.json')[name])
})

test.each(TOPICS)('existing codes generate the same causes of %s', (topic) => {
  const causes = CAUSES.filter((cause) => cause.topic === topic)
  expect(
    Object.fromEntries(causes.map((cause) => [cause.id, causeDigest(cause)])),
    'For a new cause, run `node scripts/drills.ts --record`. Do not change or remove a released one: set isRetired, and add a copy under a new id.',
  ).toEqual(recorded(`causes/${topic}/digests.json`))
})

const LESSONS = found('lessons/[0-9]*/*', join(ROOT, '../..')).map(pageIdOf)

test.each(CAUSES)('$id has a lesson, a source, a diagnosis, a fix and both languages', (cause) => {
  const { causes, text } = buildDrill(formatCode({ seed: 1, causes: [cause] }))
  expect(cause.id.split('/')[0]).toBe(cause.topic)
  expect(LESSONS).toContain(cause.lesson)
  expect(cause.source.url).toMatch(/^https:\/\//)
  expect(causes[0].diagnosis.length * causes[0].fix.length).toBeGreaterThan(0)
  const sentences = (locale) => Object.values(text[locale].causes[0]).flat()
  expect(sentences('en').filter((sentence) => /^$|\p{sc=Han}/u.test(sentence))).toEqual([])
  expect(sentences('zh-cn').filter((sentence) => !/\p{sc=Han}/u.test(sentence))).toEqual([])
})

test('a chosen drill has the level and the topic that were asked for', () => {
  const requests = fc.record({
    seed: fc.integer(),
    level: fc.constantFrom(...LEVELS),
    topic: fc.constantFrom(...topics),
  })
  fc.assert(
    fc.property(requests, (request) => {
      const drill = buildDrill(chooseDrill(request))
      expect(drill.causes).toHaveLength(request.level)
      expect(drill.topics).toContain(request.topic)
      expect(drill.text.en.oddities).toHaveLength(request.level === 1 ? 0 : request.level)
    }),
    { numRuns: 30 },
  )
})

test('a topic with a higher weight is chosen more often', () => {
  const drills = Array.from({ length: 40 }, (_, seed) => chooseDrill({ seed, level: 1, topicWeights: { rbac: 50 } }))
  expect(drills.filter((code) => buildDrill(code).topics.includes('rbac')).length).toBeGreaterThan(25)
})

test.each([2, 3])('a code of level %i that is cut short opens no drill', (level) => {
  for (let seed = 0; seed < 5; seed++) {
    const code = chooseDrill({ seed, level })
    for (let end = 0; end < code.length; end++)
      expect(buildDrill(code.slice(0, end))).toMatch(/not a drill code|is unknown/)
  }
})

const explanationOf = (id, seed) =>
  buildDrill(formatCode({ seed, causes: CAUSES.filter((cause) => cause.id === id) })).text.en.causes[0].explanation

test('a post-mortem explains a back-off and port translation only where they apply', () => {
  expect(explanationOf('network-policy/dns-blocked', 1)).toContain('CrashLoopBackOff')
  expect(explanationOf('rbac/wrong-service-account', 1)).not.toContain('CrashLoopBackOff')
  for (let seed = 0; seed < 8; seed++)
    expect(explanationOf('network-policy/wrong-port', seed).includes('translated')).toBe(
      webApplicationOf(seed).api.servicePort === 80,
    )
})

test('a code keeps its causes', () => {
  expect(buildDrill('14-vywc-0ttw').causes.map(({ id }) => id)).toEqual(['nodes/kubelet-stopped', 'rbac/missing-verb'])
})

test.each([
  ['', 'not a drill code'],
  ['<img src=x>', 'not a drill code'],
  ['16-xkcv\n', 'not a drill code'],
  [`16${'-xkcv'.repeat(4)}`, 'not a drill code'],
  ['17-xkcv', 'is unknown'],
  ['26-xkcv', 'is unknown'],
  ['106-xkcv', 'is unknown'],
  [formatCode({ seed: 1, causes: [CAUSES[0], CAUSES[0]] }), 'cannot be combined'],
  ['q6-xkcv', 'cannot be combined'],
])('%j is rejected', (code, message) => expect(buildDrill(code)).toContain(message))

const causeIdsOf = (code) => buildDrill(code).causes.map(({ id }) => id)

function series(count, request) {
  const recent = []
  for (let seed = 0; seed < count; seed++) recent.push(chooseDrill({ ...request, seed, recent }))
  return recent
}

test.each(LEVELS)('at level %i, no cause of the last six drills comes back, and every application occurs', (level) => {
  const codes = series(16, { level })
  for (const at of codes.keys()) {
    const ids = codes.slice(at, at + 7).flatMap(causeIdsOf)
    expect(ids).toEqual([...new Set(ids)])
  }
  expect(new Set(codes.map((code) => parseCode(code).application))).toEqual(new Set(APPLICATIONS))
})

test('a topic that has run out of causes repeats the oldest', () => {
  const count = CAUSES.filter(({ topic }) => topic === 'storage').length
  const ids = series(2 * count, { level: 1, topic: 'storage' }).flatMap(causeIdsOf)
  expect(new Set(ids).size).toBe(count)
  expect(ids.slice(count)).toEqual(ids.slice(0, count))
})

test('a damaged code in the history is ignored', () => {
  expect(chooseDrill({ seed: 1, level: 1, recent: ['<b>', '17-xkcv'] })).toBe(
    chooseDrill({ seed: 1, level: 1, recent: [] }),
  )
})

test.each(APPLICATIONS)('%s has drills of every level, and the same texts in both languages', (application) => {
  for (const level of LEVELS) {
    const { code, text } = buildDrill(chooseDrill({ seed: 1, level, application }))
    expect(parseCode(code).application).toBe(application)
    expect(Object.keys(text['zh-cn'].messages)).toEqual(Object.keys(text.en.messages))
    expect(text['zh-cn'].rules).toHaveLength(text.en.rules.length)
  }
})
