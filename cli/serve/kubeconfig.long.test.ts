import { spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  existsSync,
  linkSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { KubeConfig } from '@kubernetes/client-node'
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { parse } from 'yaml'
import { generateCertificates } from './certificates.ts'
import { kubeconfigText, writeDefaultKubeconfig, writeKubeconfig } from './kubeconfig.ts'

const root = mkdtempSync(join(tmpdir(), 'kubefold-kubeconfig-'))
afterAll(() => rmSync(root, { recursive: true }))

const certificates = await generateCertificates()
const own = (port = 1) => kubeconfigText(`https://127.0.0.1:${port}`, certificates)

const KUBEADM = `# production
apiVersion: v1
kind: Config
clusters: [{name: work, cluster: {server: "https://work.example", insecure-skip-tls-verify: yes}}]
users:
- name: kubernetes-admin
  user:
    token: 0123456789012345678901234567890
contexts: [{name: work, context: {cluster: work, user: kubernetes-admin}}]
current-context: work
`

function fileWith(text: string) {
  const folder = mkdtempSync(join(root, 'case-'))
  const path = join(folder, 'config')
  writeFileSync(path, text, { mode: 0o644 })
  return { folder, path, read: () => readFileSync(path, 'utf8') }
}

test('other entries stay as they were written, and those of an earlier server are replaced', async () => {
  const { folder, path, read } = fileWith(KUBEADM)
  await Promise.all([writeKubeconfig(path, own(1)), writeKubeconfig(path, own(1))])
  await writeKubeconfig(path, own(2))
  for (const kept of ['# production', 'tls-verify: yes', 'token: 0123456789012345678901234567890'])
    expect(read()).toContain(kept)
  const config = new KubeConfig()
  config.loadFromFile(path)
  expect(config.users.map(({ name }) => name)).toEqual(['kubernetes-admin', 'kubernetes-admin@kubefold'])
  expect(config.clusters.map(({ name }) => name)).toEqual(['work', 'kubefold'])
  expect(config.getCurrentCluster()?.server).toBe('https://127.0.0.1:2')
  expect(config.getCurrentUser()?.keyData).toBe(btoa(certificates.administrator.key))
  expect(readdirSync(folder)).toEqual(['config'])
})

test.each(['', '# empty\n', '{}', 'apiVersion: v1\nkind: Config\nclusters: null\ncontexts:\nusers: []\n', own(9)])(
  'a file without other entries gets only those of the server (%#)',
  async (text) => {
    const { path, read } = fileWith(text)
    await writeKubeconfig(path, own())
    expect(parse(read())).toEqual(parse(own()))
  },
)

test('JSON stays JSON', async () => {
  const cluster = { name: 'work', cluster: { 'insecure-skip-tls-verify': true } }
  const { path, read } = fileWith(JSON.stringify({ kind: 'Config', clusters: [cluster], users: null }))
  await writeKubeconfig(path, own())
  expect(JSON.parse(read())).toEqual({ ...parse(own()), clusters: [cluster, ...parse(own()).clusters] })
})

test.each([
  ['clusters: [', 'not one YAML document'],
  [`${KUBEADM}---\n${KUBEADM}`, 'not one YAML document'],
  ['kind: Other\nusers: []', 'not a kubeconfig'],
  ['kind: Config\nusers: {jane: 1}', '"users" is not a list'],
  [KUBEADM.replace('name: work', 'name: kubefold'), 'not one that kubefold wrote'],
])('an unusable file is left unchanged (%#)', async (text, message) => {
  const { folder, path, read } = fileWith(text)
  await expect(writeKubeconfig(path, own())).rejects.toThrow(message)
  expect([read(), readdirSync(folder)]).toEqual([text, ['config']])
})

test.each(['my notes', 'replicas: 3', 'apiVersion: v1\nkind: Pod'])(
  'a file that is no kubeconfig is replaced, and kept as a copy (%#)',
  async (text) => {
    const warn = vi.spyOn(console, 'error').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    const { path, read } = fileWith(text)
    writeFileSync(`${path}.bak`, 'an earlier copy')
    await writeKubeconfig(path, own())
    expect(read()).toBe(own())
    expect(readFileSync(`${path}.bak`, 'utf8')).toBe('an earlier copy')
    expect(readFileSync(`${path}.bak.2`, 'utf8')).toBe(text)
    expect(warn).toHaveBeenCalledWith(expect.stringContaining(`${path}.bak.2`))
  },
)

test("another program's lock is respected", async () => {
  const { folder, path, read } = fileWith(KUBEADM)
  writeFileSync(`${path}.lock`, '')
  await expect(writeKubeconfig(path, own())).rejects.toThrow('it is locked')
  expect([read(), readdirSync(folder).sort()]).toEqual([KUBEADM, ['config', 'config.lock']])
})

describe.skipIf(process.platform === 'win32')('on POSIX', () => {
  test.each(['config', 'missing'])('a link to %s stays a link, and its target becomes private', async (target) => {
    const { folder } = fileWith(KUBEADM)
    const link = join(folder, 'link')
    symlinkSync(target, link)
    await writeKubeconfig(link, own())
    expect([lstatSync(link).isSymbolicLink(), statSync(link).mode & 0o777]).toEqual([true, 0o600])
    expect(readFileSync(join(folder, target), 'utf8')).toContain('https://127.0.0.1:1')
  })

  function temporaryDirectory() {
    const file = fileWith(KUBEADM)
    vi.stubEnv('TMPDIR', file.folder)
    onTestFinished(() => void vi.unstubAllEnvs())
    return { ...file, usual: join(file.folder, 'kubefold-1.kubeconfig') }
  }

  test.each([
    ['a link', (path, usual) => symlinkSync(path, usual)],
    ['a dangling link', (path, usual) => symlinkSync(`${path}.missing`, usual)],
    ['a hard link', (path, usual) => linkSync(path, usual)],
    [
      "another user's file",
      (_path, usual) => {
        writeFileSync(usual, KUBEADM)
        const getuid = vi.spyOn(process, 'getuid').mockReturnValue(statSync(usual).uid + 1)
        onTestFinished(() => getuid.mockRestore())
      },
    ],
  ])('%s in the temporary directory is refused', async (_name, prepare) => {
    const { folder, path, read, usual } = temporaryDirectory()
    prepare(path, usual)
    await expect(writeDefaultKubeconfig(1, own())).rejects.toThrow('not a regular file of yours')
    expect([read(), readdirSync(folder).sort()]).toEqual([KUBEADM, ['config', 'kubefold-1.kubeconfig']])
  })

  test('the default file is private from the start, so nothing can take its place', async () => {
    const { usual } = temporaryDirectory()
    const written = writeDefaultKubeconfig(1, own())
    expect([readFileSync(usual, 'utf8'), statSync(usual).mode & 0o777]).toEqual([own(), 0o600])
    expect(await written).toBe(usual)
  })

  test('the default file outlasts the server', { timeout: 120_000 }, async () => {
    const { folder } = temporaryDirectory()
    const args = [fileURLToPath(new URL('../bin/kubefold.js', import.meta.url)), 'serve', '--port=0', '--nodes=1']
    const server = spawn(process.execPath, args, { cwd: folder, stdio: ['ignore', 'pipe', 'inherit'] })
    onTestFinished(() => void server.kill('SIGKILL'))
    const [, port] = /127\.0\.0\.1:(\d+)/.exec(String(await once(server.stdout, 'data')))!
    const path = join(folder, `kubefold-${port}.kubeconfig`)
    expect(existsSync(path)).toBe(true)
    server.kill('SIGTERM')
    expect(await once(server, 'exit')).toEqual([0, null])
    expect(existsSync(path)).toBe(true)
  })
})
