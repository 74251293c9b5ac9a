import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { getObject } from '../../../etcd/store.ts'
import { checkChange } from '../../changes/check-change.ts'
import { application } from '../../load/argocd/fixtures.ts'
import { configMap, deployment, load } from '../../load/discovery/fixtures.ts'
import { deliveryOf } from '../../load/steps/kubectl.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { checkAndInstallApplication } from '../../plain-check/application.ts'
import { planCluster } from '../setup/plan.ts'
import { runSteps } from './run-steps.ts'

const OPTIONS = { environment: { config: DEFAULT_CONFIG, existing: [] }, seed: 1, lints: [{ all: false }] }

const STATIC = { ...OPTIONS, isStatic: true }

const appOf = (files) => load(files).applications.findLast(({ path }) => /(^|\/)app(\/|$)/.test(path))

const plain = (...documents) => ({ 'app/all.yaml': documents.join('---\n') })

const chart = (...documents) => ({
  'app/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'app/templates/all.yaml': documents.join('---\n'),
})

const argo = (spec, files) => ({
  ...files,
  'argo/shop.yaml': application('shop', 'path: app', spec.replace(/^/gm, '  ')),
})

const flux = (spec, ...documents) => ({
  ...plain(...documents),
  'clusters/prod/shop.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: shop, namespace: flux-system}
spec: {interval: 10m, path: ./app, targetNamespace: shop, sourceRef: {kind: GitRepository, name: flux-system}, ${spec}}
`,
})

const annotated = (document, annotations) =>
  document
    .replace(/^metadata:\n/m, `metadata:\n  annotations: {${annotations}}\n`)
    .replace(/^metadata: \{/m, `metadata: {annotations: {${annotations}}, `)

const job = (name, container = '', pod = '', spec = '') => `apiVersion: batch/v1
kind: Job
metadata: {name: ${name}}
spec:
  ${spec}
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, ${container || 'image: example.com/migrate:1'}}]
      ${pod}
`

const ACCOUNT = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web}\n'
const WEB = deployment('web', 'example.com/web:1')
const RELABELLED = WEB.replaceAll('app: web', 'app: shop')

const claim = (size) =>
  `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: ${size}}}}\n`

/** Installs `before`, and performs the steps to `after`, or those of its removal. */
function deliver(before, after, isStatic = true) {
  const old = appOf(before)
  const { history } = checkAndInstallApplication(old, { ...OPTIONS, isStatic, writesAsTool: true }).installation
  const next = after ? appOf(after) : old
  const delivery = deliveryOf(next)
  const { manifests, assumptions } = delivery.render?.('upgrade', history.world) ?? next
  const steps = after ? delivery.steps('upgrade', old.manifests, manifests) : delivery.removalSteps(old.manifests)
  const setup = planCluster(manifests, OPTIONS, history.world, false)
  const delivered = runSteps(history, steps, { substitutes: setup.substitutes, setup })
  const { world } = delivered.history
  return {
    ...delivered,
    assumptions: assumptions.map(({ message }) => message),
    elapsed: world.now - history.world.now,
    errors: delivered.failures.map(({ finding }) => `${finding.place.line} ${finding.message}`),
    deleted: delivered.deletions.map(
      ({ manifest, isRecreated }) => titleOf(manifest) + (isRecreated ? ' recreated' : ''),
    ),
    left: delivered.leftBehind.map(({ manifest, reason }) => `${titleOf(manifest)}: ${reason}`),
    texts: delivered.log.map(({ text }) => text),
    old: (resource, key) => getObject(history.world.server.store, resource, key),
    get: (resource, key) => getObject(world.server.store, resource, key),
  }
}

const installed = (files, isStatic = false) =>
  checkAndInstallApplication(appOf(files), { ...OPTIONS, isStatic }).result.findings.map(
    ({ severity, rule, message }) => `${severity} ${rule} ${message}`,
  )

describe('kubectl apply', () => {
  test('removes a field that the new revision lacks, and leaves a removed object behind', () => {
    const result = deliver(plain(configMap('a', '{x: one, z: two}'), configMap('b')), plain(configMap('a', '{x: one}')))
    expect(result.get('configmaps', 'default/a').data).toEqual({ x: 'one' })
    expect(result.left).toEqual(['ConfigMap default/b: kubectl apply does not delete objects'])
  })

  test('names the label that makes a claim template differ', () => {
    const set = (version) =>
      `${WEB.replace('Deployment', 'StatefulSet')}  volumeClaimTemplates:
  - metadata:
      name: data
      labels:
        helm.sh/chart: db-${version}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`
    const { errors, failures } = deliver(plain(set(1)), plain(set(2)))
    expect(errors).toEqual([
      '19 spec.volumeClaimTemplates is immutable, and the label "helm.sh/chart" in spec.volumeClaimTemplates[0].metadata.labels changes from "db-1" to "db-2"',
    ])
    expect(failures[0].finding.fix).toContain('--cascade=orphan')
  })

  test('does not print the values of a Job that cannot change, and replaces one that has expired', () => {
    const withValue = (value, spec) =>
      plain(job('once', `image: example.com/a:1, env: [{name: A, value: ${value}}]`, '', spec))
    const { errors, failures } = deliver(withValue('first-word'), withValue('second-word'))
    expect(errors).toEqual(['9 spec.template is immutable, and spec.template.spec.containers[0].env[0].value changes'])
    expect(JSON.stringify(failures[0].finding)).not.toContain('-word')
    const ttl = 'ttlSecondsAfterFinished: 60'
    expect(deliver(withValue('first', ttl), withValue('second', ttl))).toMatchObject({ errors: [], deleted: [] })
  })

  test('lets a claim grow but not shrink, although without nodes it is not bound', () => {
    expect(deliver(plain(claim('2Gi')), plain(claim('3Gi'))).errors).toEqual([])
    expect(deliver(plain(claim('2Gi')), plain(claim('1Gi'))).errors).toEqual([
      '4 spec.resources.requests.storage cannot be decreased, and it changes from "2Gi" to "1Gi"',
    ])
  })

  test('tells a change of a substituted field from the substitution itself', () => {
    const storageClass = (provisioner, more = '') =>
      plain(
        `apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: fast}\nprovisioner: ${provisioner}\n${more}`,
        claim('1Gi'),
      )
    const before = storageClass('a.example.com')
    expect(deliver(before, storageClass('a.example.com', 'allowVolumeExpansion: true\n')).errors).toEqual([])
    expect(deliver(before, storageClass('b.example.com')).errors).toEqual([
      '4 provisioner is immutable, and it changes from "a.example.com" to "b.example.com"',
    ])
  })

  test('creates an object with generateName, and notes that apply would not', () => {
    const generated = plain(configMap('a').replace('name:', 'generateName:'))
    const { errors, findings } = deliver(generated, generated)
    expect(errors).toEqual([])
    expect(findings.map(({ message }) => message)).toEqual([
      'kubectl cannot apply an object that has generateName and no name',
    ])
  })

  test('only Argo CD is known to fail on an object that outgrows the last-applied annotation', () => {
    const small = plain(configMap('a'))
    const large = plain(configMap('a', `{x: ${'x'.repeat(270_000)}}`))
    expect(deliver(small, large).errors).toEqual([])
    expect(deliver(argo('', small), argo('', large)).failures[0].finding.fix).toContain('ServerSideApply=true')
  })
})

describe('a Flux Kustomization', () => {
  test('writes nothing of a stage whose dry run fails, unless force recreates the object', () => {
    const before = [WEB, configMap('a', '{x: old}')]
    const after = [RELABELLED, configMap('a', '{x: new}')]
    const refused = deliver(flux('prune: true', ...before), flux('prune: true', ...after))
    expect(refused.errors).toEqual([expect.stringContaining('spec.selector is immutable')])
    expect(refused.failures[0].finding.fix).toContain('kustomize.toolkit.fluxcd.io/force')
    expect(refused.get('configmaps', 'shop/a').data.x).toBe('old')
    const forced = deliver(flux('prune: true', ...before), flux('prune: true, force: true', ...after))
    expect(forced).toMatchObject({ errors: [], deleted: ['Deployment shop/web recreated'] })
  })

  test('follows the annotations prune, ssa and reconcile', () => {
    const marked = (name, mark, value) =>
      annotated(configMap(name, `{x: ${value}}`), `kustomize.toolkit.fluxcd.io/${mark}`)
    const kept = (value) => [marked('once', 'ssa: IfNotPresent', value), marked('off', 'reconcile: disabled', value)]
    const before = flux('prune: true', ...kept('old'), marked('safe', 'prune: Disabled', 'old'), configMap('gone'))
    const result = deliver(before, flux('prune: true', ...kept('new')))
    expect(result.deleted).toEqual(['ConfigMap shop/gone'])
    expect(result.left).toEqual(['ConfigMap shop/safe: it is marked with kustomize.toolkit.fluxcd.io/prune: disabled'])
    expect(['once', 'off'].map((name) => result.get('configmaps', `shop/${name}`).data.x)).toEqual(['old', 'old'])
  })

  test.each([
    ['prune: true', 1],
    ['prune: false', 0],
    ['prune: false, deletionPolicy: Delete', 1],
    ['prune: true, deletionPolicy: Orphan', 0],
    ['prune: true, suspend: true', 0],
  ])('with %s, its removal deletes %i object', (spec, count) => {
    const { deleted, left } = deliver(flux(spec, configMap('a')))
    expect([deleted.length, left.length]).toEqual([count, 1 - count])
  })

  test('waits for the rollout until its timeout', () => {
    const broken = deployment('web', 'example.com/web:2', 'resources: {requests: {cpu: "900"}}')
    const { failures, elapsed } = deliver(
      flux('prune: true', WEB),
      flux('prune: true, wait: true, timeout: 1m', broken),
      false,
    )
    expect(failures.map(({ cause }) => cause)).toEqual(['timeout'])
    expect(elapsed).toBe(60_000)
  })
})

describe('Argo CD', () => {
  const PRUNING = 'syncPolicy: {automated: {prune: true}}'
  const options = (document, text) => annotated(document, `argocd.argoproj.io/sync-options: '${text}'`)
  const wave = (document, number) => annotated(document, `argocd.argoproj.io/sync-wave: '${number}'`)
  const keep = (document) => annotated(document, 'helm.sh/resource-policy: keep')

  test('runs phases and waves in order, with Helm hooks among them, and prunes in reverse', () => {
    const after = plain(
      annotated(job('post'), 'helm.sh/hook: post-install'),
      wave(configMap('second'), 2),
      configMap('first'),
      annotated(job('pre'), 'helm.sh/hook: pre-upgrade, helm.sh/hook-delete-policy: hook-succeeded'),
      annotated(job('test'), 'helm.sh/hook: test'),
    )
    const before = plain(configMap('early'), wave(configMap('late'), 1), options(configMap('last'), 'PruneLast=true'))
    const result = deliver(argo(PRUNING, before), argo(PRUNING, after))
    expect(result.texts.filter((text) => !text.includes('waits')).map((text) => /shop\/(\w+)/.exec(text)[1])).toEqual([
      ...['pre', 'late', 'first', 'early', 'second', 'last', 'post'],
    ])
    expect(result.get('jobs.batch', 'shop/pre')).toBeUndefined()
  })

  test.each([
    ['', configMap('a'), 'is synced manually'],
    ['syncPolicy: {automated: {}}', configMap('a'), 'does not set syncPolicy.automated.prune'],
    [PRUNING, options(configMap('a'), 'Prune=false'), 'Prune=false'],
  ])('with "%s", a removed object stays', (spec, removed, reason) => {
    const result = deliver(argo(spec, plain(removed, ACCOUNT)), argo(spec, plain(ACCOUNT)))
    expect(result).toMatchObject({ deleted: [], left: [expect.stringContaining(reason)] })
  })

  test('Prune=confirm stops the sync', () => {
    const before = argo(PRUNING, plain(options(configMap('a'), 'Prune=confirm'), ACCOUNT))
    expect(deliver(before, argo(PRUNING, plain(ACCOUNT)))).toMatchObject({
      deleted: [],
      errors: [expect.stringContaining('Prune=confirm')],
    })
  })

  const CREATING = 'syncPolicy: {syncOptions: [CreateNamespace=true]}'

  test('a destination Namespace that nothing creates is a warning', () => {
    expect(installed(argo('', plain(ACCOUNT)), true)).toEqual([
      expect.stringMatching(/^warning missing-object .*Namespace shop/),
    ])
    expect(installed(argo(CREATING, plain(ACCOUNT)), true)).toEqual([])
  })

  test('resource-policy and Delete=false protect against the finalizer, but not against pruning', () => {
    const spec = 'syncPolicy: {automated: {prune: true}, syncOptions: [CreateNamespace=true]}'
    const files = argo(spec, plain(keep(configMap('a')), options(configMap('b'), 'Delete=false'), ACCOUNT))
    expect(deliver(files, argo(PRUNING, plain(ACCOUNT))).deleted).toEqual(['ConfigMap shop/a', 'ConfigMap shop/b'])
    expect(deliver(files).deleted).toEqual([])
    const finalized = files['argo/shop.yaml'].replace(
      'argocd}',
      'argocd, finalizers: [resources-finalizer.argocd.argoproj.io]}',
    )
    expect(deliver({ ...files, 'argo/shop.yaml': finalized }).deleted).toEqual(['ServiceAccount shop/web'])
  })

  test('Replace alone does not change an immutable field, and with Force it recreates the object', () => {
    const sync = (text) => deliver(argo('', plain(WEB)), argo('', plain(options(RELABELLED, text))))
    expect(sync('Replace=true').failures.map(({ cause }) => cause)).toEqual(['immutable'])
    expect(sync('Replace=true,Force=true')).toMatchObject({ errors: [], deleted: ['Deployment shop/web recreated'] })
  })

  test('Force deletes an object for an invalid change too, and only client-side apply restores it', () => {
    const valid = configMap('a', '{x: old}')
    const invalid = configMap('a', "{'b@d': new}")
    const sync = deliver(argo('', plain(valid)), argo('', plain(options(invalid, 'Force=true'))))
    expect(sync.errors).toEqual([expect.stringContaining('a valid config key')])
    expect(sync.get('configmaps', 'shop/a').data).toEqual({ x: 'old' })
    expect(deliver(flux('force: true', valid), flux('force: true', invalid)).deleted).toEqual(['ConfigMap shop/a'])
  })

  test('a switch to server-side apply removes the fields of the client-side one', () => {
    const spec = 'syncPolicy: {syncOptions: [ServerSideApply=true, PrunePropagationPolicy=orphan]}'
    const result = deliver(
      argo('', plain(configMap('a', '{x: one, z: two}'))),
      argo(spec, plain(configMap('a', '{x: one}'))),
    )
    expect(result.get('configmaps', 'shop/a').data).toEqual({ x: 'one' })
    expect(result.assumptions).toEqual(['sets the sync option PrunePropagationPolicy=orphan, which is not modelled'])
  })

  test.each([
    ['jsonPointers: [/data/key]', '', false],
    ['jsonPointers: [/data/key]', 'RespectIgnoreDifferences=true', true],
    [`jqPathExpressions: ['.data["key"]']`, 'RespectIgnoreDifferences=true', true],
  ])('lookup finds nothing, and %s with "%s" keeps a random value: %s', (rule, option, isKept) => {
    const value = '{{ (lookup "v1" "ConfigMap" "shop" "a").data | default dict | dig "key" (randAlpha 8) }}'
    const spec = `syncPolicy: {syncOptions: [${option}]}\nignoreDifferences: [{kind: ConfigMap, ${rule}}]`
    const files = argo(spec, chart(configMap('a', `\n  key: ${value}`)))
    const { old, get } = deliver(files, files)
    expect(get('configmaps', 'shop/a').data.key === old('configmaps', 'shop/a').data.key).toBe(isKept)
  })

  test('a first installation creates a Pod and a custom resource after the later wave that they need', () => {
    const pod =
      'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {serviceAccountName: web, containers: [{name: a, image: example.com/a:1}]}\n'
    const crd = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: as.a.io}
spec: {group: a.io, scope: Namespaced, names: {kind: A, plural: as}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, required: [spec], properties: {spec: {type: object}}}}}]}
`
    const custom = 'apiVersion: a.io/v1\nkind: A\nmetadata: {name: a}\n'
    expect(installed(argo(CREATING, plain(pod, custom, wave(ACCOUNT, 1), wave(crd, 1))), true).sort()).toEqual([
      expect.stringMatching(/^error hook-failed .*ServiceAccount shop\/web does not exist yet/),
      expect.stringMatching(/^error invalid-manifest spec: Required/),
    ])
  })

  test('retries and the hooks that are not run are assumptions', () => {
    const hooks = [
      annotated(job('alert'), 'argocd.argoproj.io/hook: SyncFail'),
      annotated(job('bye'), 'helm.sh/hook: post-delete'),
    ]
    const files = argo('syncPolicy: {retry: {limit: 3}}', plain(ACCOUNT, ...hooks))
    expect(deliver(files, files).assumptions).toEqual([
      'sets syncPolicy.retry, which is not modelled: a failed sync is not retried',
      'is a SyncFail hook, which is not modelled: it was not run',
    ])
    expect(checkChange(appOf(files), undefined, { before: STATIC, after: STATIC }).result.assumptions).toMatchObject([
      { subject: 'Job shop/bye', message: 'is a PostDelete hook, which is not modelled: it was not run' },
    ])
  })

  test('a first installation stops at a wave that needs a later one', () => {
    const reader = deployment('web', 'example.com/web:1', 'envFrom: [{configMapRef: {name: a}}]')
    expect(installed(argo(CREATING, plain(reader, wave(configMap('a'), 1))))).toEqual([
      expect.stringMatching(/^error hook-failed .*ConfigMap shop\/a does not exist yet, so its Pod cannot start/),
    ])
    expect(installed(argo(CREATING, plain(wave(reader, 2), wave(configMap('a'), 1))))).toEqual([])
  })
})

