import { expect, test } from 'vitest'
import { filesToSave } from './lesson-files.ts'

const FILES = [
  { name: 'web.yaml', text: 'one' },
  { name: 'base/kustomization.yaml', text: 'resources: [pod.yaml]' },
  { name: 'prod/kustomization.yaml', text: 'resources: [../base]' },
  { name: 'web.yaml', text: 'two' },
]

const textsFor = (command: string, earlier: number, saved: readonly string[] = []) =>
  filesToSave(command, FILES, earlier, () => saved).map(({ text }) => text)

test('a command needs the latest earlier version of the files that it names', () => {
  expect([0, 1, 4].map((earlier) => textsFor('kubectl apply -f ./web.yaml', earlier))).toEqual([[], ['one'], ['two']])
  expect(textsFor('kubectl get pods', 4)).toEqual([])
})

test('a directory brings its files and the files that they name', () => {
  expect(textsFor('kubectl apply -k prod/', 4)).toEqual(['resources: [../base]', 'resources: [pod.yaml]'])
  expect(textsFor('docker build -t app .', 4)).toHaveLength(3)
})

test.each([
  ['is already saved', 4, ['two'], []],
  ['was replaced by another version', 1, ['one', 'two'], ['one']],
  ['was edited by the learner', 4, ['two', 'edited'], []],
  ['was written by the learner', 1, ['own'], []],
  ['has a new version after an edit', 4, ['one', 'edited'], ['two']],
])('a file that %s', (_title, earlier, saved, expected) => {
  expect(textsFor('cat web.yaml', earlier, saved)).toEqual(expected)
})
