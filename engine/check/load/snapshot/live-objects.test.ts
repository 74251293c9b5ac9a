import { expect, test } from 'vitest'
import { object } from '../fixtures.ts'
import { snapshotWith } from './fixtures.ts'
import { knowledgeIn } from './live-objects.ts'

const SECRET = { kind: 'Secret', namespace: 'shop', name: 'db' }
const SECRETS = { kind: 'Secret', namespace: 'shop' }

test.each([
  [{}, 'not-asked'],
  [{ objects: [object('Secret shop/db')] }, 'read'],
  [{ absent: [SECRET] }, 'read'],
  [{ completeLists: [SECRETS] }, 'read'],
  [{ completeLists: [{ kind: 'Secret' }] }, 'read'],
  [{ completeLists: [SECRETS], present: [SECRET] }, 'not-asked'],
  [{ absent: [{ kind: 'Namespace', name: 'shop' }] }, 'read'],
  [
    {
      absent: [
        { kind: 'Namespace', name: 'other' },
        { kind: 'ClusterRole', name: 'shop' },
      ],
    },
    'not-asked',
  ],
  [{ completeLists: [{ kind: 'Namespace' }] }, 'read'],
  [{ completeLists: [{ kind: 'Namespace' }], objects: [object('Namespace shop')] }, 'not-asked'],
  [{ unread: [{ ...SECRET, failure: 'denied' }] }, 'unread'],
  [{ unread: [{ ...SECRETS, failure: 'denied' }] }, 'unread'],
])('what a snapshot with %j knows about the Secret shop/db', (fields, expected) =>
  expect(knowledgeIn(snapshotWith(fields))(SECRET)).toBe(expected),
)
