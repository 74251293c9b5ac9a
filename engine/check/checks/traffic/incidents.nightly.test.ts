/** The incidents of docs/check-file.md, each with its fix. */
import { expect, test } from 'vitest'
import { runCheckWithAdviceLaws } from '../../../../tests/helpers/check-with-advice-laws.ts'
import {
  alwaysYaml,
  autoscalerYaml,
  HALF_A_CORE,
  SHOP_INGRESS,
  serverYaml,
  shopTraffic,
  snapshotText,
} from './fixtures.ts'
import '../../../parts/index.ts'

interface Incident {
  readonly name: string
  readonly fields: Readonly<Record<string, string>>
  readonly manifests: string
  /** A text of the fields or the manifests, and its replacement. */
  readonly fix: readonly [string, string]
}

const DEFAULT_FIELDS = {
  nodes: '[{count: 3, cpu: 4}]',
  traffic: shopTraffic('100/s', 'timeout: 2s'),
  expect: alwaysYaml("errorRate('shop', '30s') < 0.01"),
}

const WEB = serverYaml('web')
const DB = serverYaml('db', { replicas: 1, port: 5432 })
const PRE_STOP = 'readinessProbe: {tcpSocket: {port: 80}}, lifecycle: {preStop: {sleep: {seconds: 5}}}'
const RESTART = '[{run: kubectl rollout restart deploy/web}]'
const NO_FAILURES = alwaysYaml("failedRequests('shop') == 0")
const NO_RESTARTS = alwaysYaml('pods.all(p, p.status.containerStatuses.all(c, c.restartCount == 0))')
const SLOW_DB = '[{after: 1m, image: acme/db, request: {latency: 5s}}]'
const CPU_AUTOSCALER = autoscalerYaml(
  '{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}',
)

