import { expect, test } from 'vitest'
import { restsOnLines, shortList } from './phrases.ts'
import { checkRestsOn, scenariosRestOn } from './rests-on.ts'

const assumptions = [
  { topic: 'nodes', subject: '3 nodes' },
  { topic: 'images', subject: 'web:1' },
  { topic: 'images', subject: 'web:1' },
]
const LINE =
  'What passed rests on this: your images work like their stand-ins (web:1); your nodes are like the simulated ones (3 nodes).'

test.each([
  [['broken', 'held'], [LINE]],
  [['broken', 'undecided'], []],
])('a Check rests on its assumptions only if something held: %j', (verdicts, expected) => {
  const expectations = verdicts.map((verdict) => ({ verdict }))
  expect(restsOnLines(checkRestsOn({ expectations, assumptions }))).toEqual(expected)
})

test.each([
  [{ staysAvailable: true, finishes: false }, [LINE]],
  [{ staysAvailable: false, finishes: true }, [LINE]],
  [{ staysAvailable: false, finishes: false }, []],
])('a scenario rests on assumptions only if something passed: %j', (outcome, expected) => {
  expect(restsOnLines(scenariosRestOn([{ workloads: [{}, outcome] }], assumptions))).toEqual(expected)
})

test.each([
  [0, 'web and 2 more'],
  [8, 'web and 2 more'],
  [9, 'web, db and 1 more'],
  [14, 'web, db, api'],
])('a list of at most %i characters is %j', (width, expected) => {
  expect(shortList(['web', 'db', 'api'], width)).toBe(expected)
})
