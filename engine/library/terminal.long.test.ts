import { describe, expect, test } from 'vitest'
import { cluster } from '../index.ts'

function withPod() {
  const made = cluster({ nodes: 1 })
  made.run('kubectl run p --image=busybox -- sleep 1d; kubectl wait --for=condition=Ready pod/p')
  return made
}

describe('run()', () => {
  test.each([
    "ssh node-1 'sleep 40; echo late'",
    "ssh -t node-1 'sleep 40; echo late'",
    "kubectl exec -i p -- sh -c 'sleep 40; echo late'",
    "kubectl exec -it p -- sh -c 'sleep 40; echo late'",
    "kubectl run once --rm -i -q --restart=Never --image=busybox -- sh -c 'sleep 40; echo late'",
    `ssh node-1 'crictl exec -i $(crictl ps -q --name "^p$") sh -c "sleep 40; echo late"'`,
    'read word < <(sleep 40; echo late); echo $word',
    'cat & sleep 40; echo late',
  ])('waits for the silent command %s', (line) => {
    const { run } = withPod()
    expect(run(line)).toMatchObject({ code: 0, out: expect.stringContaining('late\n') })
    expect(run('echo next').out).toBe('next\n')
  })

  test('waits for the prompt of a remote shell', () => {
    const { run } = withPod()
    run('kubectl exec -it p -- sh')
    expect(run('sleep 40; echo late').out).toBe('late\n/ # ')
  })

  test.each(['cat', 'cat | grep hello', 'ssh node-1 cat', 'kubectl exec -i p -- cat'])(
    'returns when %s waits for input',
    (line) => {
      const { run, advance, world } = withPod()
      advance('15m')
      const start = world().now
      expect(run(line).code).toBe(124)
      expect(world().now - start).toBe(30_000)
      expect(run('hello').out).toBe('hello\n')
    },
  )

  test('returns more output than the scrollback holds', () => {
    const { out } = cluster({ nodes: 1 }).run('for i in $(seq 5200); do echo $i; sleep 0.001; done')
    expect(out.trimEnd().split('\n')).toHaveLength(5200)
  })

  test('throws at the limit of its output, and leaves the cluster as it was', () => {
    const { run } = cluster({ nodes: 1 })
    expect(() => run("while true; do printf '%900000s\\n' x; sleep 1; done")).toThrow(
      'characters that one call of run() returns',
    )
    expect(run('echo next').out).toBe('next\n')
  })
})
