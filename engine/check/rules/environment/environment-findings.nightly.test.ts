import { describe, expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../../tests/helpers/check-files.ts'
import { deployment } from '../../../../tests/helpers/check-fixtures.ts'
import { coverageOf } from '../../report/results/coverage.ts'
import { allFindings } from '../../report/results/findings.ts'

const object = (apiVersion, kind, name, spec, annotations = '') =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}, annotations: {${annotations}}}, spec: {${spec}}}`

const kustomization = (name) => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: ${name}, namespace: flux-system}
spec: {interval: 10m, prune: true, sourceRef: {kind: GitRepository, name: flux-system}, path: apps/${name}, targetNamespace: default}`

/** Flux deploys `api` to the cluster `prod`, and `web` to the given one. */
const repository = (api, web, cluster = 'prod') => ({
  'clusters/prod/api.yaml': kustomization('api'),
  [`clusters/${cluster}/web.yaml`]: kustomization('web'),
  'apps/api/app.yaml': `---\n${api}`,
  'apps/web/app.yaml': `---\n${web}`,
})

const inFolder = (folder, files) =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]))
const check = (files, ...flags) => checkFiles(files, '.', '--lint=all=off', ...flags)
const checkChange = (old, next) =>
  checkFiles({ ...inFolder('old', old), ...inFolder('new', next) }, 'new', '--base=old', '--lint=all=off')
const summary = (report) => allFindings(report).map(({ severity, rule }) => `${severity} ${rule}`)

const nodePort = (name, port, annotations) =>
  object('v1', 'Service', name, `type: NodePort, ports: [{port: 80, nodePort: ${port}}]`, annotations)

