import { expect, test } from 'vitest'
import { findingText } from '../../model/findings/finding.ts'
import { runCheckOf } from '../exhaustive-fixtures.ts'
import '../../../parts/index.ts'
import { accessOf } from '../../../conditions/functions/access.ts'
import { object, worldWith } from '../fixtures.ts'
import { explainAccess } from './explain-access.ts'

const BINDING = 'RoleBinding default/team (Role reader)'
const binding = () =>
  object('RoleBinding', 'team', {
    subjects: [{ kind: 'User', name: 'alice' }],
    roleRef: { kind: 'Role', name: 'reader' },
  })
const role = (rule = {}) =>
  object('Role', 'reader', { rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get'], ...rule }] })
const explain = (objects, resource = 'pods', options = {}, subject = 'user:alice') =>
  explainAccess(worldWith(...objects), accessOf([subject, 'get', resource, new Map(Object.entries(options))]))

function causeOfDenial(objects, subject, namespace = 'default') {
  const always = `can('${subject}', 'get', 'pods', {'namespace': '${namespace}'})`
  const { findings } = runCheckOf({ runs: 1, expect: [{ always }] }, [object('Namespace', 'shop'), ...objects], {
    skipsFixTrials: true,
  })
  return findings.map(findingText).join('\n')
}

test.each([
  ['RoleBinding `team` refers to Role `default/reader`, which does not exist', [], 'default'],
  ['RoleBinding `team` allows `get pods` only in its own namespace `default`', [role()], 'shop'],
  [
    'Role `reader` does not allow `get pods`: its rule has `resourceNames`',
    [role({ resourceNames: ['web'] })],
    'default',
  ],
  ['Role `reader` does not allow `get pods`: its rule has `verbs`', [role({ verbs: ['list'] })], 'default'],
  [
    'User `alice` is bound to Role `reader`, which has no rule',
    [role({ resources: ['secrets'], verbs: ['list'] })],
    'default',
  ],
])('access is denied because %s', (reason, roles, namespace) => {
  expect(causeOfDenial([binding(), ...roles], 'user:alice', namespace)).toContain(reason)
})

test.each([
  ['dev', 'Group `dev` is bound to Role `reader`, which has no rule'],
  ['dve', 'no binding names the group "dve"'],
])('the group %s is denied access because %s', (group, reason) => {
  const toGroup = { ...binding(), subjects: [{ kind: 'Group', name: 'dev' }] }
  const objects = [toGroup, role({ resources: ['secrets'], verbs: ['list'] })]
  expect(causeOfDenial(objects, `group:${group}`)).toContain(reason)
})

test.each([
  ['/metrics', {}, '/metrics'],
  ['nodes', {}, 'nodes at the cluster scope'],
  ['*', {}, '* in namespace "default"'],
  ['deployments/scale', { name: 'web' }, 'deployments.apps/scale "web" in namespace "default"'],
])('a denied request for %s is described in full', (resource, options, request) => {
  expect(explain([binding()], resource, options, 'user:bob').message).toBe(`User bob cannot get ${request}`)
})

test('allowed access names the binding that grants it', () => {
  expect(explain([binding(), role()])).toEqual({
    message: `User alice can get pods in namespace "default", through ${BINDING}`,
  })
})
