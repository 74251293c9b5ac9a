import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { listObjects } from '../../../engine/etcd/store.ts'
import { openSession } from './launch.ts'
import { prepareWorld } from './prepare.ts'
import { explorationFrom } from './read.ts'
import type { Prepared } from './session.ts'
import type { ControllerSpec } from './spec.ts'

const specWith = (controller: object) =>
  explorationFrom(
    {
      apiVersion: 'kubefold/v1',
      kind: 'Exploration',
      controller: {
        command: [process.execPath, 'controller.mjs', '$(TMPDIR)/port'],
        files: { port: '$(WEBHOOK_PORT)' },
        env: { TEXT: '$$(KEPT)' },
        ...controller,
      },
      install: ['install.yaml'],
      cluster: { nodes: 1 },
      steps: [
        { name: 'create', apply: ['widgets.yaml'] },
        { name: 'label', run: 'kubectl get -f widgets.yaml -o name; kubectl label widget a bad=yes; echo unreached' },
        { name: 'delete', delete: ['widgets.yaml'] },
      ],
    },
    join(import.meta.dirname, 'testdata/launch'),
  )

let prepared: Prepared
beforeAll(async () => {
  prepared = await prepareWorld(specWith({}))
})

async function open(changes: Partial<ControllerSpec> = {}) {
  const { spec } = prepared
  const session = await openSession({ ...prepared, spec: { ...spec, controller: { ...spec.controller, ...changes } } })
  onTestFinished(session.close)
  return session
}

const eventually = (check: () => void) => vi.waitFor(check, { timeout: 20_000, interval: 20 })

test('the replaced Deployment has no Pods, and a Certificate is left out', () => {
  expect(listObjects(prepared.world.server.store, 'pods').filter((pod) => pod.metadata.namespace === 'system')).toEqual(
    [],
  )
  expect(prepared.notes).toEqual([
    expect.stringContaining('Deployment system/manager'),
    expect.stringContaining('Certificate system/serving'),
    expect.stringMatching(/^NODE_OPTIONS .* would act on your machine/),
    expect.stringMatching(/^KEY .* NUL byte/),
  ])
  expect(prepared.isExclusive).toBe(false)
})

test('the process has its ServiceAccount and a minimal environment, and serves webhooks', async () => {
  vi.stubEnv('AWS_PROFILE', 'production')
  onTestFinished(() => void vi.unstubAllEnvs())
  const session = await open()
  const perform = (index: number) => session.performStep(prepared.spec.steps[index]!)
  expect(await session.servesWebhooks()).toBe(false)
  await session.start()
  await eventually(() => expect(session.log).toHaveLength(1))
  const { env, message } = JSON.parse(session.log[0]!.text)
  expect(message).toContain('User "system:serviceaccount:system:operator" cannot list resource "secrets"')
  expect(session.advice()).toContain('lacks a permission')
  expect(env).toMatchObject({
    NAMESPACE: 'system',
    LEVEL: 'debug',
    LEASE: 'system/lock',
    TEXT: '$(KEPT)',
    HOME: env.TMPDIR,
  })
  expect([env.AWS_PROFILE, env.KUBERNETES_SERVICE_HOST, env.NODE_OPTIONS]).toEqual([undefined, undefined, undefined])

  expect(await session.servesWebhooks()).toBe(true)
  expect(await perform(0)).toEqual({ ok: true, output: 'widget.example.com/a created\nwidget.example.com/b created\n' })
  expect(await perform(1)).toEqual({ ok: false, output: expect.stringMatching(/\/b\n.*no bad widgets\n$/s) })

  await session.kill()
  expect([session.isRunning(), session.exit]).toEqual([false, { code: null, signal: 'SIGKILL', wasKilled: true }])
  expect(await perform(1)).toEqual({ ok: false, output: expect.stringContaining('connection refused') })
  await session.start()
  await eventually(() => expect(session.log).toHaveLength(2))
  expect([(await perform(2)).ok, (await perform(2)).ok]).toEqual([true, false])
  expect((await session.performStep(prepared.spec.steps[2]!, true)).ok).toBe(true)

  await session.close()
  expect([await session.servesWebhooks(), existsSync(env.TMPDIR)]).toEqual([false, false])
})

test('a repeated script gets past what it has already done', async () => {
  const session = await open()
  await session.performStep({ name: 'half', run: 'kubectl create configmap a' })
  const step = { name: 'whole', run: 'kubectl create configmap a; kubectl create configmap b' }
  expect((await session.performStep(step)).ok).toBe(false)
  expect(await session.performStep(step, true)).toEqual({ ok: true, output: expect.stringContaining('b created') })
})

test('a process that ends by itself leaves its exit code and its last line', async () => {
  const session = await open({
    command: ['sh', '-c', 'sleep 60 & printf "unable to find leader election namespace" >&2; exit 3'],
  })
  await session.start()
  await eventually(() => expect(session.exit).toEqual({ code: 3, signal: null, wasKilled: false }))
  expect(session.advice()).toContain('LeaderElectionNamespace')
})

test("a fixed certificate folder keeps the user's files, and none of ours", async () => {
  const certDir = mkdtempSync(join(tmpdir(), 'certs-'))
  onTestFinished(() => rmSync(certDir, { recursive: true }))
  const session = await open({ webhooks: { certDir } })
  expect(readdirSync(certDir)).toEqual(['tls.crt', 'tls.key'])
  await session.close()
  writeFileSync(join(certDir, 'tls.key'), 'mine')
  await expect(open({ webhooks: { certDir } })).rejects.toThrow('already exists')
  expect([readdirSync(certDir), readFileSync(join(certDir, 'tls.key'), 'utf8')]).toEqual([['tls.key'], 'mine'])
})

test('a webhook port of another program is refused', async () => {
  const other = createServer()
  await new Promise<void>((done) => other.listen(0, '127.0.0.1', done))
  onTestFinished(() => void other.close())
  await expect(open({ webhooks: { port: (other.address() as AddressInfo).port } })).rejects.toThrow('already in use')
})

test('a missing program, Deployment or ServiceAccount is an error with a fix', async () => {
  await expect(open({ command: ['bin/manager'] })).rejects.toThrow(/not an executable file.*Build the program/s)
  await expect(open({ command: ['python main.py'] })).rejects.toThrow('an item of its own')
  await expect(prepareWorld(specWith({ replaces: 'system/manger' }))).rejects.toThrow('"system/manager"')
  await expect(prepareWorld(specWith({ serviceAccount: 'system/operater' }))).rejects.toThrow('"system/operator"')
})
