/** Files as Windows tools write them, and output that differs between platforms. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { manifestFiles } from '../engine/check/checks/each-files.ts'
import { diskFiles } from './disk/files.ts'
import { readTextFile } from './disk/text-file.ts'
import { useKubeconfigCommand } from './serve/kubeconfig.ts'
import { readTokenFile } from './serve/token-file.ts'
import { readScript } from './shell/script.ts'

const folder = mkdtempSync(join(tmpdir(), 'kubefold-portability-'))
afterAll(() => rmSync(folder, { recursive: true }))

describe.each(['utf8', 'utf16le'] as const)('%s with a byte order mark and CRLF', (encoding) => {
  function fileWith(text: string): string {
    const path = join(folder, 'input')
    writeFileSync(path, `\uFEFF${text.replaceAll('\n', '\r\n')}`, encoding)
    return path
  }

  test('a script', () => {
    const script = 'echo a\n+5s\necho b\n'
    expect(readScript(readTextFile(fileWith(script), 'the script'))).toEqual(readScript(script))
  })

  test('a token file', () => {
    expect([...readTokenFile(fileWith('abc,jane,42\n'))]).toMatchObject([['abc', { name: 'jane', uid: '42' }]])
  })

  test('a manifest for --each', () => {
    expect(manifestFiles(diskFiles, [fileWith('kind: Pod\n')])).toMatchObject([{ text: 'kind: Pod\r\n' }])
  })
})

test.each([
  ['linux', '/home/jo/kc', 'export KUBECONFIG=/home/jo/kc'],
  ['darwin', '/Users/Jo Doe/kc', "export KUBECONFIG='/Users/Jo Doe/kc'"],
  ['win32', "C:\\Users\\O'Brien\\kc", "$env:KUBECONFIG = 'C:\\Users\\O''Brien\\kc'"],
] as const)('the command that selects a kubeconfig on %s', (platform, path, command) => {
  expect(useKubeconfigCommand(path, platform)).toBe(command)
})
