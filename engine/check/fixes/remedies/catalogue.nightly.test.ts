import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { fixesSection } from '../../../../cli/check/report/html/fixes.ts'
import { reportText } from '../../../../cli/check/report/text.ts'
import { deployment, service } from '../../../../tests/helpers/check-fixtures.ts'
import { inScenarios, search, searchIn } from '../../../../tests/helpers/fix-search.ts'
import { fixHeadline, remedyItems, verificationLines } from '../../report/results/fix-wording.ts'

const PORT = 'ports: [{name: http, containerPort: 80}],'
const PROBE = 'readinessProbe: {tcpSocket: {port: 80}},'
const HOOK = 'lifecycle: {preStop: {sleep: {seconds: 5}}},'
const documents = (...texts) => texts.filter(Boolean).join('---\n')
const single = (extra = '', name = 'web') =>
  deployment({ name, replicas: 1, container: `${PORT} ${PROBE} ${HOOK} ${extra}` })
const inNamespace = (text, namespace) =>
  text.replaceAll('metadata: {name: web', `metadata: {namespace: ${namespace}, name: web`)
const claim = (mode) =>
  `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: {accessModes: [${mode}], resources: {requests: {storage: 1Gi}}}\n`
const MOUNT = 'volumeMounts: [{name: data, mountPath: /data}],'
const VOLUME = 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]'
const autoscaler = (name = 'web') =>
  `apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: web}\nspec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: ${name}}, maxReplicas: 5}\n`
const ingress = (annotations = '') =>
  `apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: web, annotations: {${annotations}}}\nspec: {rules: [{host: chat.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}\n`
const variable = (value) => `env: [{name: URL, value: "${value}"}],`
const STUCK = documents(claim('ReadWriteOnce'), deployment({ replicas: 1, container: MOUNT, pod: VOLUME }))

test('a rollout that is stuck on a ReadWriteOnce claim says why Recreate is not offered', async () => {
  const { fix, names, found } = await inScenarios('rollout', STUCK)
  expect(names).toEqual([])
  expect(fix.unfixed[0].reason).toMatch(/is ReadWriteOnce\. The Recreate strategy .* downtime/)
  expect(fixesSection({ fixSearch: found })).toMatchObject({ count: 0, isShownWithoutCount: true })
})

/** Applies the diff of a fix that `--fix` leaves to the user. */
function patchedByHand(text, { patches }) {
  const cwd = mkdtempSync(join(tmpdir(), 'kubefold-patch-'))
  try {
    writeFileSync(join(cwd, 'app.yaml'), text)
    execFileSync('git', ['apply'], { cwd, input: `${patches.flatMap(({ lines }) => lines).join('\n')}\n` })
    return readFileSync(join(cwd, 'app.yaml'), 'utf8')
  } finally {
    rmSync(cwd, { recursive: true })
  }
}

/** Its fix is not written, because the rollout would stop the only Pod at the autoscaler's minimum. */
const STOPS_WHEN_DEPLOYED = {
  kind: 'Deployment',
  replicas: 2,
  mode: 'ReadWriteMany',
  strategy: '{rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}',
  budget: '',
  container: [],
  others: [autoscaler()],
  scenario: 'node-loss',
}