describe('conflicts', () => {
  const balanced = (name, port, annotations) =>
    object('v1', 'Service', name, `type: LoadBalancer, ports: [{port: ${port}}]`, annotations)
  const fixedIp = (name, port) =>
    object('v1', 'Service', name, `type: LoadBalancer, loadBalancerIP: 192.0.2.1, ports: [{port: ${port}}]`)
  const ingress = (name, path) =>
    object(
      'networking.k8s.io/v1',
      'Ingress',
      name,
      `rules: [{host: shop.example.com, http: {paths: [{path: ${path}, pathType: Prefix}]}}]`,
    )
  const route = (name, listener, rule) =>
    object(
      'gateway.networking.k8s.io/v1',
      'HTTPRoute',
      name,
      `parentRefs: [{name: edge, sectionName: ${listener}}], hostnames: [shop.example.com], rules: [{${rule}}]`,
    )
  const METALLB = 'metallb.io/loadBalancerIPs: 192.0.2.1'
  const SHARED = `${METALLB}, metallb.io/allow-shared-ip: edge`
  const WARNING = ['warning address-conflict']

  test.each([
    ['the same node port', nodePort('api', 30080), nodePort('web', 30080), ['error address-conflict']],
    ['different node ports', nodePort('api', 30080), nodePort('web', 30081), []],
    ['the same Service', nodePort('api', 30080), nodePort('api', 30080), ['warning shared-object']],
    [
      'an object that Flux only creates',
      nodePort('api', 30080),
      nodePort('api', 30080, 'kustomize.toolkit.fluxcd.io/ssa: IfNotPresent'),
      [],
    ],
    [
      'a Service that Flux skips',
      nodePort('api', 30080),
      nodePort('web', 30080, 'kustomize.toolkit.fluxcd.io/ssa: Ignore'),
      [],
    ],
    ['one loadBalancerIP and port', fixedIp('api', 80), fixedIp('web', 80), WARNING],
    ['one loadBalancerIP with different ports', fixedIp('api', 80), fixedIp('web', 81), []],
    ['one address of MetalLB', balanced('api', 80, METALLB), balanced('web', 81, METALLB), WARNING],
    ['a shared address of MetalLB', balanced('api', 80, SHARED), balanced('web', 81, SHARED), []],
    ['one port of a shared address', balanced('api', 80, SHARED), balanced('web', 80, SHARED), WARNING],
    [
      'an address of MetalLB with two sharing keys',
      balanced('api', 80, SHARED),
      balanced('web', 81, `${SHARED}-2`),
      WARNING,
    ],
    [
      'one address within an application',
      `${fixedIp('api', 80)}\n---\n${fixedIp('admin', 80)}`,
      fixedIp('web', 81),
      [],
    ],
    [
      'a nodePort of a ClusterIP Service',
      nodePort('api', 30080),
      nodePort('web', 30080).replace('NodePort', 'ClusterIP'),
      [],
    ],
    ['a hook', nodePort('api', 30080), nodePort('api', 30080, 'argocd.argoproj.io/hook: PreSync'), []],
    [
      'HTTPRoutes of Gateways in different namespaces',
      route('api', 'https, namespace: a', ''),
      route('web', 'https, namespace: b', ''),
      [],
    ],
    [
      'HTTPRoutes with different path types',
      route('api', 'https', 'matches: [{path: {type: Exact}}]'),
      route('web', 'https', ''),
      [],
    ],
    [
      'HTTPRoutes of another API group',
      ...['api', 'web'].map((name) => route(name, 'https', '').replace('gateway.networking.k8s.io', 'example.com')),
      [],
    ],
    ['one host and path', ingress('api', '/'), ingress('web', '/'), WARNING],
    ['one host with different paths', ingress('api', '/api'), ingress('web', '/'), []],
    [
      'the default match of an HTTPRoute',
      route('api', 'https', ''),
      route('web', 'https', 'matches: [{path: {value: /}}]'),
      WARNING,
    ],
    ['HTTPRoutes on different listeners', route('api', 'http', ''), route('web', 'https', ''), []],
    [
      'HTTPRoutes with different conditions',
      route('api', 'https', 'matches: [{method: POST}]'),
      route('web', 'https', ''),
      [],
    ],
  ])('%s', async (_, api, web, expected) => {
    const report = await check(repository(api, web), '--static')
    expect(summary(report).filter((line) => /conflict|shared/.test(line))).toEqual(expected)
  })

  test('two environments do not compete', async () => {
    expect(summary(await check(repository(nodePort('api', 30080), nodePort('web', 30080), 'dev')))).toEqual([])
  })

  test('a change fails for a new conflict with an unchanged application, and not for an old one', async () => {
    const conflicting = repository(nodePort('api', 30080), nodePort('web', 30080))
    const apart = repository(nodePort('api', 30081), nodePort('web', 30080))
    const annotated = repository(nodePort('api', 30080), nodePort('web', 30080, 'team: shop'))
    expect(summary(await checkChange(apart, conflicting))).toEqual(['error address-conflict'])
    expect(summary(await checkChange(conflicting, annotated))).toEqual([])
  })
})

