import { expect, test } from 'vitest'
import { mainNamespaceOf } from './main-namespace.ts'

test.each([
  [['Service db/a', 'Service shop/b', 'Service shop/c', 'ClusterRole d'], 'shop'],
  [['Service shop/a', 'Service db/b'], undefined],
  [['Role kube-system/a', 'Role kube-system/b', 'Service shop/c'], 'shop'],
  [['Role kube-system/a'], 'kube-system'],
  [['Namespace db', 'Service shop/a'], undefined],
])('the main namespace of %j is %s', (titles, expected) => expect(mainNamespaceOf(titles)).toBe(expected))