test('the search never throws, and the workloads that it calls fixed pass', { timeout: 120_000 }, async () => {
  const shapes = fc.record({
    kind: fc.constantFrom('Deployment', 'Deployment', 'StatefulSet', 'DaemonSet'),
    replicas: fc.integer({ min: 1, max: 3 }),
    mode: fc.constantFrom('', '', 'ReadWriteOnce', 'ReadWriteOncePod', 'ReadWriteMany'),
    strategy: fc.constantFrom('{}', '{type: Recreate}', '{rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}'),
    budget: fc.constantFrom('', 'minAvailable: 1', 'maxUnavailable: 0'),
    container: fc.subarray([PORT, PROBE, HOOK, 'livenessProbe: {tcpSocket: {port: 80}},']),
    others: fc.subarray([service(), autoscaler()]),
    scenario: fc.constantFrom('rollout', 'drain', 'node-loss'),
  })
  const property = fc.asyncProperty(
    shapes,
    async ({ kind, replicas, mode, strategy, budget, container, others, scenario }) => {
      const fields = {
        Deployment: `replicas: ${replicas}\n  strategy: ${strategy}`,
        StatefulSet: `replicas: ${replicas}\n  serviceName: web`,
        DaemonSet: 'minReadySeconds: 0',
      }
      const workload = deployment({ container: [...container, mode && MOUNT].join(' '), pod: mode && VOLUME })
        .replace('Deployment', kind)
        .replace('replicas: 2', fields[kind])
      const limit =
        budget &&
        `apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\nspec: {${budget}, selector: {matchLabels: {app: web}}}\n`
      const text = documents(workload, mode && claim(mode), limit, ...others)
      const searched = await inScenarios(scenario, text)
      const { fix } = searched
      if (!fix || fix.unfixed.length > 0) return
      const { after, paths } = fix.notWritable ? await inScenarios(scenario, patchedByHand(text, fix)) : searched
      if (fix.notWritable) expect([...searched.paths, ...paths]).toEqual([])
      const findings = after().applications.flatMap((one) => one.findings)
      expect(findings.filter(({ rule }) => rule.startsWith('scenario-'))).toEqual([])
    },
  )
  await fc.assert(property, { numRuns: 31, examples: [[STOPS_WHEN_DEPLOYED]] })
})

