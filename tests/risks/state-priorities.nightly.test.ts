import { expect, test } from 'vitest'
import { expectSavedCheckToProve } from './fixtures.ts'
import { appOf, fixedByName, risksOfType, stateRisksIn, workload } from './state-fixtures.ts'

const container = { resources: { requests: { memory: '200Mi' } } }
const spec = { replicas: 2 }

const priorityClass = (more = {}) => ({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name: 'urgent' },
  value: 1000,
  ...more,
})

const urgent = { priorityClassName: 'urgent' }

test('a workload without a class is preempted, if it has requests', async () => {
  const files = appOf(
    priorityClass(),
    workload('Deployment', 'plain', { spec, container }),
    workload('Deployment', 'ranked', { spec, container, pod: urgent }),
    workload('Deployment', 'small', { spec }),
  )
  const found = await stateRisksIn(files)
  expect(fixedByName(found, 'no-priority')).toEqual({ plain: true })
  await expectSavedCheckToProve(files, found, risksOfType(found, 'no-priority')[0]!)
})

test('a DaemonSet without a class loses its place, and the class of a DaemonSet threatens no workload', async () => {
  const files = appOf(
    priorityClass(),
    workload('Deployment', 'plain', { spec, container }),
    workload('DaemonSet', 'logs', { container }),
    workload('DaemonSet', 'network', { container, pod: urgent }),
  )
  const found = await stateRisksIn(files)
  expect(fixedByName(found, 'no-priority')).toEqual({})
  expect(fixedByName(found, 'daemon-without-priority')).toEqual({ logs: true })
  await expectSavedCheckToProve(files, found, risksOfType(found, 'daemon-without-priority')[0]!)
})

test('Pods that are older than the default class are preempted, unless they name it', async () => {
  const found = await stateRisksIn(
    appOf(priorityClass({ globalDefault: true }), workload('Deployment', 'plain', { spec, container })),
  )
  expect(fixedByName(found, 'no-priority')).toEqual({ plain: true })
  expect(found.report.experiments[0]!.condition?.evidence).toContain('globalDefault')
})
