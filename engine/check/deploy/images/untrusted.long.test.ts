import { expect, test } from 'vitest'
import type { Pod } from '../../../api/types.generated.ts'
import { cluster } from '../../../index.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import { imageAssumptions } from './assumptions.ts'
import { untrustedImages } from './untrusted.ts'

const settings = { unknownImages: 'stand-in', rules: [] } as const

const podWith = (container: object): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'app' },
    spec: { containers: [{ name: 'main', ...container }] },
  })

function reasonFor(container: object): string | undefined {
  const { act, run, advance, list, world } = cluster({ nodes: 1 })
  act({ type: 'images/configured', settings })
  run(`kubectl apply -f - <<'EOF'\n${podWith(container)}\nEOF`)
  advance(60_000)
  const pods = list<Pod>('pods', 'default')
  expect(pods[0]!.status!.containerStatuses![0]!.ready).toBe(false)
  return untrustedImages(world(), pods)[0]?.reason
}

const shell = (script: string) => ({ image: 'busybox:1.36', command: ['sh', '-c', script] })

test.each([
  ['postgres without a password', { image: 'postgres:16' }],
  [
    'a probe on a port where nginx does not listen',
    { image: 'nginx:1.27', readinessProbe: { httpGet: { port: 8080 } } },
  ],
  ['busybox without a command', { image: 'busybox:1.36' }],
  ['exit 1', shell('echo failed; exit 1')],
  ['bash in busybox', { image: 'busybox:1.36', command: ['/bin/bash'] }],
])('%s is a real failure', (_title, container) => {
  expect(reasonFor(container)).toBeUndefined()
})

test.each([
  [shell('wget -q https://config.acme.example/app'), 'outside the manifests'],
  [{ image: 'bitnami/kubectl', args: ['get', 'certificates'] }, 'kubectl'],
  [shell('echo host not found in upstream; exit 1'), 'upstream host outside the manifests'],
  [
    {
      image: 'gcr.io/google-samples/hello-app:1.0',
      envFrom: [{ configMapRef: { name: 'kube-root-ca.crt' } }],
      readinessProbe: { httpGet: { port: 9000 } },
    },
    'its settings are not modelled',
  ],
  [shell('adduser -D app'), '"adduser" is not modelled'],
  [{ image: 'redis:7', readinessProbe: { exec: { command: ['/health/ping.sh'] } } }, 'exec probe'],
])('%j fails only in the model', (container, reason) => {
  expect(reasonFor(container)).toContain(reason)
})

test.each([
  ['nginx:1.27', 'modelled'],
  ['postgres:19beta1-bookworm', 'modelled'],
  [`redis@sha256:${'b'.repeat(64)}`, 'modelled'],
  ['haproxy:3.0-alpine', 'stand-in'],
  ['ghcr.io/acme/web:1', 'stand-in'],
  ['redis:nope', 'unavailable'],
  ['nginx:1.161', 'unavailable'],
  ['no-such-image:1', 'unavailable'],
])('%s is %s', (image, type) => {
  expect(classifyImage(image, settings).type).toBe(type)
})

test('a misspelt official image gets a suggestion', () => {
  expect(classifyImage('ngnix:1.27', settings)).toMatchObject({ cause: { similarImage: 'nginx:1.27' } })
})

test.each([{ image: 'ghcr.io/acme/web:1' }, { image: 'node:22', command: ['node', 'server.js'] }])(
  '%j is listed as a stand-in',
  (container) => {
    const { manifests } = readManifests(podWith(container), 'app.yaml')
    expect(imageAssumptions(manifests, settings)).toMatchObject([
      { subject: container.image, message: expect.stringContaining('stand-in') },
    ])
  },
)
