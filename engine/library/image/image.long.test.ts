import { describe, expect, test } from 'vitest'
import {
  type Cluster,
  cluster,
  clusterFrom,
  defineImage,
  hashWorld,
  loadWorld,
  saveWorld,
  type World,
} from '../../index.ts'

const pod = (name: string, container: object = {}, spec: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name } },
  spec: { containers: [{ name, image: `ghcr.io/acme/${name}:1.0`, ...container }], ...spec },
})

const statusOf = ({ get }: Cluster, name: string) => get('pod', name)?.status.containerStatuses?.[0]

const counter = defineImage({
  match: 'ghcr.io/acme/counter',
  state: { hits: 0 },
  onStart: () => ({ listen: [8080], log: 'listening' }),
  onRequest: ({ hits }, { isProbe }) =>
    isProbe ? { response: {} } : { state: { hits: hits + 1 }, response: { body: `${hits + 1}` } },
  commands: { hits: ({ hits }, { args }) => ({ stdout: `${args[1]}=${hits}\n` }) },
})

function withCounter(...images: readonly ReturnType<typeof defineImage>[]): Cluster {
  const started = cluster({ nodes: 2, images: [counter, ...images] })
  started.apply(pod('counter', { readinessProbe: { httpGet: { port: 8080 } } }))
  started.run('kubectl expose pod counter --port=80 --target-port=8080')
  started.waitFor(() => statusOf(started, 'counter')?.ready)
  started.settle()
  return started
}

const hit = ({ run, get }: Cluster): string =>
  run(`ssh node-1 curl -s http://${get('service', 'counter')?.spec.clusterIP}`).out

test('the state changes with each request, and a restart resets it', () => {
  const one = withCounter()
  expect([hit(one), hit(one), hit(one.fork()), hit(one)]).toEqual(['1', '2', '3', '3'])
  expect(one.run('kubectl exec counter -- hits total').out).toBe('total=3\n')
  expect(one.run('kubectl exec counter -- missing').err).toMatch(/executable file not found/)
  expect(one.logs('counter')).toBe('listening\n')
  one.crashContainer('counter')
  one.advance('30s')
  expect(hit(one)).toBe('1')
})

test('a saved world needs the image again', () => {
  const one = withCounter()
  hit(one)
  const world = loadWorld(saveWorld(one.world())) as World
  expect(hashWorld(world)).toBe(hashWorld(one.world()))
  expect(() => clusterFrom(world)).toThrow(/runs the image "ghcr.io\/acme\/counter".*option "images"/)
  expect(hit(clusterFrom(world, { images: [counter] }))).toBe('2')
})

test('readiness follows a call to another Service', () => {
  const web = defineImage({
    match: 'ghcr.io/acme/web',
    onStart: () => ({ listen: [80] }),
    onRequest: (_state, _request, { fetch, env }) => ({ response: { status: fetch(env.BACKEND!).ok ? 200 : 503 } }),
  })
  const one = withCounter(web)
  one.apply(
    pod('web', { env: [{ name: 'BACKEND', value: 'http://counter/' }], readinessProbe: { httpGet: { port: 80 } } }),
  )
  one.waitFor(() => statusOf(one, 'web')?.ready)
  one.advance('1m')
  expect(Number(hit(one))).toBeGreaterThan(5)
  one.delete('service', 'counter')
  expect(one.waitFor(() => !statusOf(one, 'web')?.ready, { timeout: '1m' })).toBe(true)
})

test('timers, signals, arguments and files', () => {
  const worker = defineImage({
    match: 'ghcr.io/acme/worker',
    onStart: (_state, { args, readFile }) => ({
      log: [args.join(' '), readFile('/etc/app/mode')!, String(readFile('/missing'))],
      timers: { warm: '20s', same: '20s', cancelled: '1m' },
    }),
    onTimer: (_state, timer, { writeFile }) => {
      writeFile('/tmp/ready', '')
      return timer === 'stop' ? { exit: 3 } : { log: timer, timers: { cancelled: null } }
    },
    onSignal: (_state, signal) => ({ log: signal, timers: { stop: '5s' } }),
  })
  const one = cluster({ nodes: 1, images: [worker] })
  one.run('kubectl create configmap settings --from-literal=mode=fast')
  const container = {
    args: ['--queue', 'a'],
    readinessProbe: { exec: { command: ['cat', '/tmp/ready'] } },
    volumeMounts: [{ name: 'settings', mountPath: '/etc/app' }],
  }
  one.apply(pod('worker', container, { volumes: [{ name: 'settings', configMap: { name: 'settings' } }] }))
  one.advance('15s')
  expect(statusOf(one, 'worker')).toMatchObject({ started: true, ready: false })
  one.advance('2m')
  expect(statusOf(one, 'worker')?.ready).toBe(true)
  one.delete('pod', 'worker')
  one.advance('4s')
  expect(one.logs('worker')).toBe('--queue a\nfast\nundefined\nwarm\nsame\nSIGTERM\n')
  expect(one.waitFor(() => statusOf(one, 'worker')?.state?.terminated?.exitCode)).toBe(3)
})

test('memory above the limit is an OOM kill', () => {
  const one = cluster({ images: [defineImage({ match: '*/hog', onStart: () => ({ memory: '200Mi' }) })] })
  one.apply(pod('hog', { resources: { limits: { memory: '100Mi' } } }))
  expect(one.waitFor(() => statusOf(one, 'hog')?.state?.terminated?.reason)).toBe('OOMKilled')
})

describe('mistakes', () => {
  const onStart = () => ({ listen: [80] })

  test.each<[object, RegExp]>([
    [{ onStart, onrequest: onStart }, /unknown field "onrequest". Did you mean "onRequest"/],
    [{}, /missing required field "onStart"/],
    [{ onStart, state: { seen: new Set() } }, /state.seen is a Set/],
    [
      { onStart: () => ({ listens: [80] }) },
      /image "\*\/app": onStart returned an invalid result: unknown field "listens"/,
    ],
    [{ onStart: () => Promise.resolve() }, /onStart returned a Promise/],
    [{ onStart: () => ({ timers: { a: '1s' } }) }, /has no "onTimer"/],
    [{ onStart: () => ({ memory: '1 GB' }) }, /"memory" must be a quantity/],
    [{ state: { a: 1 }, onStart: (state: { a: number }) => void state.a++ }, /onStart threw: .*read only/],
    [{ onStart, onRequest: () => ({}) }, /onRequest returned an invalid result: missing required field "response"/],
    [{ onStart, onRequest: () => ({ response: { code: 200 } }) }, /invalid response: unknown field "code"/],
  ])('%#', (model, message) => {
    expect(() => {
      const one = cluster({ images: [defineImage({ match: '*/app', ...model } as never)] })
      one.apply(pod('app', { readinessProbe: { httpGet: { port: 80 } } }))
      one.advance('30s')
    }).toThrow(message)
  })

  test('in a handler that a shell command reaches', () => {
    const onRequest = () => JSON.parse('{')
    const { run, settle } = cluster({ images: [defineImage({ match: '*/app', onStart, onRequest })] })
    run('kubectl run app --image=acme/app')
    settle()
    expect(() => run('kubectl exec app -- curl localhost')).toThrow(/^image "\*\/app": onRequest threw/)
  })

  test('in the option', () => {
    expect(() => cluster({ images: [counter, counter] })).toThrow(/defined twice/)
    expect(() => cluster({ images: [{ match: 'a', onStart } as never] })).toThrow(/Pass it to defineImage/)
  })
})