describe('a second replica', () => {
  const drained = (...texts) => inScenarios('drain', documents(...texts))

  test.each([
    ['set replicas: 2 and search again', [inNamespace(documents(single(), service()), 'staging')]],
    ['set minReplicas: 2', [inNamespace(documents(single(), service(), autoscaler()), 'staging')]],
    [
      'non-production copy of',
      [
        single('', 'web-dev'),
        service('web-dev'),
        inNamespace(deployment({ container: `${PORT} ${PROBE} ${HOOK}` }), 'prod'),
      ],
    ],
    ['sets sessionAffinity', [single(), service('web', 'sessionAffinity: ClientIP')]],
    ['has the annotation', [single(), service(), ingress('nginx.ingress.kubernetes.io/affinity: cookie')]],
    ['names its host chat.example.com', [single(variable('wss://chat.example.com/ws')), service(), ingress()]],
    ['add --namespace shop', [single(), service(), inNamespace(autoscaler(), 'shop')]],
    ['add --namespace shop', [single(), inNamespace(service(), 'shop')]],
    ['Correct its spec.scaleTargetRef', [single('', 'website'), service('website'), autoscaler('webiste')]],
  ])('is declined with the reason: %s', async (reason, texts) => {
    const { names, fix } = await drained(...texts)
    expect(names).toEqual([])
    expect(fix.unfixed[0].reason).toContain(reason)
  })

  test.each([
    ['a shared store', [single(variable('redis://cache.example.com')), service('web', 'sessionAffinity: ClientIP')]],
    ['a WebSocket URL to another host', [single(variable('wss://feed.example.org')), service(), ingress()]],
    ['a workload called test', [single('', 'test'), service('test')]],
  ])('is offered with %s', async (_title, texts) => {
    expect((await drained(...texts)).names).toContain('replicas')
  })

  test('goes to production, and not to its copy in staging', async () => {
    const { fix, found } = await drained(
      ...['staging', 'prod'].map((one) => inNamespace(documents(single(), service()), one)),
    )
    expect(fix.remedies).toMatchObject([{ workload: 'Deployment prod/web', remedy: 'replicas' }])
    expect(fixHeadline({ fixSearch: found })).toContain('Still failing: Deployment staging/web')
  })

  test('goes to the production folder only', async () => {
    const app = documents(single(), service())
    const kustomization = 'resources: [app.yaml]\n'
    const files = {
      'dev/app.yaml': app,
      'prod/app.yaml': app,
      'dev/kustomization.yaml': kustomization,
      'prod/kustomization.yaml': kustomization,
    }
    const { fixes } = await search(files, '--scenarios=drain')
    expect(fixes.filter(({ remedies }) => remedies.length > 0).map(({ name }) => name)).toEqual(['prod'])
  })

  test('is repeated above the verdict once it is written', async () => {
    const { fix, found, after } = await drained(single(), service())
    const risks = /sessions in memory.*files or (a )?database inside.*scheduled jobs.*revert the files/
    expect(fix.remedies[0].toConfirm).toMatch(risks)
    const report = after()
    const textOf = (fixSearch) => reportText({ ...report, fixSearch }, { color: false, readSource: () => undefined })
    const written = { ...found, written: ['app.yaml'] }
    const [reminder, verdict] = textOf(written).trimEnd().split('\n').slice(-2)
    expect(reminder).toContain('--fix wrote for Deployment default/web')
    expect(reminder).toMatch(risks)
    expect(verdict).toMatch(/^Passed/)
    expect(textOf(found)).not.toContain('--fix wrote')
    expect(textOf({ ...written, fixes: [{ ...fix, notWritable: 'it is a chart' }] })).not.toContain('--fix wrote')
  })

  test.each([
    ['{requests: {cpu: 8, memory: 50Gi}}', 'run 2 replicas (each new Pod requests cpu: 8, memory: 50Gi)'],
    [
      '{requests: {cpu: 100m}, limits: {cpu: 1, memory: 1Gi}}',
      'run 2 replicas (each new Pod requests cpu: 100m, memory: 1Gi)',
    ],
    ['{}', 'run 2 replicas'],
  ])('states what it requests with the resources %s', async (resources, summary) => {
    expect((await drained(single(`resources: ${resources}`), service())).fix.remedies[0].summary).toBe(summary)
  })

  test('is left to the user with the Recreate strategy, who can then search again', async () => {
    const recreated = (replicas) =>
      single().replace('replicas: 1', `replicas: ${replicas}\n  strategy: {type: Recreate}`)
    const searched = (replicas) => inScenarios('drain,rollout', documents(recreated(replicas), service()))
    expect((await searched(1)).fix.unfixed[0].reason).toContain('If two can run, set replicas: 2 and search again')
    expect((await searched(2)).names).toEqual(['strategy'])
  })

  test.each([
    ['overlays/staging', '.', []],
    ['overlays/staging', 'overlays/staging', []],
    ['test/shop', 'test/shop', ['replicas']],
    ['tmp/test/shop', './tmp/test/shop/', ['replicas']],
  ])('in the overlay %s, checked as %s, gives %j', async (folder, path, expected) => {
    const files = {
      [`${folder}/app.yaml`]: documents(single(), service()),
      [`${folder}/kustomization.yaml`]: 'resources: [app.yaml]\n',
    }
    const { names, fixes } = await searchIn(path, files, '--scenarios=drain')
    expect(fixes).toHaveLength(1)
    expect(names).toEqual(expected)
  })

  test('asks for confirmation once, and the flag that it names leaves it out', async () => {
    const app = documents(single(), service())
    const { fix } = await drained(app)
    expect(remedyItems(fix)[0].details.at(-1)).toContain('--skip-remedy replicas')
    expect(verificationLines(fix).join()).not.toContain('--skip-remedy')
    const skipped = await inScenarios('drain', app, {}, '--skip-remedy=budget,replicas')
    expect(skipped.fix).toMatchObject({ remedies: [], unfixed: [{ reason: '--skip-remedy leaves out replicas' }] })
    await expect(inScenarios('drain', app, {}, '--skip-remedy=replica')).rejects.toThrow('Did you mean "replicas"?')
  })
})

test('a probe keeps the timeout of the liveness probe, and its summary names the port as the patch does', async () => {
  const fixed = (extra) => inScenarios('rollout', documents(deployment({ container: `${PORT} ${extra}` }), service()))
  const { text } = await fixed('livenessProbe: {httpGet: {port: 80}, timeoutSeconds: 7, initialDelaySeconds: 30}')
  expect(text.match(/timeoutSeconds: 7/g)).toHaveLength(2)
  expect((await fixed('')).fix.remedies[0].summary).toContain('on port "http" (80)')
})

test('a sleep names its version unless one is given, and a written fix does not repeat its assumptions', async () => {
  const app = documents(deployment({ container: `${PORT} ${PROBE}` }), service())
  const { fix, found } = await inScenarios('rollout', app)
  expect(verificationLines(fix, found).join()).toMatch(/rests on.*Kubernetes 1\.30/)
  expect(verificationLines(fix, { ...found, written: ['app.yaml'] }).join()).not.toContain('rests on')
  expect((await inScenarios('rollout', app, {}, '--kubernetes-version=1.31')).fix.caveats).toEqual([])
})
