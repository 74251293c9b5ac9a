import { describe, expect, test } from 'vitest'
import { complete } from '../../cluster/terminal/completion.ts'
import { hasLastLineFailed } from '../../cluster/terminal/terminal.ts'
import { terminalOf } from '../../cluster/world.ts'
import { cluster, clusterFrom, loadWorld, saveWorld } from '../../index.ts'
import { lastKey, sortedValues } from '../../std/sorted.ts'
import { textWidth } from '../../std/wrap-text.ts'
import { diagnoseTerminal } from './last-line.ts'

const healthy = cluster({ nodes: 2 })
healthy.run('kubectl run box --image=busybox -- sleep 36000')
healthy.run('kubectl create namespace shop')
healthy.advance('30s')

const broken = healthy.fork()
broken.run('kubectl create deployment web --image=ngnix')
broken.advance('30s')

const flat = (text) => text.replace(/\s+/g, ' ')
const mainOf = (it) => terminalOf(it.world(), 'main')
const subjectOf = (it) => diagnoseTerminal(it.world(), mainOf(it)).topic

/** Enters a line as the page does, and returns what it prints. */
function enter(it, line, settings = {}, terminal = 'main') {
  it.act({ type: 'line/entered', terminal, line: '', ...settings })
  const from = lastKey(terminalOf(it.world(), terminal).printed) + 1
  it.act({ type: 'line/entered', terminal, line, ...settings })
  it.advance('2s')
  const pieces = sortedValues(terminalOf(it.world(), terminal).printed, from)
  return pieces.flatMap(({ stream, text }) => (stream === 'typed' ? [] : text)).join('')
}

describe('why alone', () => {
  test('gives the cause, the evidence and the lesson, and the fix only on request', () => {
    const { run, why } = broken.fork()
    const [{ cause, fix, steps }] = why()
    const { out, code } = run('why')
    expect(code).toBe(0)
    expect(cause).toContain('ngnix')
    expect(flat(out).startsWith(cause)).toBe(true)
    expect(out).toContain(`\n  ${steps.at(-1).evidence[0].command}\n`)
    expect(out).toMatch(/^Lesson: .+\nTo see the fix, run `why --fix`/m)
    expect(flat(out)).not.toContain(flat(fix))
    expect(run('why --fix').out).toMatch(/^Fix: .*\n {2}kubectl set image .*=nginx\n/ms)
  })

  test('claims only what it examined in a healthy cluster', () =>
    expect(flat(healthy.fork().run('why').out)).toMatch(/^No problem was found in the state of the objects/))

  test('keeps to the failed line through blank lines and requests for help, until another command', () => {
    const it = healthy.fork()
    it.run('kubectl get pod bxo')
    expect(hasLastLineFailed(mainOf(it))).toBe(true)
    const first = it.run('why').out
    expect(first).toContain('Command: `kubectl get pod bxo`')
    for (const line of ['', '# note', 'hint', 'help', 'why --help', 'why pod/box', 'why --nonsense']) it.run(line)
    expect(clusterFrom(loadWorld(saveWorld(it.world()))).run('why | cat').out).toBe(first)
    it.run('ls')
    expect(subjectOf(it)).toEqual({ type: 'cluster', watched: [{ type: 'traffic' }] })
  })

  test("sees a here-document, the output, the files and the context's namespace", () => {
    const it = healthy.fork()
    it.run('kubectl config set-context --current --namespace=shop; mkdir app; cd app; echo a > a.txt')
    for (const line of ['kubectl apply -f - <<EOF', 'kind: Pod', 'EOF']) it.run(line)
    const subject = subjectOf(it)
    expect(subject).toMatchObject({ line: 'kubectl apply -f - <<EOF\nkind: Pod\nEOF', exitCode: 1, namespace: 'shop' })
    expect(subject.output).toContain('apiVersion not set')
    expect([subject.readFile('a.txt'), subject.readFile('b'), subject.listFiles('.')]).toEqual([
      'a\n',
      undefined,
      ['a.txt'],
    ])
    expect(subject.commandNames).toEqual(expect.arrayContaining(['helm', 'cd', 'why']))
  })

  test('does not blame an earlier line for a later command, or an interrupted one', () => {
    const it = healthy.fork()
    it.run('kubectl get pod bxo')
    expect(it.run('false; why').out).not.toContain('bxo')
    it.act({ type: 'line/entered', terminal: 'main', line: 'sleep 100' })
    it.act({ type: 'key/pressed', terminal: 'main', press: 'interrupt' })
    expect([hasLastLineFailed(mainOf(it)), subjectOf(it).type]).toEqual([false, 'cluster'])
  })

  test('has a last line for each terminal', () => {
    const it = healthy.fork()
    enter(it, 'kubectl get pod bxo', {}, 'second')
    expect(enter(it, 'why')).not.toContain('bxo')
    expect(enter(it, 'why', {}, 'second')).toContain('Command: `kubectl get pod bxo`')
  })

  test.each(['kubectl exec -it box -- sh', 'ssh node-1'])('answers inside %s, which goes on', (session) => {
    const { run } = healthy.fork()
    run(session)
    run('wget -qO- http://nothing')
    for (const line of ['why', 'why --fix']) expect(run(line).out).toContain('Command: `wget -qO- http://nothing`')
    expect(run('echo $?').out).toMatch(/^[1-9]/)
    expect(run('why').out).toContain('No problem')
    expect(run('exit').code).toBe(0)
  })
})

