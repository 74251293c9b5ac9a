import fc from 'fast-check'
import { expect, test } from 'vitest'
import { namespaceWith, TWINS } from '../../check/checks/generate/fixtures.ts'
import { apiObjects, cluster } from '../../index.ts'

const { where, whole, holed } = TWINS['init containers']

function admittedPodWith(policy: readonly object[]) {
  const base = cluster()
  base.apply([namespaceWith(), ...policy])
  const property = fc.property(apiObjects(base, 'pods', { namespace: 'shop', where }), (pod) => {
    expect(() => base.fork().apply(pod)).toThrow(/own rule 0/)
  })
  return fc.check(property, { numRuns: 30, seed: 1 }).counterexample?.[0]
}

test('a hole is found and shrunk, and the whole policy refuses every Pod', () => {
  const container = { name: expect.any(String), image: expect.any(String) }
  expect(admittedPodWith(holed)?.spec).toEqual({
    containers: [container],
    initContainers: [{ ...container, securityContext: { privileged: true } }],
  })
  expect(admittedPodWith(whole)).toBeUndefined()
})

test.each([
  ['pods', { where: 'object.spec.hostPid' }, /undefined field 'hostPid'/],
  [
    'pods',
    { where: 'object.spec.containers.exists(c, c.env.exists(e, c.env.filter(f, f.name == e.name).size() > 1))' },
    /server-side apply.*duplicate entries/s,
  ],
  ['configmaps', { where: 'false' }, /true for none/],
  ['pods', { namespace: 'defualt' }, /Did you mean "default"/],
  ['nodes', { namespace: 'default' }, /not namespaced/],
])('%s with %j is an error', (resource, options, message) => {
  expect(() => apiObjects(cluster(), resource, options)).toThrow(message)
})
