/** Tests the executables of `kubefold envtest` as controller-runtime uses them. */
import 'reflect-metadata'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { request } from 'node:https'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { ExtendedKeyUsage, ExtendedKeyUsageExtension } from '@peculiar/x509'
import { afterAll, afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { issueCertificate } from '../../tests/helpers/issue-certificate.ts'
import { generateCertificates, type KeyPair } from '../serve/certificates.ts'
import { startApiServer } from './apiserver.ts'
import { parseApiServerFlags } from './apiserver-flags.ts'
import { writeAssets } from './assets.ts'
import { startEtcd } from './etcd.ts'

const folder = mkdtempSync(join(tmpdir(), "kubefold envtest's "))
afterAll(() => rmSync(folder, { recursive: true }))
afterEach(() => void vi.unstubAllEnvs())

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}

describe.skipIf(process.platform === 'win32')('the folder', () => {
  const assets = join(folder, 'bin')
  writeAssets(assets, [process.execPath, fileURLToPath(new URL('../main.ts', import.meta.url))])

  test('kube-apiserver answers the probe for --insecure-port', () => {
    const { status, stdout } = spawnSync(join(assets, 'kube-apiserver'), ['--help'], { encoding: 'utf8' })
    expect(status).toBe(0)
    expect(stdout).toMatch(/^\s*--secure-port\b/m)
    expect(stdout).not.toMatch(/^\s*--insecure-port\b/m)
  })

  test('etcd becomes healthy and exits on SIGTERM', async () => {
    const url = `http://127.0.0.1:${await freePort()}`
    const etcd = spawn(join(assets, 'etcd'), [`--listen-client-urls=${url}`])
    onTestFinished(() => void etcd.kill())
    await expect.poll(async () => (await fetch(`${url}/health`)).status, { timeout: 30_000 }).toBe(200)
    etcd.kill('SIGTERM')
    expect(await once(etcd, 'exit')).toEqual([0, null])
  }, 40_000)

  test('symbolic links are replaced, and their targets are left alone', () => {
    const linked = join(folder, 'linked')
    const bin = join(linked, 'bin')
    mkdirSync(bin, { recursive: true })
    writeFileSync(join(linked, 'real'), 'real')
    const links = {
      kubectl: '../real',
      '.kubefold-envtest': '../real',
      etcd: '../absent',
      'kube-apiserver': '/dev/null',
    }
    for (const [name, target] of Object.entries(links)) symlinkSync(target, join(bin, name))
    writeAssets(bin, [])
    expect(readdirSync(bin, { withFileTypes: true }).map((entry) => entry.isFile())).toEqual([true, true, true, true])
    expect([readdirSync(linked).sort(), readFileSync(join(linked, 'real'), 'utf8')]).toEqual([['bin', 'real'], 'real'])
  })

  test('kubectl runs the one on the PATH, and never itself', () => {
    const other = join(folder, 'other')
    mkdirSync(other)
    writeFileSync(join(other, 'kubectl'), '#!/bin/sh\necho "real $2"', { mode: 0o755 })
    const kubectl = (PATH: string) =>
      spawnSync(join(assets, 'kubectl'), ['get', 'a b'], { env: { PATH }, encoding: 'utf8' })
    expect(kubectl(`${assets}:${other}`).stdout).toBe('real a b\n')
    expect(kubectl(assets)).toMatchObject({ status: 127, stderr: expect.stringContaining('TEST_ASSET_KUBECTL') })
    expect(() => writeAssets(other, [])).toThrow('already contains kubectl')
  })
})

test.each([
  ['--secure-prot=1', 'Did you mean "--secure-port"?'],
  ['--secure-port=0', 'from 1 to 65535'],
  ['--bind-address=192.0.2.1', 'listens only on 127.0.0.1'],
  ['--disable-admission-plugins=ServiceAcount', 'Did you mean "ServiceAccount"?'],
  ['--enable-admission-plugins=Priority --disable-admission-plugins=Priority', 'is in both'],
  ['--authorization-mode=Node,rbac', 'Did you mean "RBAC"?'],
  ['--service-cluster-ip-range=10.0.0/24', 'must be a CIDR'],
])('kube-apiserver %s is rejected', (line, message) => {
  expect(() => parseApiServerFlags(line.split(' '))).toThrow(message)
})

test('only the part of a list that has no effect is named', () => {
  const argv = [
    '--enable-admission-plugins=AlwaysPullImages,AlwaysDeny',
    '--service-cluster-ip-range',
    '10.1.0.0/16,fd00::/108',
  ]
  expect(parseApiServerFlags(argv)).toMatchObject({
    serviceCidr: '10.1.0.0/16',
    admissionPlugins: { AlwaysPullImages: true },
    ignored: ['--enable-admission-plugins=AlwaysDeny', '--service-cluster-ip-range=fd00::/108'],
  })
})

