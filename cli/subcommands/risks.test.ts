/** The command's quick case. `tests/risks/command.long.test.ts` tries its flags. */
import { expect, test } from 'vitest'
import { folderWith } from '../../tests/ci/runner.ts'
import { deployment, service } from '../../tests/helpers/check-fixtures.ts'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { risks } from './risks.ts'

test('a single replica is a risk, with its place and a tried fix', async () => {
  const web = deployment({ replicas: 1, container: 'ports: [{containerPort: 80}]' })
  const { code, text } = await runCommand(risks, folderWith({ 'app.yaml': `${web}---\n${service()}` }), '--jobs=1')
  expect(code).toBe(0)
  expect(text).toMatch(/app\.yaml:\d+/)
  expect(text).toMatch(/Fix \(tried\):.*replicas/)
})
