/** Journeys with the Tea Shop that are too long for a page of the manual. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { failuresOf } from './follow.ts'
import { type Step, stepsOf } from './steps.ts'

const run = (command: string, ...passages: string[]): Step => ({
  kind: 'command',
  line: 0,
  command,
  exitCode: 0,
  output: passages.join('…'),
})

const runFailing = (command: string, ...passages: string[]) => ({ ...run(command, ...passages), exitCode: 1 })

const file = (kind: 'save' | 'edit', path: string, ...lines: string[]): Step => ({
  kind,
  line: 0,
  file: path,
  text: `${lines.join('\n')}\n`,
})

const COPY = run('cp -r node_modules/kubefold/docs/examples/tea-shop/deploy .')

test('after init and an answer, risks --fix makes the Check of the quick start pass', {
  timeout: 900_000,
}, async () => {
  const page = readFileSync(new URL('../../docs/start-check.md', import.meta.url), 'utf8')
  const steps = [
    COPY,
    run('git init --quiet --initial-branch main && git add deploy && git commit --quiet --message "Add the Tea Shop"'),
    run(
      'kubefold risks deploy --verbose',
      'Keeps data: db.',
      'Found 3 main risks',
      '2. Common safeguards are missing: db has a single replica',
      '3. If /healthz of web calls db, the Pods of web are restarted and unready for 50s',
      'Does /healthz of web call db? This is asked because the liveness and readiness probes both use it.',
      "- {match: 'registry.example/tea-shop/web:*', paths: {/*: {calls: ['db:5432']}, /healthz: {}}}",
      'Drain             Harmed: db, web.\nNode loss         Harmed: db, web.',
      'Zone loss         Not tested: db, web (neither the manifests nor kubefold.yaml mention zones).',
      'Cluster services  Survived: db. Not tested: web',
    ),
    run('kubefold init', 'Wrote kubefold.yaml. It expects 0 objects from your cluster.\nWith it, the check passes.'),
    file(
      'edit',
      'kubefold.yaml',
      '-  - {match: "registry.example/tea-shop/web", listens: [8080]}',
      '+  - match: registry.example/tea-shop/web',
      '+    listens: [8080]',
      '+    startup: 5s',
      "+    paths: {/healthz: {}, /*: {calls: ['db:5432']}}",
    ),
    ...stepsOf(page).filter(({ kind }) => kind === 'save'),
    runFailing(
      'kubefold check checks',
      'Check release: 1 held, 1 broken; 4 runs.',
      'expectation is broken',
      'With this change, the same run violates no expectation.',
    ),
    run('kubefold risks deploy --fix', 'Wrote deploy/web.yaml.\nPatched web:'),
    run('git diff', '+            preStop:', '+                seconds: 5', '-  minAvailable: 2\n+  maxUnavailable: 1'),
    run('kubefold check deploy checks --strict', 'Check release: 2 held; 4 runs.', 'Passed.'),
  ]
  expect(await failuresOf(steps)).toEqual([])
})

test('render prints an overlay with its replicas, and masks its Secret', { timeout: 900_000 }, async () => {
  const steps = [
    COPY,
    file('save', 'deploy/kustomization.yaml', 'resources: [db.yaml, web.yaml]'),
    file('save', 'overlays/prod/kustomization.yaml', 'resources: [../../deploy]', 'replicas: [{name: web, count: 4}]'),
    run('kubefold render overlays/prod', '# Source: overlays/prod', "password: '***'", 'replicas: 4'),
  ]
  expect(await failuresOf(steps)).toEqual([])
})

const configWith = (existing: string): Step =>
  file('save', 'kubefold.yaml', 'apiVersion: kubefold/v1', 'kind: Config', `cluster: {existing: ${existing}}`)

const DEFAULT_CLASS = `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: ebs.csi.aws.com
volumeBindingMode: WaitForFirstConsumer
`

const ROLLBACK_TABLE = `Scenarios: stays available (outage) / finishes
  Workload                 rollback
  StatefulSet default/db   yes / yes
  Deployment default/web   yes / yes`

test('a new image can be rolled back', { timeout: 300_000 }, async () => {
  const steps = [
    COPY,
    run('git init --quiet --initial-branch main && git add deploy && git commit --quiet --message Add'),
    run("sed -i.bak 's/web:1.4/web:1.5/' deploy/web.yaml && rm deploy/web.yaml.bak"),
    run('kubefold check deploy --base main --scenarios rollback', ROLLBACK_TABLE),
  ]
  expect(await failuresOf(steps)).toEqual([])
})

test('cluster.existing must have the default StorageClass', { timeout: 300_000 }, async () => {
  const steps = [
    COPY,
    configWith('[]'),
    runFailing(
      'kubefold check deploy',
      'deploy/db.yaml:38:7: error: StatefulSet default/db: the claim has no storageClassName, and neither the input nor cluster.existing has a default StorageClass',
    ),
    file('save', 'platform/storage.yaml', DEFAULT_CLASS),
    configWith('[platform/]'),
    run('kubefold check deploy', 'Passed: 1 warning.'),
  ]
  expect(await failuresOf(steps)).toEqual([])
})

const NODE_CRASH = `apiVersion: kubefold/v1
kind: Check
metadata: {name: crash}
spec:
  manifests: [deploy/]
  steps:
  - {fault: NodeCrash, target: app=web, duration: 2m}
  expect:
  - always: pods.labelled('app=web').ready().size() >= 1`

test('only chance keeps a web server ready when the node of the other one crashes', { timeout: 300_000 }, async () => {
  const steps = [
    COPY,
    file('save', 'crash.yaml', NODE_CRASH),
    {
      ...run('kubefold check crash.yaml', 'Check crash: 1 undecided; 4 runs.', 'spread over nodes only by chance'),
      exitCode: 4,
    },
  ]
  expect(await failuresOf(steps)).toEqual([])
})
