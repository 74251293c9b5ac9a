import { expect, test } from 'vitest'
import { checkFiles, findingsText } from '../helpers/check-files.ts'

const DIRECTORY = '/srv/db'

const deployment = (name: string, volume?: object, mountPath = '/srv') => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name, tier: 'db' } },
      spec: {
        containers: [
          { name: 'db', image: 'acme/db:1', ...(volume && { volumeMounts: [{ name: 'data', mountPath }] }) },
        ],
        ...(volume && { volumes: [{ name: 'data', ...volume }] }),
      },
    },
  },
})

const claim = (name: string) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
})

const WORKLOADS = [
  deployment('plain'),
  deployment('beside', { emptyDir: {} }, '/srv/d'),
  deployment('scratch', { emptyDir: {} }),
  deployment('host', { hostPath: { path: '/mnt/db', type: 'DirectoryOrCreate' } }),
  deployment('disk', { persistentVolumeClaim: { claimName: 'disk' } }),
]

const run = (steps: readonly object[], never: string) => {
  const check = {
    apiVersion: 'kubefold/v1',
    kind: 'Check',
    metadata: { name: 'data' },
    spec: { steps, expect: [{ never }] },
  }
  const text = [check, claim('disk'), ...WORKLOADS].map((object) => JSON.stringify(object)).join('\n---\n')
  return checkFiles({ 'check.yaml': text }, 'check.yaml', '--runs', '1')
}

const lost = (name: string): string => `lostData('deployment/${name}', 'db', '${DIRECTORY}')`

const onAll = (fault: string) => [{ fault, target: 'tier=db', all: true }]

test.each([
  [onAll('ContainerCrash'), ['scratch', 'host', 'disk'], ['plain', 'beside'], 'was on no volume'],
  [onAll('PodDeletion'), ['disk'], ['plain', 'scratch'], undefined],
  [[{ fault: 'NodeDrain', target: 'app=host' }], ['disk'], ['host'], 'was on a hostPath of node-'],
  [
    [{ run: 'kubectl delete deployment/disk deployment/host pvc/disk' }],
    ['host'],
    ['disk'],
    'PersistentVolumeClaim disk, which',
  ],
])('%j keeps the data of %j, and loses that of %j', async (steps, kept, gone, explanation) => {
  const verdictOf = ({ checks }) => checks[0].expectations[0].verdict
  expect(verdictOf(await run(steps, kept.map(lost).join(' || ')))).toBe('held')
  expect(verdictOf(await run(steps, gone.map(lost).join(' && ')))).toBe('broken')
  if (explanation) expect(findingsText(await run(steps, lost(gone[0]!)))).toContain(explanation)
})

test.each([lost('scrach'), `lostData('deployment/plain', 'bd', '${DIRECTORY}')`])(
  '%s is not reached',
  async (never) => {
    const { checks } = await run(onAll('PodDeletion'), never)
    expect(checks[0]!.expectations[0]!.verdict).toBe('not reached')
  },
)
