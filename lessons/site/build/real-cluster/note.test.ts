import { markdownToHtml } from 'satteri'
import { expect, test } from 'vitest'
import { newCluster } from '#engine/cluster/presets/cluster.ts'
import { teachingCommands } from '#engine/cluster/terminal/teaching-commands.ts'
import { isOwnProgram } from '../../session/chinese/own-commands.ts'
import { ownCommandMentions } from '../markdown/own-commands.ts'
import { transcriptInput } from '../markdown/transcript-input.ts'
import { lessonWith } from './fixtures.ts'
import { needsOfCommand } from './needs.ts'
import { noteOn } from './note.ts'
import { commandKeys } from './procedures.ts'

const COMMANDS = ['kubectl run web --image=nginx', 'kubectl get pods', 'kubectl delete pod web']

function note(commands, outcome = 'agreed', world = {}, language = 'en') {
  const lesson = lessonWith(COMMANDS)
  const results = { [lesson.name]: { commands: { [outcome]: commandKeys(lesson).join(' ') } } }
  return noteOn(lessonWith(commands, world), results, language).join(' ')
}

test('kind is named only if every command ran with the same exit code', () => {
  expect(note(COMMANDS)).toMatch(/kind.*3 of its 3 commands.*3 gave/)
  expect(note(COMMANDS, 'agreed', {}, 'zh-cn')).toMatch(/kind.*重放了 3 条/)
  expect(note(COMMANDS, 'other output')).toMatch(/expect some different output.*0 gave/)
  expect(note(COMMANDS, 'not run: the real cluster timed out')).toContain('broke off')
  expect(note([...COMMANDS, 'trace web db:80'])).toMatch(/kind.*Leave out `trace`/)
  expect(note(COMMANDS, 'other exit code')).toMatch(/not confirmed.*exit code differed for 3/)
  expect(note(COMMANDS, 'not run: needs an image')).toMatch(/not confirmed.*not replayed/)
})

test('a changed scene counts as not replayed', () => {
  expect(note(COMMANDS, 'agreed', { nodes: 2 })).toContain('not replayed')
})

test.each(['kubectl apply -f ./app/', 'kubectl apply -k app', 'cat app/pod.yaml | kubectl create -f -'])(
  '%s is seen to start a privileged container',
  (command) =>
    expect(needsOfCommand(command, { 'app/pod.yaml': 'privileged: true' })).toEqual([{ kind: 'privileges' }]),
)

test('an edited command and those after it count as not replayed', () => {
  expect(note(COMMANDS.with(1, 'kubectl get pods -o wide'))).toMatch(/not confirmed.*1 of its 3 commands/)
})

test.each([
  ['kubectl apply -f add-ons/metrics-server.yaml', {}, 'needs the add-on `metrics-server`'],
  ['ssh node-1 poweroff', { controlPlanes: 1 }, 'with kubeadm and a root login'],
  ['kubectl apply -f https://example.com/a.yaml', {}, 'access to `example.com`'],
  ['poweroff node-1', {}, 'runs only here'],
  ['kubectl get ingress', { addOns: ['ingress-controller'] }, 'runs only here'],
])('%s in the cluster %j: %s', (command, world, expected) => {
  expect(note([command], 'agreed', world)).toContain(expected)
})

test("every teaching command is known as kubefold's own", () => {
  const names = Object.keys(teachingCommands({ world: newCluster({ seed: 1, machines: [] }) }, {}))
  expect(names.filter((name) => !isOwnProgram(name))).toEqual([])
})

test.each([
  ['$ poweroff node-1', true],
  ['$ for n in 1 2; do trace web db:80 | tail -1; done', true],
  ["$ ssh node-1 'sync; poweroff'", false],
  ['$ helm repo add kubefold URL', false],
  ['traffic stopped', false],
])('the line %s is marked: %s', (text, isMarked) => {
  const renderData = { lineAst: { type: 'element', properties: {} } }
  transcriptInput.hooks.postprocessRenderedLine({ codeBlock: { language: 'console' }, line: { text }, renderData })
  expect(String(renderData.lineAst.properties.className).includes('only-here')).toBe(isMarked)
})

test('the text marks the first mention of a command', async () => {
  const { html } = await markdownToHtml('`why web` `why` `ls`', { hastPlugins: [ownCommandMentions] })
  expect(html).toContain('<code class="only-here">why web</code> <code>why</code> <code>ls</code>')
})
