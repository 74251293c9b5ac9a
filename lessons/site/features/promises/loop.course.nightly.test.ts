/** The runs that a learner watches after a repair: the one in which it fails, and the first attack once it holds. */
import { describe, expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { readPromiseFolder } from '#exercises/promises/disk.ts'
import { repairedSource } from '#exercises/promises/task.ts'
import { brokenPropertyOf } from '#shared/player/run.ts'
import { seriesOf } from '#shared/player/series.ts'
import { causeOf } from '#shared/player/story.ts'
import { PLAYER_STRINGS } from '#shared/player/strings.ts'
import { hostFor } from '../../session/worker/check-host.ts'
import { ANSWERS, openRun, validSubject } from '../player/answers.ts'
import { guardSentence } from './breach.ts'
import { promiseFoldersOf } from './catalogue.ts'
import { withLabels } from './labels.ts'
import { SEED } from './setting.ts'

const FOLDERS = promiseFoldersOf('*').map((folder) => readPromiseFolder(folder))
const TITLE = { en: 'It starts', 'zh-cn': '能启动' }

const folderOf = (name) => FOLDERS.find(({ task }) => task.name === name)
const open = (task, repair, faults = []) =>
  openRun({ source: repairedSource(task, repair), plan: { seed: SEED, faults } }, {})

describe.each(FOLDERS.map((folder) => [folder.task.name, folder]))('%s', (_name, { task, alternatives }) => {
  test('the attack that broke it hits every right repair, and fails', () => {
    let faults = []
    for (const repair of [{}, task.solution, ...Object.values(alternatives)]) {
      const rematch = ANSWERS.rematch(open(task, {}, faults), repairedSource(task, repair))
      expect(brokenPropertyOf(rematch.before)).toBeDefined()
      // The attack on the unchanged files stands for that of the learner, so that the search runs only once.
      if (faults.length === 0) {
        faults = rematch.faults
        continue
      }
      const run = open(task, repair, rematch.faults).playback().untried
      expect(brokenPropertyOf(run)).toBeUndefined()
      expect(run.markers.filter(({ type, effect }) => type === 'fault' && !effect)).toHaveLength(faults.length)
      for (const shown of [run, rematch.before])
        expect(seriesOf(withLabels(shown, task.chart).properties[0], PLAYER_STRINGS.en).label).toBe(task.chart.label.en)
    }
  })
})

test.each([
  ['stuck-server', 'no-startup-probe', true, /liveness probe .* restarts the container/],
  ['one-crash-one-restart', 'misspelt-script', true, /needs the file `.app.run.sh`/],
  ['typo-in-the-settings', 'no-web-server', true, /Service `web`: No Pod is present/],
  ['orders-survive', 'read-only', false, /mounts `.var.lib.orders` with `readOnly: true`/],
  ['orders-survive', 'no-replicas', false, /A command fails/],
])('%s with %s has no counterexample, and is played all the same', (name, mistake, isInstallation, reason) => {
  const { task, mistakes } = folderOf(name)
  const failed = ANSWERS.failedRun(open(task, mistakes[`mistakes/${mistake}`]), TITLE)
  expect(failed.isInstallation).toBe(isInstallation)
  expect(
    [failed.run.cause, ...failed.run.moments.map(({ sentence }) => sentence)].map(({ en }) => en).join(' '),
  ).toMatch(reason)
})

test.each([
  ['exactly-two-servers', 'alpine/k8s:1.36.3', 'kubefold/tea-shop:9.9', /image `kubefold.tea-shop:9.9` does not exist/],
  ['exactly-two-servers', 'while true', 'exit 1; while true', /container `controller` fails with exit code 1/],
  ['stuck-server', 'app: web', 'app: shop', /Service `web` selects no Pod.*`app=shop`/],
  ['orders-survive', 'claimName: orders', 'claimName: order', /PersistentVolumeClaim `order`, which does not exist/],
  ['orders-survive', 'storageClassName: disk', 'storageClassName: disks', /`disks`, but no StorageClass has that name/],
])(
  '%s with "%s" changed to "%s" does not start, and is played with the true cause',
  async (name, right, wrong, cause) => {
    const { task } = folderOf(name)
    const repair = Object.entries(task.solution).map(([file, text]) => [file, text.replace(right, wrong)])
    const failed = ANSWERS.failedRun(open(task, Object.fromEntries(repair)), TITLE)
    expect(failed.isInstallation).toBe(true)
    expect(failed.run.cause.en).toMatch(cause)
    // The player opens the run again from its source.
    const reopened = openRun(validSubject(failed), await hostFor(failed.source))
    expect(reopened.playback().untried.cause).toEqual(failed.run.cause)
  },
)

test.each([
  ['stuck-server', 'slow-liveness-probe', /does not restart the container in time/, /不能及时重启/],
  ['stuck-server', 'never-restarted', /has `restartPolicy: Never`/, /设置了 `restartPolicy: Never`/],
  ['stuck-server', 'unknown-port-name', /port name `web`, but the container has no port/, /使用了端口名 `web`/],
  ['one-crash-one-restart', 'wait-for-the-lock', /does not listen on port 80.*log ends with `waiting`/, /`waiting`/],
  ['stuck-server', 'wrong-port', /checks port `9999`, but the program listens on port `80`/, /监听的是端口 `80`/],
  ['stuck-server', 'wrong-port-after-startup', /`8080`, but the program listens on port `80`/, /监听的是端口 `80`/],
  [
    'exactly-two-servers',
    'counts-only-running-pods',
    /script in .* created \d+ Pods during the installation/,
    /安装期间创建了/,
  ],
  ['exactly-two-servers', 'unknown-tag', /image `alpine.k8s:nope`/, /镜像 `alpine.k8s:nope`/],
  ['orders-survive', 'static-host-path', /`hostPath` of `node-\d`. The files stay on that node/, /仍留在原节点上/],
  ['crash-during-release', 'liveness-instead-of-readiness', /has no `readinessProbe`/, /没有 `readinessProbe`/],
  ['one-crash-one-restart', 'clean-up-in-a-trap', /log ends with `.*web.lock exists/, /web.lock exists/],
  ['one-crash-one-restart', 'clean-up-in-an-init-container', /log ends with `.*web.lock exists/, /web.lock exists/],
])('the heading of %s with %s gives the true reason', (name, mistake, english, chinese) => {
  const { task, mistakes } = folderOf(name)
  const { before } = ANSWERS.rematch(open(task, mistakes[`mistakes/${mistake}`]), repairedSource(task, task.solution))
  expect(causeOf(before, 'en')).toMatch(english)
  expect(causeOf(before, 'zh-cn')).toMatch(chinese)
})

test('a guard that the installation has broken is broken from the first frame', () => {
  const { task, mistakes } = folderOf('orders-survive')
  const { changes } = brokenPropertyOf(open(task, mistakes['mistakes/shared-disk']).playback().untried)
  expect(changes[0]).toMatchObject({ frame: 0, state: { type: 'broken' } })
})

test('an attack whose target the repair has removed names the one that it hits instead', () => {
  const { task } = folderOf('stuck-server')
  const redirectionsOf = (repair) => ANSWERS.rematch(open(task, {}), repairedSource(task, repair)).redirections
  const renamed = { 'web.yaml': task.solution['web.yaml'].replace('name: web', 'name: shop') }
  expect(redirectionsOf(task.solution)).toEqual([])
  expect(redirectionsOf(renamed)).toEqual([{ former: 'web', target: 'shop' }])
})

test('a repair that never starts is played on as many nodes as the attack', () => {
  const { task, mistakes } = folderOf('stuck-server')
  const { run } = ANSWERS.failedRun(open(task, mistakes['mistakes/no-startup-probe']), TITLE)
  expect(run.frames.nodes).toHaveLength(1)
})

test('a manifest that the API server rejects has no run', () => {
  const { task } = folderOf('stuck-server')
  const repair = { 'web.yaml': task.files['web.yaml'].replace('port: 80', 'port: -1') }
  expect(ANSWERS.failedRun(open(task, repair), TITLE)).toBeUndefined()
})

test('a blocking budget is told in the words of the author, and not by a field of its status', () => {
  const { task } = folderOf('open-during-maintenance')
  const repair = { 'web.yaml': task.solution['web.yaml'].replace('minAvailable: 2', 'minAvailable: 3') }
  const run = withLabels(open(task, repair).playback().untried, task.chart)
  expect(guardSentence(run, 'en')).toContain(task.also[0].en)
  expect(seriesOf(brokenPropertyOf(run), PLAYER_STRINGS.en).label).toBe(task.also[0].en)
  expect(JSON.stringify([run.frames.parts, run.frames.links])).not.toContain('expectedPods')
})