describe('admission policies', () => {
  const API = 'admissionregistration.k8s.io/v1'
  const DEPLOYMENTS =
    'matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments]}]}'
  const documents = (...texts) => texts.join('\n---\n')
  const validating = (expression, policy = '', binding = '') =>
    documents(
      object(
        API,
        'ValidatingAdmissionPolicy',
        'limit',
        `${DEPLOYMENTS}, validations: [{expression: "${expression}"}], ${policy}`,
      ),
      object(
        API,
        'ValidatingAdmissionPolicyBinding',
        'limit',
        `policyName: limit, validationActions: [Deny], ${binding}`,
      ),
    )
  const ONE_REPLICA = validating('object.spec.replicas == 1')
  const WITH_PARAMETERS = validating(
    'object.spec.replicas <= int(params.data.max)',
    'paramKind: {apiVersion: v1, kind: ConfigMap}',
    'paramRef: {name: limits, namespace: default, parameterNotFoundAction: Deny}',
  )
  const limits = (max) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: limits}, data: {max: "${max}"}}`
  const MUTATION =
    'mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{spec: Object.spec{replicas: 1}}"}}]'
  const SETS_ONE_REPLICA = documents(
    object(API, 'MutatingAdmissionPolicy', 'shrink', `${DEPLOYMENTS}, reinvocationPolicy: Never, ${MUTATION}`),
    object(API, 'MutatingAdmissionPolicyBinding', 'shrink', 'policyName: shrink'),
  )
  const WEB = deployment({ replicas: 2 })
  const DENIED = /^(new\/)?apps\/web\/app.yaml.* error: Deployment default\/web.*ValidatingAdmissionPolicy 'limit'/

  test.each([
    ['a policy', ONE_REPLICA],
    ['a policy with parameters', documents(WITH_PARAMETERS, limits(1))],
  ])('%s rejects an object of another application', async (_, policies) => {
    expect(findingsText(await check(repository(policies, WEB), '--static'))).toMatch(DENIED)
  })

  test.each([
    ['parameters that allow the object', documents(WITH_PARAMETERS, limits(2)), []],
    ['a mutation that makes the object valid', documents(ONE_REPLICA, SETS_ONE_REPLICA), []],
    ['parameters that are not in the input', WITH_PARAMETERS, ['note policy-not-evaluated']],
    ['a policy about users', validating("request.userInfo.username == 'flux'"), ['note policy-not-evaluated']],
  ])('%s', async (_, policies, expected) => {
    expect(summary(await check(repository(policies, WEB)))).toEqual(expected)
  })

  const exempting = (key) =>
    validating(
      'false',
      '',
      `matchResources: {namespaceSelector: {matchExpressions: [{key: ${key}, operator: NotIn, values: [infra]}]}}`,
    )
  const withVariables = (name, files) => ({
    ...files,
    [`clusters/prod/${name}.yaml`]: kustomization(name).replace(
      'prune:',
      'postBuild: {substituteFrom: [{kind: Secret, name: vars}]}, prune:',
    ),
  })
  const argoApplication = (name) =>
    `---\n${object('argoproj.io/v1alpha1', 'Application', name, `project: default, source: {repoURL: "https://git.example.com/shop.git", path: apps/${name}}, destination: {name: in-cluster, namespace: default}`)}`
  const withArgoCd = (folder) => ({
    'prod/api.yaml': argoApplication('api'),
    [`${folder}/web.yaml`]: argoApplication('web'),
    'apps/api/app.yaml': `---\n${ONE_REPLICA}`,
    'apps/web/app.yaml': WEB,
  })

  test.each([
    ['the labels of an unknown Namespace', 'warning', repository(exempting('tier'), WEB)],
    ['the name of an unknown Namespace', 'error', repository(exempting('kubernetes.io/metadata.name'), WEB)],
    [
      'the labels of a known Namespace',
      'error',
      repository(documents(exempting('tier'), object('v1', 'Namespace', 'default', '')), WEB),
    ],
    [
      "Flux's labels",
      'warning',
      repository(validating("'kustomize.toolkit.fluxcd.io/name' in object.metadata.labels"), WEB),
    ],
    [
      'a made-up value',
      'warning',
      withVariables('web', repository(validating('object.spec.replicas == 7'), deployment({ replicas: `\${COUNT}` }))),
    ],
    [
      'a made-up value in the policy',
      'warning',
      withVariables('api', repository(validating(`object.metadata.name == '\${NAME}'`), WEB)),
    ],
    ['"in-cluster" of another folder', 'warning', withArgoCd('dev')],
    ['"in-cluster" of the same folder', 'error', withArgoCd('prod')],
  ])('a denial that depends on %s has the severity %s', async (_, severity, files) => {
    const report = await check(files)
    expect(summary(report).filter((line) => /^error|invalid-manifest/.test(line))).toEqual([
      `${severity} invalid-manifest`,
    ])
  })

  test('a change that only adds a policy checks the other applications', async () => {
    expect(findingsText(await checkChange(repository(limits(1), WEB), repository(ONE_REPLICA, WEB)))).toMatch(DENIED)
  })

  test('a policy that a change removes no longer applies', async () => {
    const old = repository(ONE_REPLICA, deployment({ replicas: 1 }))
    expect(summary(await checkChange(old, repository(limits(1), WEB)))).toEqual([])
  })

  test('a Kyverno policy is a gap that names the command', async () => {
    const report = await check(repository(object('kyverno.io/v1', 'ClusterPolicy', 'labels', ''), WEB), '--static')
    expect(coverageOf(report).leftOut).toContainEqual(
      expect.objectContaining({
        unit: 'object',
        reason: 'Kyverno policies are not evaluated',
        remedy: 'kubefold render . --environment clusters/prod | kyverno apply POLICY_FILES --resource -',
      }),
    )
  })
})
