import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { alwaysYaml, runTrafficCheck, serverYaml } from '../traffic/fixtures.ts'
import { isRunning, PINNED, valuesOf, ZONE_CRASH } from './fixtures.ts'

test('every zone that breaks an expectation is named, and the first has the counterexample', () => {
  const result = runTrafficCheck(
    { ...ZONE_CRASH, expect: alwaysYaml(`${isRunning('app=web')} && ${isRunning('app=db')}`) },
    PINNED,
  )
  expect(result.verdicts).toEqual(['broken'])
  expect(valuesOf(result)).toEqual(['zone a: held', 'zone b: broken', 'zone c: broken'])
  expect(result.findings).toHaveLength(1)
  expect(result.counterexample!.steps[0]).toContain('zone=b, all: true')
})

test.each(['fault: PodDeletion', "run: 'kubectl scale $workload -n $namespace --replicas=0'"])(
  '%s tells workloads with the same labels apart',
  (action) => {
    const other = serverYaml('web', { replicas: 1 }).replaceAll('{name: web}', '{name: web, namespace: shop}')
    const manifests = `${serverYaml('web')}${other}---\n{apiVersion: v1, kind: Namespace, metadata: {name: shop}}`
    const expected = alwaysYaml("pods.ready().exists(p, p.metadata.namespace == 'shop')")
    const result = runTrafficCheck({ steps: `[{forEach: workload, ${action}}]`, expect: expected }, manifests)
    expect(valuesOf(result)).toEqual(['Deployment default/web: held', 'Deployment shop/web: broken'])
  },
)
