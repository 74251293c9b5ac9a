/** The suspects that only the end of a real run shows, and the guards that need the whole input. */
import { expect, test } from 'vitest'
import { nodeUpgrades } from '../../engine/check/risks/operations/drains.ts'
import { podDeletions } from '../../engine/check/risks/operations/pod-faults.ts'
import { rollouts } from '../../engine/check/risks/operations/rollouts.ts'
import { risksIn } from './fixtures.ts'
import { deployment, filesOf, object, riskOfType, SERVER, service } from './operations-fixtures.ts'

const NGINX = 'server { listen 8080; location /ready { return 204; } location / { proxy_pass http://api:8080; } }'

test.each([
  ['None', 'nginx in proxy resolves the headless Service api only once, and keeps the old address of its Pod'],
  [undefined, undefined],
])('nginx in front of a Service whose clusterIP is %s', async (clusterIP, cause) => {
  const files = filesOf(
    object('v1', 'ConfigMap', 'proxy', { data: { 'default.conf': NGINX } }),
    deployment('api', { replicas: 1, container: SERVER }),
    service('api', { clusterIP, ports: [{ port: 8080 }] }),
    deployment('proxy', {
      replicas: 1,
      container: { ...SERVER, image: 'nginx:1.27', volumeMounts: [{ name: 'conf', mountPath: '/etc/nginx/conf.d' }] },
      pod: { volumes: [{ name: 'conf', configMap: { name: 'proxy' } }] },
    }),
    service('proxy'),
  )
  const found = await risksIn(files, { families: [rollouts], skipsFixTrials: true })
  expect(riskOfType(found, 'stale-address')?.cause).toBe(cause)
})

test('two workloads with one ReadWriteOnce claim end up on different nodes', async () => {
  const settings = {
    replicas: 1,
    spec: { strategy: { type: 'Recreate' } },
    container: { ...SERVER, volumeMounts: [{ name: 'files', mountPath: '/files' }] },
    pod: { volumes: [{ name: 'files', persistentVolumeClaim: { claimName: 'files' } }] },
  }
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const claim = object('v1', 'PersistentVolumeClaim', 'files', { spec })
  const files = filesOf(claim, deployment('jobs', settings), deployment('web', settings), service('web'))
  const found = await risksIn(files, { families: [nodeUpgrades], skipsFixTrials: true })
  expect(riskOfType(found, 'shared-claim')?.cause).toContain('jobs and web share the claim files')
})

test.each([
  ['shop', 'Set spec.replicas to at least 2'],
  ['staging', 'not in production'],
  ['dev', 'If one replica is enough here, accept this risk'],
])('a single replica in the namespace %s', async (namespace, advice) => {
  const web = deployment('web', { replicas: 1, namespace, container: SERVER })
  const files = filesOf(object('v1', 'Namespace', namespace, {}), web, service('web', {}, namespace))
  const found = await risksIn(files, { families: [podDeletions], skipsFixTrials: true })
  expect(riskOfType(found, 'single-replica')?.instances[0]?.suggestion).toContain(advice)
})
