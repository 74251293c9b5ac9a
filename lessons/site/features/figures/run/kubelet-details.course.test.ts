/** What a figure shows of a container that is still starting. */
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { readFigure } from '../file/read.ts'
import { startFigure } from './commands.ts'
import { frameOf } from './frame.ts'

test('a CPU limit lengthens the start-up that a Pod shows', () => {
  const result = readFigure(
    JSON.stringify({
      apiVersion: 'kubefold/v1',
      kind: 'Figure',
      title: 'Start-up',
      cluster: { images: [{ match: 'example.com/shop', startup: '5s', cpu: { startup: '1' } }] },
      prepare: [
        'kubectl create deployment web --image=example.com/shop --port=80 --replicas=0',
        'kubectl set resources deployment web --limits=cpu=250m',
        'kubectl scale deployment web --replicas=1',
        'sleep 12',
      ],
      buttons: [{ name: 'list', label: 'List', steps: ['kubectl get pods'] }],
      show: { pods: ['ports'] },
    }),
  )
  if (typeof result === 'string') throw new Error(result)
  expect(frameOf(startFigure(result.figure)).pods).toMatchObject([{ details: [{ startup: 20_000 }] }])
})
