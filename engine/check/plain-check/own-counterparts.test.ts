/** What an application defines itself is evidence about the Secrets and claims that it lacks. */

import { expect, test } from 'vitest'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { isUnconfirmed } from '../model/findings/grade.ts'
import { allFindings } from '../report/results/findings.ts'
import { claim, database, deployment, mountingClaim, named, secret, yamlOf } from '../rules/fixtures.ts'

const missingIn = async (objects) =>
  allFindings(await checkFiles({ 'app.yaml': yamlOf(objects) }, '.', '--static')).filter(
    ({ rule }) => rule === 'missing-object',
  )
const variable = ([name, key], index) => ({ name: `V${index}`, valueFrom: { secretKeyRef: { name, key } } })
const reading = (name, ...sources) => deployment({ name, main: { env: sources.map(variable) } })
const PRODUCTION = named('shop-env-prod', secret({ URL: 'a', USER: 'b' }))

test('a Secret of another tier is a warning that names the counterpart', async () => {
  const found = await missingIn([PRODUCTION, reading('web', ['shop-env-prod', 'USER'], ['shop-env-uat', 'URL'])])
  expect(found).toMatchObject([{ severity: 'warning', fix: expect.stringContaining('Did you mean "shop-env-prod"?') }])
})

test.each([
  ['a workload of that tier', reading('web-uat', ['shop-env-uat', 'URL'])],
  ['a workload that reads both', reading('copy', ['shop-env-prod', 'URL'], ['shop-env-uat', 'URL'])],
  ['a word that is no tier', reading('web', ['shop-env-mail', 'URL'])],
])('the Secret is assumed for %s', async (_title, workload) => {
  expect(await missingIn([PRODUCTION, workload])).toEqual([])
})

test.each([
  ['a claim', claim()],
  ['a claim template', database({ name: 'db' })],
])('a missing claim is an unconfirmed warning beside %s', async (_title, storage) => {
  const found = await missingIn([storage, deployment(mountingClaim('vault'))])
  expect(found).toMatchObject([{ severity: 'warning' }])
  expect(isUnconfirmed(found[0])).toBe(true)
})

test('a claim is assumed if the application defines none', async () => {
  expect(await missingIn([deployment(mountingClaim('vault'))])).toEqual([])
})
