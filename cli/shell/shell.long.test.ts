import { expect, test } from 'vitest'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { act, run } from '../../engine/cluster/run.ts'
import { playScript } from './play-script.ts'
import { printedReader } from './printed.ts'
import { readScript } from './script.ts'
import '../../engine/parts/index.ts'

function transcriptOf(text: string): { readonly out: string; readonly code: number } {
  let out = ''
  const { code } = playScript(presetWorld('one-node', 1)!, readScript(text), (piece) => {
    out += piece
  })
  return { out, code }
}

const SCRIPT = `# two Pods
kubectl create deployment web --image=nginx --replicas=2
+10s
kubectl get deployment web -o jsonpath='{.status.readyReplicas}'; echo
for word in a b; do
echo $word
done
cat
^D
sleep 1000
+2s
^C
false
`

test('a script becomes a transcript, and its code is that of the last command', () => {
  const { out, code } = transcriptOf(SCRIPT)
  expect(out).toContain('+10s\n')
  expect(out).toContain("$ kubectl get deployment web -o jsonpath='{.status.readyReplicas}'; echo\n2\n")
  expect(out).toContain('$ for word in a b; do\n> echo $word\n> done\na\nb\n')
  expect(out).toContain('$ sleep 1000\n+2s\n^C\n$ false\n')
  expect(code).toBe(1)
})

test('a transcript is a script that gives itself', () => {
  const { out } = transcriptOf(SCRIPT)
  expect(transcriptOf(out).out).toBe(out)
})

test('a line that looks like a time but is none is typed', () => {
  expect(readScript('+x\n+5s\n')).toEqual([
    { do: 'type', text: '+x' },
    { do: 'wait', time: 5000, text: '+5s' },
  ])
})

const SESSION = `kubectl run box --image=busybox -- sleep 3600
+10s
kubectl exec -it box -- sh
hostname
sleep 60
^C
exit 3
`

test('a shell in a container is given the next lines, and keys', () => {
  const { out, code } = transcriptOf(SESSION)
  expect(out).toContain('$ kubectl exec -it box -- sh\n/ # hostname\nbox\n/ # sleep 60\n^C\n/ # exit 3\n')
  expect(code).toBe(3)
  expect(transcriptOf(out).out).toBe(out)
})

test('a line that is typed while a program runs is run when that has ended', () => {
  const begin = presetWorld('one-node', 1)!
  const typed = ['sleep 2', 'echo one', 'echo two'].reduce(
    (world, line) => act(world, { type: 'line/entered', terminal: 'main', line }),
    begin,
  )
  const said = printedReader(begin).take(run(typed, typed.now + 3000))
  expect(said.map(({ text }) => text)).toEqual(['one\n', 'two\n'])
})

test.each([
  ['reads', 'kubectl get ns\nkubectl get ns\nkubectl get ns\nkubectl get ns', '09:15'],
  ['a sleep', 'sleep 60', '09:16'],
  ['a program that waits for input', 'cat\nhello\nagain\n^D', '09:16'],
])('in an idle cluster, the clock stops after %s', (_name, commands, time) => {
  expect(transcriptOf(`+15m\n${commands}\ndate +%H:%M\n`).out).toMatch(new RegExp(`\n${time}\n$`))
})

test('the next line waits for a silent remote command', () => {
  const { out } = transcriptOf("ssh node-1 'sleep 40; echo late'\necho next\n")
  expect(out).toContain('late\n$ echo next\nnext\n')
})
