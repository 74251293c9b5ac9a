/** A database on the data of another version. PostgreSQL's message is that of 15.18, and MySQL's are from public reports. */
import { expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'
import { lazy } from '../../engine/std/cache.ts'
import { provenChain } from '../diagnosis/evidence.ts'
import { output, pod } from './fixtures.ts'

const base = lazy(() => cluster({ nodes: 1 }))

test.each([
  ['postgres', '14 15', 'initialized by PostgreSQL version 14, which is not compatible with this version 15.'],
  ['postgres', '9.6 9.5', 'initialized by PostgreSQL version 9.6,'],
  ['postgres', '14.2 15 14-alpine', undefined],
  ['mysql', '5.7 8.0 8.4 9.1', undefined],
  ['mysql', '8.0.40 8.4.6 8.0.40', 'Cannot downgrade from 80406 to 80040'],
  ['mysql', '8.0.40 9.1', 'Cannot upgrade from 80040 to 90100'],
  ['mysql', '8.0 5.7', 'ibdata1 are 0x4800'],
  ['mysql', '8.0 8', undefined],
  ['postgres', '14 9 15', 'initialized by PostgreSQL version 14,'],
  ['mysql', '8.0 8 9.1', undefined],
])('%s with the tags %s in turn', (name, tags, error) => {
  const subject = base().fork()
  const env = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((variable) => ({ name: variable, value: 'secret' }))
  const volumeMounts = [{ name: 'data', mountPath: name === 'mysql' ? '/var/lib/mysql' : '/var/lib/postgresql/data' }]
  for (const tag of tags.split(' ')) {
    subject.apply(
      pod('db', {
        container: { image: `${name}:${tag}`, env, volumeMounts },
        volumes: [{ name: 'data', emptyDir: {} }],
      }),
    )
    subject.advance('1m')
  }
  expect(output(subject, 'kubectl get pod db')).toContain(error ? '0/1' : '1/1')
  if (tags === '8.0 8') expect(output(subject, 'kubectl logs db')).toContain('does not model whether mysql:8 can read')
  if (!error) return
  expect(output(subject, 'kubectl logs db')).toContain(error)
  const object = { resource: 'pods', kind: 'Pod', namespace: 'default', name: 'db' }
  expect(provenChain(subject.world(), { type: 'object', object }).at(-1)?.cause.type).toBe('app-data-of-other-version')
})