const INCIDENTS: readonly Incident[] = [
  {
    name: 'a slow dependency of another path uses up the threads',
    fields: {
      images:
        '[{match: acme/web, concurrency: 20, paths: {/: {}, /report: {calls: [{url: "db:5432", timeout: 30s}]}}}, {match: acme/db}]',
      traffic:
        '[{name: shop, url: "http://web/", rate: 100/s, timeout: 2s}, {name: reports, url: "http://web/report", rate: 20/s}]',
      steps: SLOW_DB,
    },
    manifests: WEB + DB,
    fix: ['timeout: 30s', 'timeout: 500ms'],
  },
  {
    name: 'a stalled disk trips a liveness probe',
    fields: {
      images: '[{match: acme/web, paths: {/: {}, /health: {}}}]',
      steps: '[{image: acme/web, paths: {/health: {latency: 8s}}}]',
      expect: NO_RESTARTS,
    },
    manifests: serverYaml('web', {
      container: 'livenessProbe: {httpGet: {path: /health, port: 80}, timeoutSeconds: 1}',
    }),
    fix: ['timeoutSeconds: 1', 'timeoutSeconds: 10'],
  },
  {
    name: 'a gRPC health check queries a slow database',
    fields: {
      images:
        '[{match: acme/web, paths: {/: {}, /grpc.health.v1.Health/Check: {calls: ["db:5432"]}}}, {match: acme/db}]',
      steps: SLOW_DB,
      expect: NO_RESTARTS,
    },
    manifests: serverYaml('web', { container: 'livenessProbe: {grpc: {port: 80}}' }) + DB,
    fix: ['grpc:', 'tcpSocket:'],
  },
  {
    name: 'an exec probe requests a path that queries a slow database',
    fields: {
      images: '[{match: acme/web, paths: {/: {}, /health: {calls: ["db:5432"]}}}, {match: acme/db}]',
      steps: SLOW_DB,
      expect: NO_RESTARTS,
    },
    manifests:
      serverYaml('web', { container: 'livenessProbe: {exec: {command: [curl, -f, "http://localhost/health"]}}' }) + DB,
    fix: ['localhost/health', 'localhost/'],
  },
  {
    name: 'gRPC connections ignore new replicas',
    fields: {
      images: '[{match: acme/web, request: {cpu: 5ms}}]',
      traffic: shopTraffic('100/s', 'timeout: 2s, keepAlive: true', 'web:80'),
      steps: '[{run: kubectl scale deploy/web --replicas=6}, {after: 2m, traffic: shop, rate: 300/s}]',
    },
    manifests: serverYaml('web', { container: HALF_A_CORE }),
    fix: ['keepAlive: true', 'keepAlive: {maxAge: 30s}'],
  },
  {
    name: 'a mesh proxy exits before its application',
    fields: {
      images:
        '[{match: acme/web, onSigterm: drain, request: {latency: 1s}}, {match: acme/proxy, meshProxy: true, onSigterm: {exitAfter: 0s}}]',
      steps: RESTART,
      expect: NO_FAILURES,
    },
    manifests: serverYaml('web', { container: PRE_STOP, sidecar: '{name: proxy, image: "acme/proxy:1"}' }),
    fix: ['exitAfter: 0s', 'exitAfter: 10s'],
  },
  {
    name: 'a database proxy exits before its application',
    fields: {
      images:
        '[{match: acme/web, onSigterm: drain, paths: {/: {latency: 1s, calls: ["localhost:5432"]}}}, {match: acme/proxy, listens: [5432], onSigterm: {exitAfter: 0s}}]',
      steps: RESTART,
      expect: NO_FAILURES,
    },
    manifests: serverYaml('web', { container: PRE_STOP, sidecar: '{name: proxy, image: "acme/proxy:1"}' }),
    fix: ['exitAfter: 0s', 'exitAfter: 10s'],
  },
  {
    name: 'long requests outlast the grace period',
    fields: {
      images: '[{match: acme/web, onSigterm: drain, request: {latency: 45s}}]',
      traffic: shopTraffic('10/s', 'timeout: 2m'),
      steps: '[{after: 1m, run: kubectl rollout restart deploy/web}]',
      expect: NO_FAILURES,
    },
    manifests: serverYaml('web', { container: PRE_STOP, pod: 'terminationGracePeriodSeconds: 30' }),
    fix: ['PeriodSeconds: 30', 'PeriodSeconds: 60'],
  },
  {
    name: 'a rollout without a preStop hook drops requests behind an Ingress',
    fields: {
      images: '[{match: acme/web, onSigterm: drain}]',
      traffic: shopTraffic('100/s', '', 'http://shop.example/'),
      steps: RESTART,
      expect: NO_FAILURES,
    },
    manifests: serverYaml('web', { container: 'lifecycle: {}' }) + SHOP_INGRESS,
    fix: ['lifecycle: {}', PRE_STOP],
  },
  {
    name: 'a CPU limit throttles requests',
    fields: {
      images: '[{match: acme/web, request: {cpu: 50ms}}]',
      traffic: shopTraffic('2/s'),
      expect: alwaysYaml("latency('shop', 0.99, '1m') < duration('200ms')"),
    },
    manifests: serverYaml('web', { container: 'resources: {limits: {cpu: 100m}}' }),
    fix: ['limits', 'requests'],
  },
  {
    name: 'a lost cache overloads the database',
    fields: {
      images:
        '[{match: acme/web, paths: {/: {calls: [{url: "db:5432", perRequest: 0.1}]}}}, {match: acme/db, concurrency: 2, request: {latency: 40ms}}]',
      steps: '[{after: 1m, image: acme/web, paths: {/: {calls: ["db:5432"]}}}]',
    },
    manifests: WEB + DB,
    fix: ['concurrency: 2', 'concurrency: 8'],
  },
  {
    name: 'a bad version passes a probe that tests only its port',
    fields: {
      images: '[{match: "acme/web:2", paths: {/: {status: 500}}}]',
      steps: '[{run: "kubectl set image deploy/web main=acme/web:2"}]',
    },
    manifests: serverYaml('web', { container: PRE_STOP }),
    fix: ['tcpSocket', 'httpGet'],
  },
  {
    name: 'waiting requests use up the memory',
    fields: {
      images:
        '[{match: acme/web, memory: 100Mi, queue: 1000, concurrency: 10, paths: {/: {memory: 2Mi, calls: ["db:5432"]}}}, {match: acme/db}]',
      steps: SLOW_DB,
      expect: NO_RESTARTS,
    },
    manifests: serverYaml('web', { container: 'resources: {limits: {memory: 256Mi}}' }) + DB,
    fix: ['queue: 1000', 'queue: 20'],
  },
  {
    name: 'the load rises faster than the autoscaler follows',
    fields: {
      images: '[{match: acme/web, startup: 30s, request: {cpu: 4ms}}]',
      steps: '[{after: 1m, traffic: shop, rate: 500/s, over: 10s}]',
    },
    manifests: serverYaml('web', { container: `${HALF_A_CORE}, ${PRE_STOP}` }) + CPU_AUTOSCALER,
    fix: ['over: 10s', 'over: 10m'],
  },
  {
    name: 'cold replicas cannot take their share',
    fields: {
      images: '[{match: "acme/web:2", request: {cpu: 4ms}, warmup: {duration: 1m, factor: 5}}]',
      steps: '[{run: "kubectl set image deploy/web main=acme/web:2"}]',
    },
    manifests: serverYaml('web', { container: `${HALF_A_CORE}, ${PRE_STOP}` }),
    fix: ['limits', 'requests'],
  },
  {
    name: 'requests without a CPU limit overload a node',
    fields: {
      images: '[{match: acme/web, request: {cpu: 75ms}}]',
      overload: '{cpuPercent: 90}',
      expect: alwaysYaml('nodes.all(n, ready(n))'),
    },
    manifests: serverYaml('web', { container: 'resources: {requests: {cpu: 3}}' }),
    fix: ['requests', 'limits'],
  },
]

test.each(INCIDENTS)('$name', async ({ name, fields, manifests, fix: [before, after] }) => {
  const broken = { ...DEFAULT_FIELDS, ...fields }
  const fixed = Object.fromEntries(Object.entries(broken).map(([field, text]) => [field, text.replace(before, after)]))
  const { verdicts, text } = runCheckWithAdviceLaws(broken, manifests)
  expect(verdicts, text).toEqual(['broken'])
  await expect(snapshotText(text)).toMatchFileSnapshot(
    `testdata/incidents/${name.toLowerCase().replaceAll(' ', '-')}.txt`,
  )
  expect(runCheckWithAdviceLaws(fixed, manifests.replace(before, after))).toMatchObject({
    text: '',
    verdicts: ['held'],
  })
})
