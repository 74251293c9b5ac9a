import { expect, test } from 'vitest'
import type { Pod } from '../../api/types.generated.ts'
import { drawForSeed } from '../../std/draw.ts'
import { handle } from '../handle.ts'
import type { Request, Response } from '../request.ts'
import { newApiServer } from '../server.ts'
import '../../parts/index.ts'

const ADMIN = { name: 'admin', groups: ['system:masters'] }

/** Overrides the client's defaults. `namespace: undefined` addresses a cluster-scoped resource. */
type TestRequest = Partial<Omit<Request, 'namespace'>> & Pick<Request, 'verb'> & { namespace?: string | undefined }

/** A client whose requests all happen in the same second. */
function client(): (request: TestRequest) => Response {
  let server = newApiServer()
  return (request) => {
    const whole = { resource: 'pods', namespace: 'ns', user: ADMIN, userAgent: 'test/1', trusted: true, ...request }
    const [next, response] = handle(server, whole as Request, { now: 10, draw: drawForSeed(1) })
    server = next
    return response
  }
}

const BODY = { metadata: { generateName: 'web-' }, spec: { containers: [{ name: 'main', image: 'nginx' }] } }

function setUp(): ReturnType<typeof client> {
  const send = client()
  send({ verb: 'create', resource: 'namespaces', namespace: undefined, body: { metadata: { name: 'ns' } } })
  send({ verb: 'create', resource: 'serviceaccounts', body: { metadata: { name: 'default' } } })
  return send
}

test('Pods created from one body share their spec but have distinct identities', () => {
  const send = setUp()
  const [one, other] = [1, 2].map(() => send({ verb: 'create', body: BODY }).body as Pod)
  expect(one!.spec).toBe(other!.spec)
  expect(one!.metadata.name).not.toBe(other!.metadata.name)
  expect(one!.metadata.uid).not.toBe(other!.metadata.uid)
  expect(Number(other!.metadata.resourceVersion)).toBe(Number(one!.metadata.resourceVersion) + 1)
})

test('a change in the store invalidates the cached result', () => {
  const send = setUp()
  send({ verb: 'create', body: BODY })
  const urgent = { metadata: { name: 'urgent' }, value: 7, globalDefault: true }
  send({ verb: 'create', resource: 'priorityclasses.scheduling.k8s.io', namespace: undefined, body: urgent })
  expect(send({ verb: 'create', body: BODY }).body).toMatchObject({
    spec: { priority: 7, priorityClassName: 'urgent' },
  })
  send({ verb: 'delete', resource: 'namespaces', namespace: undefined, name: 'ns' })
  expect(send({ verb: 'create', body: BODY }).code).toBe(403)
})

test('a new LimitRange and a changed ServiceAccount invalidate the cached result', () => {
  const send = setUp()
  send({ verb: 'create', body: BODY })
  const limits = [{ type: 'Container', default: { cpu: '1' } }]
  send({ verb: 'create', resource: 'limitranges', body: { metadata: { name: 'cpu' }, spec: { limits } } })
  const limited = send({ verb: 'create', body: BODY }).body as Pod
  expect(limited.spec!.containers[0]!.resources?.limits).toEqual({ cpu: '1' })
  const imagePullSecrets = [{ name: 'registry' }]
  send({ verb: 'patch', patchType: 'merge', resource: 'serviceaccounts', name: 'default', body: { imagePullSecrets } })
  expect(send({ verb: 'create', body: BODY }).body).toMatchObject({ spec: { imagePullSecrets } })
})
