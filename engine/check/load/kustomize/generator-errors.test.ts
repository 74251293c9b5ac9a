import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { allFindings } from '../../report/results/findings.ts'

test.each([
  ['literals:\n  - A=b\n  - "HOOK:amber-otter"', 5, 'Write the literal on this line as KEY=VALUE.'],
  ['envs:\n  - HOOK=amber-otter', 4, 'If this is the value of HOOK, move the entry to "literals"'],
  ['envs:\n  - HOOK=amberotterQ==', 4, 'If this is the value of HOOK'],
  ['files:\n  - HOOK=wJalr/K7otter/bPxRfi', 4, 'If this is the value of HOOK'],
  ['files:\n  - HOOK=amber.otter!', 4, 'If this is the value of HOOK'],
  ['files:\n  - HOOK=https://hooks.invalid/T01/otterXy', 4, '--fetch'],
  ['files:\n  - conf=config/Caddyfile', 4, 'Create config/Caddyfile'],
  ['files:\n  - key=tls.key', 4, 'Create tls.key'],
])('a wrong entry of a secretGenerator has its line and a fix: %j', async (entries, line, fix) => {
  const files = { 'kustomization.yaml': `secretGenerator:\n- name: app\n  ${entries}\n` }
  const findings = allFindings(await checkFiles(files, '.', '--static'))
  expect(findings).toMatchObject([{ place: { line }, fix: expect.stringContaining(fix) }])
  expect(JSON.stringify(findings)).not.toContain('otter')
})
