import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { imageOf, manifest, runBriefly, workload } from '../../checks/exhaustive-fixtures.ts'

const WEB = workload('web', { kind: 'StatefulSet', replicas: 1 })
const HAS_MAP = "configmaps.exists(c, c.metadata.name == 'a')"
const CREATE = { after: '1s', run: 'kubectl create configmap a' }
const DELETE = { after: '2s', run: 'kubectl delete configmap a' }

function brokenFinding(spec: object, objects: readonly object[] = []) {
  const { findings } = runBriefly(spec, objects)
  expect(findings).toMatchObject([{ rule: 'check-broken', severity: 'error' }])
  return findings[0]
}

test.each([
  [{ never: HAS_MAP }, [CREATE, DELETE], 'forbidden-state', 'violation lasted 2s, as the API server saw it'],
  [{ never: HAS_MAP }, [CREATE], 'forbidden-state', 'violation had not ended'],
  [{ always: `!${HAS_MAP}` }, [CREATE, DELETE], 'false-condition', 'was false for 2s, as the API server saw it'],
  [{ always: `!${HAS_MAP} && runningPods().size() == 0` }, [CREATE, DELETE], 'false-condition', 'was false for 2s.'],
  [{ always: `!${HAS_MAP}` }, [CREATE], 'false-condition', 'was still false 2m0s later'],
  [{ eventually: HAS_MAP, after: 'deployed', within: '500ms' }, [CREATE], 'missed-deadline', 'became true 500ms later'],
  [{ eventually: HAS_MAP, within: '1s' }, [], 'missed-deadline', 'was still false 15m0s later'],
])('the violation of %j is followed to its end (case %#)', (expectation, steps, type, words) => {
  const { cause, because } = brokenFinding({ steps, expect: [expectation] })
  expect(cause.length.type).toBe(type)
  expect(because).toContainEqual(expect.stringContaining(words))
})

const crash = (duration: string) => ({ after: '1s', fault: 'NodeCrash', target: 'node-1', duration })
const SCALE_DOWN = { after: '1s', run: 'kubectl scale statefulset/web --replicas 0' }
const [WITHOUT_SERVICE] = WEB

test.each([
  ["answers('web:80')", crash('1s'), WEB, /Requests failed for \d/],
  ["answers('web:80')", SCALE_DOWN, WEB, /Requests still failed/],
  ['ready', crash('1m'), WEB, /some or all requests to Service default\/web would have failed for \d/],
  ['pods.ready().size() == 1', SCALE_DOWN, [WITHOUT_SERVICE], /had no Pod that was running and ready for at least/],
  [
    'pods.ready().size() == 1',
    { ...SCALE_DOWN, run: 'kubectl scale statefulset/web --replicas 2' },
    WEB,
    /every endpoint of Service default\/web kept/,
  ],
])('with "always: %s" and %j, the finding says what clients saw', (always, step, objects, expected) => {
  expect(brokenFinding({ steps: [step], duration: '9s', expect: [{ always }] }, objects).because.join('\n')).toMatch(
    expected,
  )
})

test('the finding has the name and the purpose of the expectation, and no empty part', () => {
  const named = brokenFinding({ expect: [{ name: 'up', because: 'users wait', always: 'false' }] })
  expect([named.message, named.because[0]]).toEqual(['expectation "up" is broken: always false', 'Because: users wait'])
  const plain = brokenFinding({ expect: [{ always: 'false' }] })
  expect([plain.because[0], plain.because.at(-1), plain.fix]).toEqual([
    'No cause was found for this violation.',
    'Reproduce it with --seed 1.',
    undefined,
  ])
})

const NO_MATCH = { after: '0s', run: 'kubectl label pods -l app=none a=b' }
const MISSING_FIELD = 'pods.all(p, p.spec.hostNetwork)'

test.each([
  [MISSING_FIELD, [], undefined, 'has()'],
  [MISSING_FIELD, [NO_MATCH], 'matched nothing', 'mayFail'],
  [`${MISSING_FIELD} && jobs.all(j, true)`, [], 'always empty', 'has()'],
  ["answers('wbe:80')", [NO_MATCH], 'no Service "wbe"', '"web"'],
])('for %s after %j, a mistake in the Check is a likelier cause than the manifests', (eventually, steps, note, fix) => {
  const finding = brokenFinding({ steps, expect: [{ eventually, within: '1s' }] }, WEB)
  expect(finding.because.find((line) => line.startsWith('Note:'))).toEqual(note && expect.stringContaining(note))
  expect([...finding.because, finding.fix].join('\n')).toContain(fix)
})

test.each([
  [{ fault: 'ContainerCrash', target: 'app=web' }, 'single-replica'],
  [{ run: 'kubectl scale statefulset/web --replicas 2' }, 'ready-too-early'],
  [{ run: 'kubectl delete pod web-0' }, 'single-replica'],
])('a refused connection after %j has the cause %s', (step, type) => {
  const steps = [
    { name: 'slow', after: '0s', image: imageOf('web'), startup: '3s' },
    { after: '1s', ...step },
  ]
  const spec = { images: [{ match: imageOf('web') }], steps, duration: '9s', expect: [{ always: "answers('web:80')" }] }
  expect(brokenFinding(spec, WEB).rootCause.type).toBe(type)
})

test.each([
  ["'get', '/metrics'", '{nonResourceURLs: ["/metrics"], verbs: [get]}]}`. Add ClusterRoleBinding'],
  ["'list', 'pods'", 'resources: [pods], verbs: [list]}]}`. Add RoleBinding'],
  ["'get', 'pods', {'name': 'web'}", 'resources: [pods], verbs: [get], resourceNames: [web]'],
  ["'create', 'pods', {'name': 'web'}", 'resources: [pods], verbs: [create]}'],
  ["'create', 'pods/exec', {'name': 'web'}", 'resources: [pods/exec], verbs: [create], resourceNames: [web]'],
])('the rule that is advised for can(%s) has resourceNames only where RBAC can match them', (request, rule) => {
  const expectation = { always: `can('serviceaccount:default/a', ${request})` }
  const { cause, fix } = brokenFinding({ expect: [expectation] }, [manifest('v1', 'ServiceAccount', 'a')])
  expect([cause.root.type, cause.length.type]).toEqual(['rbac-no-binding', 'forbidden-state'])
  expect(fix).toContain(rule)
  expect(fix).toContain('the same run violates no expectation')
})
