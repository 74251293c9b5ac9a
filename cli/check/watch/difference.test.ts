import { expect, test } from 'vitest'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { differenceFrom, knownAfter } from './difference.ts'

const invalid = (name) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\ndata: {not a key: x}\n`
const reportWith = (...names) => checkFiles({ 'app.yaml': names.map(invalid).join('---\n') }, 'app.yaml', '--static')

test('a finding that only moves is neither new nor fixed', async () => {
  const { added, fixed } = differenceFrom(knownAfter(await reportWith('old', 'kept')), await reportWith('kept', 'new'))
  expect(added).toMatchObject([{ object: 'ConfigMap default/new' }])
  expect(fixed).toMatchObject([{ object: 'ConfigMap default/old' }])
})
