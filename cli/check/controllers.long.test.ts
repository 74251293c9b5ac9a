import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { check as checkInMemory, defineController } from '../../engine/index.ts'
import { parseFlags } from '../arguments/command.ts'
import { check } from '../subcommands/check.ts'
import { controllersOf, requireNoControllers } from './controllers.ts'

const folder = mkdtempSync(join(tmpdir(), 'kubefold-controllers-'))

afterAll(() => rmSync(folder, { recursive: true }))

const CHECK = `apiVersion: kubefold/v1
kind: Check
metadata: {name: kept}
spec:
  controllers: [reaper]
  duration: 5s
  steps: [{run: kubectl create secret generic token}]
  expect: [{eventually: 'secrets.size() == 1', within: 5s, for: 2s}]
`

const withReaper = (reconcile: Parameters<typeof defineController>[0]['reconcile']) =>
  checkInMemory(CHECK, { controllers: [defineController({ name: 'reaper', for: 'secrets', reconcile })] })

test('a Check runs the controllers that it names, and has no link if the browser lacks them', () => {
  expect(withReaper(() => {}).outcome).toBe('passed')
  const report = withReaper((request, { client }) => {
    const secret = client.get('secrets', request)
    if (secret) client.delete(secret)
  })
  expect(report.outcome).toBe('failed')
  expect(JSON.stringify(report)).not.toContain('#s=')
})

test('a controller that throws or is not loaded is a finding', () => {
  const thrown = withReaper(() => {
    throw new Error('oops')
  })
  expect(JSON.stringify(thrown)).toContain('failed while reconciling default/token: oops')
  expect(JSON.stringify(checkInMemory(CHECK))).toMatch(/controller \\"reaper\\" is not loaded.*--controllers FILE/)
})

test('only the flag runs a module, and never in a merge', async () => {
  const file = join(folder, 'reaper.mjs')
  const marker = join(folder, 'ran')
  writeFileSync(
    file,
    `import { writeFileSync } from 'node:fs'
writeFileSync(${JSON.stringify(marker)}, '')
export default { controllers: [{ name: 'reaper', for: 'secrets', reconcile() {} }] }`,
  )
  expect((await controllersOf(parseFlags(check, [folder]))).names).toEqual(['descheduler'])
  expect(existsSync(marker)).toBe(false)
  const args = parseFlags(check, [folder, '--controllers', file])
  expect((await controllersOf(args)).names).toEqual(['descheduler', 'reaper'])
  expect(existsSync(marker)).toBe(true)
  expect(() => requireNoControllers(args)).toThrow(/cannot be combined with --shard/)
})
