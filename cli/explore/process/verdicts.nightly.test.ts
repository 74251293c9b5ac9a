/** What a run of a real process is blamed for, and how its failure is described. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { parse } from 'yaml'
import { clusterFrom } from '../../../engine/index.ts'
import { failureOf } from './failure.ts'
import { prepareWorld } from './prepare.ts'
import { explorationFrom } from './read.ts'
import { referenceOf } from './reference.ts'
import { runOnce } from './run.ts'

const parent = mkdtempSync(join(tmpdir(), 'kubefold-verdicts-'))
afterAll(() => rmSync(parent, { recursive: true }))

const create = { name: 'create', run: 'kubectl create configmap wanted --from-literal=level=info' }
const change = { name: 'change', run: `kubectl patch configmap wanted -p '{"data":{"level":"debug"}}'` }

async function prepare({ env = {}, cluster = {}, ...fields }) {
  const exploration = {
    apiVersion: 'kubefold/v1',
    kind: 'Exploration',
    controller: {
      command: [process.execPath, 'operator.mjs'],
      serviceAccount: 'default/op',
      env: { ...env, METRICS_PORT: '$(METRICS_PORT)' },
      metrics: 'http://127.0.0.1:$(METRICS_PORT)',
    },
    install: ['install.yaml'],
    cluster: { nodes: 1, ...cluster },
    steps: [create],
    // The metrics show when the operator is idle, so no verdict depends on the length of a wait.
    timing: { quiet: '10ms', patience: '10ms' },
    ...fields,
  }
  const spec = explorationFrom(exploration, join(import.meta.dirname, 'testdata/verdicts'))
  return { ...(await prepareWorld(spec)), logs: { parent, files: 0 } }
}

const faultFreeFailure = async (fields) => failureOf(await runOnce(await prepare(fields), {}), 1, 1)

async function problemsAt(point, fields = {}) {
  const prepared = await prepare(fields)
  const faultFree = await runOnce(prepared, {})
  expect(faultFree.problems).toEqual([])
  const run = await runOnce(prepared, { point, reference: referenceOf(prepared.spec, [faultFree]) })
  expect(run.firedAt).toBeDefined()
  return run.problems.map(({ text }) => text)
}

test.each(['env', 'file'])('a crash leaves a Pod on the old %s', async (USE) => {
  const write = { verb: 'update', resource: 'secrets', object: 'default/copy', occurrence: 1 }
  const point = { fault: 'ControllerCrash', step: 'change', ...write }
  expect(await problemsAt(point, { env: { USE }, steps: [create, change] })).toEqual([
    expect.stringMatching(/^Pod default\/app runs on old configuration.*Secret default\/copy changed \(level\)/),
  ])
})

test('a shared run that fails before its next fault is judged as a run of the previous one', async () => {
  const prepared = await prepare({ steps: [create, change] })
  const reference = referenceOf(prepared.spec, [await runOnce(prepared, {})])
  const failing = await prepare({ steps: [create, { ...change, run: 'false' }] })
  const point = { fault: 'WatchDelay', step: 'create', resource: 'configmaps' }
  const write = { verb: 'update', resource: 'secrets', object: 'default/copy', occurrence: 1 }
  const laterPoints = [{ fault: 'ServerError', step: 'change', ...write }]
  const run = await runOnce(failing, { point, laterPoints, reference })
  expect(run).toMatchObject({ point, earlierPoints: [], firedAt: expect.any(Number) })
  expect(run.timeline.map(({ text }) => text)).toContain('change (again, because it failed)')
})

test('the log of a shared run is named after its last fault', async () => {
  const prepared = await prepare({ steps: [create, change] })
  const reference = referenceOf(prepared.spec, [await runOnce(prepared, {})])
  const delay = (step) => ({ fault: 'WatchDelay', step, resource: 'configmaps' })
  const { logFile } = await runOnce(prepared, { point: delay('create'), laterPoints: [delay('change')], reference })
  expect(logFile).toContain('002-shared-run-ending-with-WatchDelay-of-configmaps-in-step-change.log')
  expect(readFileSync(logFile, 'utf8')).toContain('started')
})

test('a restart has fired even if no read was stale', async () => {
  const prepared = await prepare({})
  const reference = referenceOf(prepared.spec, [await runOnce(prepared, {})])
  const point = { fault: 'StaleControllerRestart', step: 'create', cacheStep: 'create', cacheFrom: 'first write' }
  const run = await runOnce(prepared, { point, reference })
  expect([...run.notes]).toEqual([expect.stringContaining('tested only the restart')])
  expect(failureOf(run, 1, 1)).toMatchObject({
    hasFired: true,
    cause: expect.stringMatching(/^missed-events/),
    log: expect.arrayContaining([expect.stringContaining('-- FAULT --')]),
  })
})

test('a client may pause for longer than the patience before it lists again', async () => {
  expect(await problemsAt({ fault: 'WatchDrop', step: 'create', resource: 'configmaps' })).toEqual([])
})

test('a `when` condition that came and went during the downtime requires nothing', async () => {
  const steps = [create, { name: 'delete', run: 'kubectl delete configmap wanted' }]
  const copied = parse(`{ when: "configmaps.exists(c, c.metadata.name == 'wanted')", then: "secrets.size() > 0" }`)
  const point = { fault: 'ControllerCrash', step: 'create', untilStep: 'delete' }
  expect(await problemsAt(point, { steps, expect: [copied] })).toEqual([])
})

test('a missing rule for finalizers is named, and the log file is not cut', async () => {
  const { problems, logFile } = await faultFreeFailure({
    cluster: { admissionPlugins: ['OwnerReferencesPermissionEnforcement'] },
  })
  expect(problems).toEqual([expect.stringContaining('resources: [configmaps/finalizers], verbs: [update]')])
  expect(readFileSync(logFile, 'utf8')).toHaveLength(5001)
})

test("what the cluster lacks comes first, and the error of a step names the user's file", async () => {
  const steps = [
    { name: 'storage', apply: ['storage.yaml'] },
    { name: 'invalid', apply: ['storage.yaml', 'invalid.yaml'] },
  ]
  expect((await faultFreeFailure({ steps })).problems).toEqual([
    expect.stringContaining('StorageClass "standard" does not exist'),
    expect.stringContaining('Pod default/db is not scheduled'),
    expect.stringMatching(/error when creating ".*verdicts\/invalid\.yaml"/),
  ])
})

test("cluster.storageClasses provides kind's class", async () => {
  const { world } = await prepare({
    cluster: { storageClasses: ['standard'] },
    install: ['install.yaml', 'storage.yaml'],
  })
  const { get, run } = clusterFrom(world)
  expect(get('pod', 'db').status.phase).toBe('Running')
  expect(run('kubectl get storageclass').out).toContain('standard (default)')
})
