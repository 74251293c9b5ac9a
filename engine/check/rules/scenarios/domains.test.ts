import { expect, test } from 'vitest'
import { nodes } from '../../../cluster/presets/cluster.ts'
import { NO_NODES, startCluster } from '../../deploy/apply/start.ts'
import { applyValid, manifestsOf, pod } from '../fixtures.ts'
import { nodeDomains } from './domains.ts'
import '../../../parts/index.ts'

function podOn(node, kind, owner, index) {
  const ownerReferences = [{ apiVersion: 'apps/v1', kind, name: owner, uid: owner, controller: true }]
  return { ...pod({}, { nodeName: `node-${node}` }), metadata: { name: `${owner}-${index}`, ownerReferences } }
}

/** Each workload is given as the numbers of the nodes of its Pods. */
function nodesToTry({ kind = 'StatefulSet', ...workloads }) {
  const pods = Object.entries(workloads).flatMap(([name, numbers]) =>
    numbers.map((node, index) => podOn(node, kind, name, index)),
  )
  const { world } = applyValid(manifestsOf(pods), startCluster(NO_NODES, 1, nodes(7))).history
  const subjects = Object.keys(workloads).map((name) => ({ workload: { kind, title: `${kind} default/${name}` } }))
  return nodeDomains({ world, subjects }).map(({ name }) => Number(name.replace('node-', '')))
}

test.each([
  ['up to six nodes that have Pods', { web: [1, 2, 3, 4, 5, 6] }, [1, 2, 3, 4, 5, 6]],
  ['of more, the fullest node of each workload', { web: [1, 2, 3, 3], db: [4, 5, 6, 7, 7] }, [3, 7]],
  ['one node for two workloads if it can', { web: [1, 2, 7, 7], db: [3, 4, 5, 6, 7] }, [7]],
  ['no node for a DaemonSet', { kind: 'DaemonSet', agent: [1, 2] }, []],
])('a scenario tries %s', (_title, input, expected) => {
  expect(nodesToTry(input)).toEqual(expected)
})
