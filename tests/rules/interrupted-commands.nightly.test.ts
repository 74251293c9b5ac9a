/** What Helm v4.2 and `kubectl run --rm` of v1.36 leave behind. */
import { expect, test } from 'vitest'
import { playScript } from '../../cli/shell/play-script.ts'
import { readScript } from '../../cli/shell/script.ts'
import { cluster } from '../../engine/index.ts'
import { sessionCluster } from '../programs/session-cluster.ts'
import { output } from './fixtures.ts'

/** The transcript of a script, in which `^C` is that key. */
const play = (...lines) => playIn(cluster({ nodes: 1 }), lines)

function playIn(running, lines) {
  let text = ''
  playScript(running.world(), readScript(lines.join('\n')), (more) => {
    text += more
  })
  return text
}

const INSTALL = 'helm install app ./app'
const STUCK = './app --set image.tag=nope'
const STATUSES = `echo "[$(kubectl get secrets -l owner=helm -o jsonpath='{.items[*].metadata.labels.status}')]"`

test.each([
  [[`helm install app ${STUCK} --wait`], 'INSTALLATION FAILED: context canceled', 'failed'],
  [[`helm upgrade -i app ${STUCK} --wait`], 'Error: context canceled', 'failed'],
  [[`helm install app ${STUCK} --atomic`], 'has been uninstalled', ''],
  [[INSTALL, `helm upgrade app ${STUCK} --wait`], 'UPGRADE FAILED: context canceled', 'deployed failed'],
  [[INSTALL, `helm upgrade app ${STUCK} --atomic`], 'has been rolled back', 'superseded failed deployed'],
])('Ctrl-C cancels %j', (lines, error, statuses) => {
  const text = play('helm create app', ...lines, '+5s', '^C', STATUSES)
  expect(text).toContain('^C\nRelease app has been cancelled.\n')
  expect(text).toContain(error)
  expect(text).toContain(`\n[${statuses}]\n`)
})

test.each([
  [true, 'nginx:1.27'],
  [false, 'nginx:nope'],
])('a manual rollback after Ctrl-C in an atomic upgrade (earlier session: %s) returns to %s', (isEarlier, image) => {
  const text = playIn(sessionCluster(isEarlier), [
    `helm create app; ${INSTALL} --set image.tag=1.27`,
    `helm upgrade app ${STUCK} --atomic`,
    '+5s',
    '^C',
    'helm rollback app',
    `echo "[$(kubectl get deployment app -o jsonpath='{..image}')]"`,
  ])
  expect(text).toContain(`[${image}]`)
})

test('an interrupted rollback stays pending', () => {
  const lines = [`helm install app ${STUCK}`, 'helm upgrade app ./app --reset-values', 'helm rollback app 1 --wait']
  const text = play('helm create app', ...lines, '+5s', '^C', STATUSES)
  expect(text).not.toContain('cancelled')
  expect(text).toContain('[superseded deployed pending-rollback]')
})

test.each([
  ['timeout 5 HELM --wait', 124, 'deployed failed'],
  ['timeout -s INT 5 HELM --atomic', 124, 'superseded failed deployed'],
  ['timeout -s KILL 5 HELM --wait', 137, 'deployed pending-upgrade'],
  ['HELM --wait & sleep 5; kill %1; sleep 1', 0, 'deployed failed'],
  ['HELM --wait & sleep 5; kill -9 %1; sleep 1', 0, 'deployed pending-upgrade'],
])('%s exits with %i and leaves: %s', (line, code, statuses) => {
  const it = cluster({ nodes: 1 })
  output(it, `helm create app; ${INSTALL}`)
  expect(it.run(line.replace('HELM', `helm upgrade app ${STUCK}`)).code).toBe(code)
  expect(output(it, STATUSES)).toBe(`[${statuses}]`)
})

test('a rollback that does not become ready either is reported as failed', () => {
  const it = cluster({ nodes: 1 })
  output(it, `helm create app; helm install app ${STUCK}`)
  const { err } = it.run(`helm upgrade app ${STUCK}2 --atomic --timeout 10s`)
  expect(err).toMatch(/rolling back the release\. original upgrade error: .*exceeded: release app failed: resource/s)
  expect(output(it, 'helm history app')).toMatch(/^3\s.*failed.*Release "app" failed: /m)
})

// The exit codes and the commands that run are those of bash 5 around a script that traps SIGTERM.
test.each([
  [`timeout 5 sh -c 'HELM; sleep 100; echo went on'`, 124, ''],
  [`timeout 5 sh -c 'for i in 1 2; do sh -c "HELM || echo went on"; echo went on; done'`, 124, ''],
  [`timeout 5 sh -c 'HELM | (sleep 9; echo went on); echo went on'`, 124, ''],
  [`timeout 5 sh -c 'text=$(HELM); echo went on'`, 124, ''],
  [`timeout 5 bash -c 'trap "echo bye" EXIT; HELM >/dev/null; echo went on'`, 124, 'bye'],
  [`timeout 5 sh -c 'trap "echo bye" TERM; HELM'`, 124, "does not model the command's TERM trap"],
  ['(HELM; echo went on) & sleep 5; kill %1; wait $!', 143, ''],
  ['HELM || echo went on & sleep 5; kill %1; wait $!', 143, ''],
  ['HELM & sleep 5; kill %1; wait $!', 1, ''],
])('nothing runs after Helm in %s', (line, code, printed) => {
  const it = cluster({ nodes: 1 })
  output(it, `helm create app; ${INSTALL}`)
  const result = it.run(`${line.replace('HELM', `helm upgrade app ${STUCK} --wait`)}; code=$?; sleep 110; (exit $code)`)
  expect(result.code).toBe(code)
  expect(result.out).not.toMatch(/^went on/m)
  expect(result.out + result.err).toContain(printed)
  expect(output(it, STATUSES)).toBe('[deployed failed]')
})

const RUN = 'kubectl run tmp --image=busybox:1.36 --rm'
const DELETED = 'pod "tmp" deleted from default namespace\n'

test.each([
  ['-i --restart=Never -- true', 0],
  ['-it --restart=Never -- sleep 2', 0],
  ['-it --restart=Never -- sh -c "sleep 2; exit 3"', 3],
  ['--attach --restart=OnFailure -- sleep 2', 0],
  ['-iq --restart=Never --expose --port=80 -- sleep 2', 0],
])('kubectl run --rm %s exits with %i and leaves nothing', (flags, code) => {
  const it = cluster({ nodes: 1 })
  const result = it.run(`${RUN} ${flags}`)
  expect(result.code).toBe(code)
  expect(result.out.includes(DELETED)).toBe(!flags.startsWith('-iq'))
  expect(output(it, 'kubectl get pods,services -o name')).toBe('service/kubernetes')
})

test('with OnFailure, kubectl waits in vain for a failing command to succeed', () => {
  const { out, err } = cluster({ nodes: 1 }).run(`${RUN} -i --restart=OnFailure -- sh -c 'sleep 2; exit 3'`)
  expect(out).toContain(DELETED)
  expect(err).toContain('timed out waiting for the condition')
})

test('Ctrl-C goes to the container with -it, and otherwise ends kubectl before it deletes the Pod', () => {
  const after = (flags) =>
    play(
      `${RUN} ${flags} --restart=Never -- sh -c 'trap "exit 7" INT; while true; do sleep 1; done'`,
      '+10s',
      '^C',
      '+10s',
      'kubectl get pods',
    )
  expect(after('-it')).toContain('No resources found')
  expect(after('-i')).toMatch(/tmp +1\/1 +Running/)
})
