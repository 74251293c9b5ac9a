import { expect, test } from 'vitest'
import { alwaysYaml, runTrafficCheck } from '../traffic/fixtures.ts'
import '../../../parts/index.ts'

test.each([
  ['PodDeletion, target: app=webb', 'Did you mean "app=web"?'],
  ['PodDeletion, target: colour=purple', 'Correct the label selector. It matches no Pod'],
  ['NodeCrash, target: pool=sppot', 'Did you mean "pool=spot"?'],
])('the fix for a selector without a match: %s', (fault, fix) => {
  const fields = {
    nodes: '[{count: 1, labels: {pool: spot}}]',
    steps: `[{fault: ${fault}}]`,
    expect: alwaysYaml('true'),
  }
  expect(runTrafficCheck(fields).text).toContain(fix)
})
