/** The order in which a figure draws its Pods. */
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { readFigure } from '../file/read.ts'
import { startFigure } from './commands.ts'
import { frameOf } from './frame.ts'

const member = (name: string) => `kubectl run ${name} --image=nginx -l statefulset.kubernetes.io/pod-name=${name}`

test("a StatefulSet's members keep their order, even if another Pod is of an age between theirs", () => {
  const prepare = [member('db-10'), 'sleep 2', 'kubectl run web --image=nginx', 'sleep 2', member('db-2')]
  const buttons = [{ name: 'list', label: 'List', steps: ['kubectl get pods'] }]
  const result = readFigure(
    JSON.stringify({ apiVersion: 'kubefold/v1', kind: 'Figure', title: 'Order', warmUp: '1s', prepare, buttons }),
  )
  if (typeof result === 'string') throw new Error(result)
  expect(frameOf(startFigure(result.figure)).pods.map(({ name }) => name)).toEqual(['db-2', 'db-10', 'web'])
})
