import { expect, test } from 'vitest'
import { aFinding } from '../../model/fixtures.ts'
import { baselineEntryOf, baselineText, readBaseline } from './baseline-file.ts'

const entry = { file: 'app.yaml', rule: 'not-ready', id: '1' }
const baseline = (fields) => JSON.stringify({ kubefoldBaseline: 1, paths: ['.'], findings: [], ...fields })

test.each([
  ['{', 'it is not valid JSON'],
  ['<<<<<<< HEAD', 'it has an unresolved merge conflict'],
  ['```json\n{}\n```', 'it has a Markdown code fence (```)'],
  ['{\n\t"a": [', 'it is not valid JSON'],
  ['null', 'it has no field "kubefoldBaseline"'],
  ['{}', 'it has no field "kubefoldBaseline"'],
  [baseline({ kubefoldBaseline: 5 }), 'it has format 5, and this version of kubefold reads formats 1 to 4'],
  [baseline({ paths: '.' }), '"paths" is not a list of strings'],
  [baseline({ paths: ['.', 1] }), '"paths" is not a list of strings'],
  [baseline({ findings: {} }), '"findings" is not a list'],
  [
    baseline({ findings: [entry] }),
    {
      paths: ['.'],
      findings: [{ file: 'app.yaml', rule: 'not-ready', id: '1' }],
      ignoresPipelineSettings: true,
      keepsFormerNames: true,
      predatesDiagnosis: true,
    },
  ],
  [
    baseline({ findings: [entry, null] }),
    'findings[1] needs the strings "file", "rule" and "id", and its "count" must be a positive integer',
  ],
  [
    baseline({ findings: [{ ...entry, id: 1 }] }),
    'findings[0] needs the strings "file", "rule" and "id", and its "count" must be a positive integer',
  ],
  [
    baseline({ findings: [{ ...entry, count: 0 }] }),
    'findings[0] needs the strings "file", "rule" and "id", and its "count" must be a positive integer',
  ],
  [
    baseline({ findings: [{ ...entry, count: 1.5 }] }),
    'findings[0] needs the strings "file", "rule" and "id", and its "count" must be a positive integer',
  ],
])('a baseline is read, or refused with the reason (case %#)', (text, expected) => {
  expect(readBaseline(text)).toEqual(expected)
})

test.each([
  [{}, undefined],
  [{ object: 'Pod a' }, 'it fails'],
  [{ object: 'Secret a' }, undefined],
  [{ object: 'Pod a', rule: 'not-ready' }, undefined],
  [{ object: 'Pod a', rule: 'image-tag', isLint: true }, 'it fails'],
])('an entry quotes only messages that cannot hold a secret (case %#)', (fields, expected) => {
  expect(baselineEntryOf(aFinding(fields), 'app.yaml').message).toEqual(expected)
})

test.each([
  [
    ['b', 'a', 'c'],
    [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
  ],
  [['a', 'a'], [{ id: 'a', count: 2 }]],
])('entries are sorted, and equal ones are counted (case %#)', (ids, expected) => {
  expect(JSON.parse(baselineText({ paths: [], findings: ids.map((id) => ({ id })) })).findings).toEqual(expected)
})
