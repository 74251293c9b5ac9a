/** Each mistake in `show.actors` and `show.records` gets a message with its place. */
import { expect, test } from 'vitest'
import { readFigure } from './read.ts'

const FIGURE = {
  apiVersion: 'kubefold/v1',
  kind: 'Figure',
  title: 'Test',
  cluster: { nodes: 2 },
  buttons: [{ name: 'go', label: 'Go' }],
}

const read = (show: object): ReturnType<typeof readFigure> => readFigure(JSON.stringify({ ...FIGURE, show }))

test('a name is short for an actor with its defaults', () => {
  expect(read({ actors: ['kubelet'] })).toMatchObject({ figure: { show: { actors: [{ name: 'kubelet', when: {} }] } } })
})

test.each([
  [{ actors: ['kublet'] }, 'show.actors[0]'],
  [{ actors: [{ name: 'kubelet', acts: ['reboot'] }] }, 'show.actors[0].acts[0]'],
  [{ actors: ['user', 'kubelet', 'scheduler', 'kube-proxy'] }, 'show.actors'],
  [{ actors: [{ name: 'kubelet', when: { redy: 1 } }] }, 'show.actors[0].when: there is no "redy"'],
  [{ actors: [{ name: 'scheduler', downIf: { redy: 1 } }] }, 'show.actors[0].downIf: there is no "redy"'],
  [{ actors: ['kubelet'], groups: [{ label: 'Old', pods: 'app=web' }] }, 'a kubelet is drawn on its node'],
  [{ actors: ['kubelet'], board: false }, 'a kubelet is drawn on the board'],
  [{ records: [['secrets']] }, 'show.records[0][0]'],
  [{ records: [['pods']], board: false }, '"records" are drawn on the board'],
  [{ nodeLabel: 'Your machine' }, 'show.nodeLabel: the cluster has several nodes'],
])('%j is refused', (show, problem) => {
  expect(read(show)).toContain(problem)
})
