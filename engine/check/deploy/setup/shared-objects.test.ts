import { expect, test } from 'vitest'
import { titleOf } from '../../model/objects/identity.ts'
import { barePod, claim, core, inventoryOf } from '../fixtures.ts'
import { sharedObjects } from './shared-objects.ts'
import '../../../parts/index.ts'

test('referenced objects and namespace limits are copied from other applications, but claims are not', () => {
  const input = inventoryOf(
    barePod('a', {
      container: { volumeMounts: [{ name: 'login' }, { name: 'data' }] },
      pod: {
        serviceAccountName: 'db',
        volumes: [
          { name: 'login', secret: { secretName: 'db' } },
          { name: 'data', persistentVolumeClaim: { claimName: 'db' } },
        ],
      },
    }),
    core('ServiceAccount', 'db'),
  )
  const others = inventoryOf(
    core('Secret', 'db'),
    core('ServiceAccount', 'db'),
    claim('db'),
    core('LimitRange', 'a'),
    core('LimitRange', 'a.shop'),
  )
  expect(sharedObjects(input, input, others).map(titleOf)).toEqual(['Secret default/db', 'LimitRange default/a'])
})