describe('hooks', () => {
  const hook = (document, events, more = '') => annotated(document, `helm.sh/hook: '${events}', ${more}`)
  const MIGRATION = job('migrate', '', 'serviceAccountName: web')
  const EARLY = "helm.sh/hook-weight: '-1'"

  test.each([true, false])(
    'a hook lacks what the release creates later, and the rest is still checked (static: %s)',
    (isStatic) => {
      const files = chart(hook(MIGRATION, 'pre-install'), ACCOUNT, WEB.replace('replicas: 1', 'replicas: -1'))
      expect(installed(files, isStatic)).toEqual([
        expect.stringMatching(/^error invalid-manifest spec.replicas/),
        'error hook-failed spec.template.spec.serviceAccountName: ServiceAccount default/web does not exist yet, so its Pod cannot be created and the pre-install hook never finishes',
      ])
    },
  )

  test('an object may be an early hook and part of the release too', () => {
    expect(installed(chart(hook(MIGRATION, 'pre-install'), ACCOUNT, hook(ACCOUNT, 'pre-install', EARLY)))).toEqual([])
  })

  test('a workload cannot use a hook that has been deleted', () => {
    const account = hook(ACCOUNT, 'pre-install', 'helm.sh/hook-delete-policy: hook-succeeded')
    expect(installed(chart(account, `${WEB}      serviceAccountName: web\n`), true)).toEqual([
      expect.stringMatching(
        /^error hook-failed .*is a hook that Helm deletes when it has succeeded, so no Pod can start/,
      ),
    ])
  })

  test('a hook that waits for a Service of the release only works after it', () => {
    const service =
      'apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: web}, ports: [{port: 80}]}\n'
    const waiter = job('wait', 'image: busybox:1.36, command: [sh, -c, "until nc -z web 80; do sleep 20; done"]')
    expect(installed(chart(hook(waiter, 'pre-install'), WEB, service))).toEqual([
      'warning hook-failed the pre-install hook does not finish within 5m0s, so Helm does not continue',
    ])
    expect(installed(chart(hook(waiter, 'post-install'), WEB, service))).toEqual([])
  })

  test('a failing hook stops the upgrade at once', () => {
    const failing = job('migrate', 'image: busybox:1.36, command: [sh, -c, "exit 3"]', '', 'backoffLimit: 0')
    const result = deliver(chart(WEB), chart(WEB, hook(failing, 'pre-upgrade'), configMap('a')), false)
    expect(result.errors).toEqual([expect.stringContaining('fails with exit code 3; the pre-upgrade hook fails')])
    expect(result.get('configmaps', 'default/a')).toBeUndefined()
    expect(result.elapsed).toBeLessThan(30_000)
  })

  test('a hook does not fail for what is not simulated', () => {
    const pod =
      'apiVersion: v1\nkind: Pod\nmetadata: {name: once}\nspec: {restartPolicy: OnFailure, containers: [{name: a, image: example.com/a:1, ports: [{containerPort: 80}]}]}\n'
    const remote = job('fetch', 'image: busybox:1.36, command: [wget, "http://db.example.com/schema"]')
    const result = deliver(
      chart(WEB),
      chart(WEB, hook(pod, 'pre-upgrade'), hook(remote, 'pre-upgrade'), configMap('a')),
      false,
    )
    expect(result.errors).toEqual([])
    expect(result.get('configmaps', 'default/a')).toBeDefined()
  })

  test('an upgrade finds the hooks of the installation deleted as their policy says', () => {
    const files = chart(
      hook(job('migrate'), 'pre-install,pre-upgrade', 'helm.sh/hook-delete-policy: hook-succeeded'),
      WEB,
    )
    const { old, errors } = deliver(files, files, false)
    expect(old('jobs.batch', 'default/migrate')).toBeUndefined()
    expect(errors).toEqual([])
  })
})