describe('kube-apiserver', async () => {
  const serving = await generateCertificates()
  const clients = await generateCertificates()
  const admin = clients.administrator
  const forClients = new ExtendedKeyUsageExtension([ExtendedKeyUsage.clientAuth])
  const jane = await issueCertificate('CN=jane, O=dev', [forClients], clients.authority)
  writeFileSync(join(folder, 'apiserver.crt'), serving.server.cert)
  writeFileSync(join(folder, 'apiserver.key'), serving.server.key)
  writeFileSync(join(folder, 'ca.crt'), clients.authority.cert)

  async function start(...flags: readonly string[]) {
    vi.spyOn(console, 'error').mockImplementation(() => {})
    const port = await freePort()
    const files = [`--cert-dir=${folder}`, `--client-ca-file=${join(folder, 'ca.crt')}`]
    const stop = await startApiServer([`--secure-port=${port}`, ...files, ...flags])
    onTestFinished(stop)
    const send = async (user: KeyPair | undefined, path: string, body?: object) => {
      const options = { host: '127.0.0.1', port, path, ca: serving.authority.cert, method: body ? 'POST' : 'GET' }
      const sent = request({ ...options, ...user, headers: { 'content-type': 'application/json' } })
      const [response] = (await once(sent.end(body && JSON.stringify(body)), 'response')) as [IncomingMessage]
      return { code: response.statusCode, warning: response.headers.warning, body: await json(response) }
    }
    return Object.assign(send, { stop })
  }

  const DEFAULT = '/api/v1/namespaces/default'

  test('authenticates with the client CA, and names an ignored flag to the first client', async () => {
    const send = await start('--authorization-mode=RBAC', '--feature-gates=A=true')
    expect(await send(undefined, '/version')).toMatchObject({ code: 200, warning: undefined })
    expect(await send(jane, '/apis/authentication.k8s.io/v1/selfsubjectreviews', {})).toMatchObject({
      warning: expect.stringContaining('ignores them: --feature-gates=A=true'),
      body: { status: { userInfo: { username: 'jane', groups: ['dev', 'system:authenticated'] } } },
    })
    expect(await send(jane, '/api/v1/nodes')).toMatchObject({ code: 403, warning: undefined })
    expect(await send(admin, '/api/v1/nodes')).toMatchObject({ code: 200, body: { items: [] } })
    expect(await send(serving.administrator, '/version')).toMatchObject({ code: 401 })
  })

  test('applies the admission plugins, the Service CIDR and AlwaysAllow', async () => {
    const send = await start('--disable-admission-plugins=ServiceAccount', '--service-cluster-ip-range=10.7.0.0/24')
    const pod = await send(jane, `${DEFAULT}/pods`, {
      metadata: { name: 'a' },
      spec: { containers: [{ name: 'a', image: 'a' }] },
    })
    expect(pod.code).toBe(201)
    expect(pod.body).not.toHaveProperty('spec.serviceAccountName')
    const service = await send(jane, `${DEFAULT}/services`, {
      metadata: { name: 'a' },
      spec: { ports: [{ port: 80 }] },
    })
    expect(service.body).toHaveProperty('spec.clusterIP', expect.stringMatching(/^10\.7\.0\./))
    expect((await send(jane, `${DEFAULT}/services/kubernetes`)).body).toHaveProperty('spec.clusterIP', '10.7.0.1')
    expect((await send(jane, `${DEFAULT}/endpoints/kubernetes`)).code).toBe(200)
  })

  test('keeps objects over a restart with the same etcd, and takes its new flags', async () => {
    const url = `http://127.0.0.1:${await freePort()}`
    onTestFinished(await startEtcd([`--listen-client-urls=${url}`, `--data-dir=${join(folder, 'data')}`]))
    const first = await start(`--etcd-servers=${url}`)
    const { body, warning } = await first(jane, `${DEFAULT}/configmaps`, { metadata: { name: 'a' } })
    expect(warning).toBeUndefined()
    await first.stop()
    const second = await start(`--etcd-servers=${url}`, '--authorization-mode=RBAC')
    expect(await second(admin, `${DEFAULT}/configmaps/a`)).toMatchObject({ code: 200, body })
    expect((await second(jane, `${DEFAULT}/configmaps/a`)).code).toBe(403)
  })

  test('KUBEFOLD_ENVTEST turns on controllers and nodes', async () => {
    vi.stubEnv('KUBEFOLD_ENVTEST', '--nodes 1')
    const send = await start('--disable-admission-plugins=ServiceAccount')
    expect((await send(admin, '/api/v1/nodes')).body).toHaveProperty('items.length', 1)
    expect((await send(admin, `${DEFAULT}/serviceaccounts/default`)).code).toBe(200)
    vi.stubEnv('KUBEFOLD_ENVTEST', 'yes')
    await expect(start()).rejects.toThrow('KUBEFOLD_ENVTEST must hold flags')
  })
})