describe.each(['why', 'hint'])('the user’s own %s', (name) => {
  const places = ['true', 'kubectl exec -it box -- sh', 'ssh node-1']

  test.each(places)('runs as a function after `%s`', (session) => {
    const { run } = healthy.fork()
    run(session)
    run(`${name}() { echo mine; }`)
    expect(run(name).out).toMatch(/^mine\n/)
  })

  test.each(places)('runs as a script on the PATH after `%s`', (session) => {
    const { run } = healthy.fork()
    run(session)
    run(`printf '#!/bin/sh\\necho mine\\n' > /tmp/${name}; chmod +x /tmp/${name}; PATH=/tmp:$PATH`)
    expect(run(name).out).toMatch(/^mine\n/)
  })
})

test('why --fix repeats the previous question, unless another command has failed', () => {
  const { run } = broken.fork()
  const answer = run('why deploy/web --fix').out
  run('kubectl get pods')
  expect(run('why --fix').out).toBe(answer)
  run('kubectl get pod bxo')
  expect(run('why --fix').out).toContain('Command: `kubectl get pod bxo`')
})

test.each(['deployment/web', 'deploy web', 'deployments.apps/web', 'web', 'deployments', 'web -n default', 'pods'])(
  'why %s finds the image',
  (words) => expect(broken.fork().run(`why ${words}`).out.split('\n\n')[0]).toContain('ngnix'),
)

test.each([
  ['pod/bxo', 'no Pod named `bxo` in the namespace `default`. Did you mean `box`?'],
  ['box -n shop', 'The namespace `default` has one.'],
  ['deplyoment/web', 'Did you mean `deployment`?'],
  ['-n shpo', 'Did you mean `shop`?'],
  ['-n', 'needs a value'],
  ['--fxi', 'unknown flag `--fxi`'],
  ['is it broken', 'unexpected word `broken`'],
  ['deploy/web restarted', 'only a Pod has a history'],
  ['box --from box', 'needs a URL'],
  ['http://web --from service/kubernetes', 'cannot send a request'],
  ['-f none.yaml', 'cannot read the file'],
  ['constructor/__proto__', 'no resource type'],
])('why %s is refused, and does not count', (words, message) => {
  const it = broken.fork()
  const { err, code } = it.run(`why ${words}`)
  expect(flat(err)).toContain(message)
  expect([code, mainOf(it).helpRequests.counts.why]).toEqual([1, 0])
})

