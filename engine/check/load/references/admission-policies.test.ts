/** Which admission policies take effect in an environment, and when their denials rest on a guess. */
import { expect, test } from 'vitest'
import { nameOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { application, manifest } from '../fixtures.ts'
import { withAdmissionGuesses } from '../same-cluster/admission-guesses.ts'
import { boundPoliciesIn } from './admission-policies.ts'
import '../../../parts/index.ts'

const policy = (spec, binding = '', kind = 'ValidatingAdmissionPolicy') => [
  manifest(`${kind} policy`, `spec: {${spec}}`),
  manifest(`${kind}Binding binding`, `spec: {policyName: policy, ${binding}}`),
]
const checking = (expression) => `validations: [{expression: "${expression}"}]`
const bound = (...manifests) => boundPoliciesIn(indexManifests(manifests))
const FROM_CONFIG_MAP = 'paramKind: {apiVersion: v1, kind: ConfigMap}'
const PARAMETERS = [
  manifest('ConfigMap shop/a', 'metadata: {labels: {limits: cpu}}'),
  manifest('ConfigMap shop/b'),
  manifest('ConfigMap ops/a'),
]

test.each([
  ['', 'paramRef: {name: a}', []],
  [FROM_CONFIG_MAP, '', []],
  [FROM_CONFIG_MAP, 'paramRef: {name: a}', ['ConfigMap shop/a', 'ConfigMap ops/a']],
  [FROM_CONFIG_MAP, 'paramRef: {name: a, namespace: ops}', ['ConfigMap ops/a']],
  [FROM_CONFIG_MAP, 'paramRef: {selector: {}, namespace: shop}', ['ConfigMap shop/a', 'ConfigMap shop/b']],
  [FROM_CONFIG_MAP, 'paramRef: {selector: {matchLabels: {limits: cpu}}}', ['ConfigMap shop/a']],
  [FROM_CONFIG_MAP, 'paramRef: {name: c}', 'parameters-not-known'],
  ['paramKind: {apiVersion: example.com/v1, kind: Limits}', '', 'parameters-not-known'],
  [checking('has(request.userInfo)'), '', 'reads-user'],
])('a policy with {%s} and a binding with {%s} have the parameters %j', (spec, binding, expected) => {
  const [{ objects, obstacle }] = bound(...policy(spec, binding), ...PARAMETERS)
  expect(obstacle ?? objects.slice(0, -2).map((one) => titleOf(one.manifest))).toEqual(expected)
})

test('a binding takes effect only with a policy of its own kind', () => {
  const [validating] = policy('')
  const [mutating, binding] = policy('', '', 'MutatingAdmissionPolicy')
  expect(bound(validating, binding)).toEqual([])
  expect(bound(mutating, binding).map((one) => nameOf(one.binding))).toEqual(['binding'])
})

const selecting = (selector) => `matchResources: {namespaceSelector: {${selector}}}`
const READS_NAMESPACE = checking('has(namespaceObject.metadata.labels)')

test.each([
  [checking('true'), '', 'ConfigMap shop/a', false],
  [READS_NAMESPACE, '', 'ConfigMap shop/a', true],
  [READS_NAMESPACE, '', 'Database shop/a', true],
  [READS_NAMESPACE, '', 'ConfigMap ops/a', false],
  [READS_NAMESPACE, '', 'ClusterRole a', false],
  ['', selecting('matchLabels: {team: shop}'), 'ConfigMap shop/a', true],
  ['', selecting('matchExpressions: [{key: team, operator: Exists}]'), 'ConfigMap shop/a', true],
  ['', selecting('matchLabels: {kubernetes.io/metadata.name: shop}'), 'ConfigMap shop/a', false],
  [checking("'meta.helm.sh/release-name' in object.metadata.annotations"), '', 'ClusterRole a', true],
])('under a policy with {%s} and {%s}, the denial of %s rests on a guess: %s', (spec, binding, title, isGuess) => {
  const denied = manifest(title)
  const manifests = [...policy(spec, binding), manifest('ClusterRole shop'), denied]
  const [{ guesses = [] }] = withAdmissionGuesses(
    [application('web', manifests, { environment: 'prod' })],
    [manifest('Namespace ops')],
  )
  const explains = (object, name) =>
    guesses.some(({ mayCause }) =>
      mayCause({ object, message: '', because: [`with binding '${name}' denied request`] }),
    )
  expect(explains(titleOf(denied), 'binding')).toBe(isGuess)
  expect(explains(titleOf(denied), 'other')).toBe(false)
  expect(explains('Secret shop/other', 'binding')).toBe(false)
})