test('a Pod that is healthy or gone gets its history', () => {
  const { run, get } = healthy.fork()
  const node = get('pod', 'box').spec.nodeName
  expect(run('why pod/box').out).toMatch(/^No problem was found in Pod `box`\.\n\n/)
  expect(run('why pod/box').out).toContain(node)
  run('kubectl delete pod box')
  expect(run('why box')).toEqual(run('why pod/box deleted'))
  expect(run('why box').code).toBe(0)
})

test('a request is sent from the Pod that is named', () => {
  const { run, advance, why } = healthy.fork()
  run('kubectl run web --image=nginx --expose --port=80')
  advance('30s')
  expect(flat(run('why web:80 --from box').out)).toContain('stops a request from Pod `box` to `tcp://web:80`')
  expect(why('http://web', { from: 'default/box' })).toEqual([])
  expect(why('http://web:81', { from: 'box' })[0].cause).toContain('81')
})

test('answers are in Chinese and fit the width on request', () => {
  const out = enter(broken.fork(), 'why', { language: 'zh-cn', width: 50 })
  expect(out).toContain('课程：')
  const prose = out.split('\n').filter((line) => /[\u4e00-\u9fff]{3}/.test(line))
  expect(Math.max(...prose.map(textWidth))).toBeLessThanOrEqual(50)
})

test.each(['why', 'hint', 'why | cat', 'echo "$(why)"', 'sh -c why', 'alias w=why; eval w', 'echo web | xargs why'])(
  'an exam withholds %s',
  (line) => {
    const it = broken.fork()
    expect(enter(it, line, { help: 'withheld' })).toMatch(/^(why|hint): not available during an exam[^\n]*\n+$/)
    expect(mainOf(it).helpRequests.counts).toEqual({ why: 0, hint: 0 })
    expect(enter(it, 'why')).toContain('ngnix')
  },
)

test('an exam withholds why inside a session', () => {
  const it = broken.fork()
  enter(it, 'ssh node-1', { help: 'withheld' })
  expect(enter(it, 'why', { help: 'withheld' })).toContain('not available during an exam')
})

test('hint counts only where the host has hints', () => {
  const it = healthy.fork()
  expect(enter(it, 'hint')).toContain('No exercise or drill is open')
  expect(enter(it, 'hint', { help: 'hints' })).toBe('')
  expect(mainOf(it).helpRequests.counts).toEqual({ why: 0, hint: 1 })
})

test('help starts with ten commands, and describes all of them in a pipe', () => {
  const it = healthy.fork()
  for (const settings of [{}, { language: 'zh-cn' }])
    expect(
      enter(it, 'help', settings)
        .split('\n\n')[0]
        .match(/^ {2}\S/gm),
    ).toHaveLength(10)
  expect(enter(it, 'help').trimEnd().split('\n').length).toBeLessThanOrEqual(13)
  expect(it.run('help | grep ^why').out).toContain('Explain a failed command')
})

test.each([
  ['wh', 'why'],
  ['why pod/b', 'pod/box'],
  ['why pod b', 'box'],
  ['why pod/box r', 'restarted'],
  ['why --fi', '--fix'],
  ['why -n sh', 'shop'],
  ['why http://web --from b', 'box'],
])('%s completes to %s', (line, word) => expect(complete(healthy.world(), line).candidates).toContain(word))

test('the exit code alone does not decide whether a line is explained', () => {
  const it = healthy.fork()
  it.run('kubectl get pod bxo | cat')
  expect(subjectOf(it)).toMatchObject({ type: 'command', exitCode: 0 })
  it.run('echo a | grep b')
  expect(subjectOf(it)).toEqual({ type: 'cluster', watched: [{ type: 'traffic' }] })
})

test('where hints are counted, an answer names one cause', () => {
  const it = broken.fork()
  it.run('kubectl create deployment cache --image=rediss')
  it.advance('30s')
  expect(enter(it, 'why').match(/ngnix|rediss/g)).toEqual(expect.arrayContaining(['ngnix', 'rediss']))
  expect(new Set(enter(it, 'why', { help: 'hints' }).match(/ngnix|rediss/g)).size).toBe(1)
})
