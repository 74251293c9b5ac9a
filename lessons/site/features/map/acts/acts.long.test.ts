import { describe, expect, test } from 'vitest'
import { actsOf } from '#engine/cluster/acts/acts.ts'
import { cluster } from '#engine/index.ts'
import { onlyReads } from '../../../session/worker/last-input.ts'
import { advance, beginSession, enter, fastForward, undo } from '../../../session/worker/session.ts'
import { isOnlyStored, stepActors, waitingActors, withoutClues } from './actors.ts'
import { afterStep, NO_PROGRESS, steppedTo, withScenes } from './progress.ts'
import { withActsPanel } from './room.ts'
import { nextScenes } from './scenes.ts'

const WEB = cluster({ nodes: 2 })
WEB.run('kubectl create deployment web --image=nginx --replicas=2 && kubectl expose deployment web --port=80')
WEB.advance('40s')

const later = (session, millis) => advance(session, session.history.world.now + millis, () => false)
const afterLine = (line, millis = 5000, session = beginSession('test', 1, WEB.world())) =>
  later(enter(session, [line]), millis)
const scenesOf = (session, known?, plays = 'everything') => nextScenes(session, { topic: undefined, known, plays })
const presentOf = (session, known?) => scenesOf(session, known, 'nothing')[0].activity
const said = (boxes) => boxes.map(({ name, status }) => `${name}: ${status}`)
const podCount = ({ objects }) => objects.scene.pods.filter(({ namespace }) => namespace === 'default').length

const SCALE = 'kubectl scale deployment web --replicas=3'

describe('the steps after a command', () => {
  test('name each actor in order, each with the cluster as it was just then', () => {
    const scenes = scenesOf(afterLine(SCALE))
    expect(said(stepActors('en', scenes.at(-1).activity))).toEqual([
      'Your command: scales Deployment web from 2 to 3',
      expect.stringMatching(/^Deployment controller: wants 3: grows .*ReplicaSet web-\w+ to 3$/),
      expect.stringMatching(/^ReplicaSet controller: had 2, wants 3: creates web…\w{5}$/),
      expect.stringMatching(/^Scheduler: .*node-\d/),
      expect.stringMatching(/^kubelet on node-\d: .*starts web…/),
      expect.stringMatching(/^EndpointSlice controller: /),
    ])
    expect(scenes.map(podCount)).toEqual([2, 2, 3, 3, 3, 3])
    expect(scenes.map(({ activity }) => activity.steps.at(-1).number)).toEqual([1, 2, 3, 4, 5, 6])
  })

  test('are told once, and go on where the last answer ended', () => {
    const early = afterLine(SCALE, 250)
    const known = scenesOf(early).at(-1).activity
    expect(known.steps).toHaveLength(4)
    const session = later(early, 5000)
    const rest = scenesOf(session, known)
    expect(rest.map(({ activity }) => activity.steps.length)).toEqual([5, 6])
    expect(scenesOf(session, rest.at(-1).activity)).toMatchObject([{ activity: { isActing: false } }])
  })

  test('are all told, also if one fact has more of them than an answer plays', () => {
    const kinds = ['configmap', 'serviceaccount']
    const line = Array.from({ length: 9 }, (_, index) => `kubectl create ${kinds[index % 2]} item-${index}`).join('; ')
    const session = afterLine(line, 5000, { ...beginSession('test', 1, WEB.world()), speed: 0 })
    const scenes = scenesOf(session)
    expect(scenes).toHaveLength(6)
    expect(presentOf(session, scenes.at(-1).activity).steps).toHaveLength(9)
  })

  test('count no evicted Pod of the cluster itself', () => {
    const drains = ['node-1', 'node-2'].map((node) => afterLine(`kubectl drain ${node} --ignore-daemonsets --force`))
    const acts = drains.flatMap((session) => presentOf(session).steps.flatMap((step) => step.acts))
    const evicted = acts.filter(({ action }) => action.type === 'evict').map(({ subject }) => subject.key.split('/')[0])
    expect(evicted).toEqual(['default', 'default'])
  })

  test('do not show a new Service as failing before its Pods are listed', () => {
    const isFailing = (line) =>
      scenesOf(afterLine(line))[0].objects.scene.services.find(({ name }) => name === 'shop').isUnhealthy
    expect(isFailing('kubectl expose deployment web --name=shop --port=80')).toBe(false)
    expect(isFailing('kubectl expose deployment web --name=shop --port=80 --selector=app=none')).toBe(true)
  })

  test('excuse only the Service whose Pods are about to be listed', () => {
    const items = Object.entries({ shop: 'web', typo: 'wbe' }).map(([name, app]) => ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { selector: { app }, ports: [{ port: 80 }] },
    }))
    const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
    const [{ objects }] = scenesOf(afterLine(`echo '${list}' | kubectl apply -f -`))
    const failing = objects.scene.services.filter(({ isUnhealthy }) => isUnhealthy)
    expect(failing.map(({ name }) => name)).toEqual(['typo'])
  })

  test('tell a drain as a cordon and evictions', () => {
    expect(said(stepActors('en', presentOf(afterLine('kubectl drain node-1')))).slice(0, 2)).toEqual([
      'Your command: cordons node-1: it gets no new Pods',
      expect.stringMatching(/^Your command: evicts/),
    ])
    const uncordoned = afterLine('kubectl uncordon node-1', 500, afterLine('kubectl cordon node-1'))
    expect(said(stepActors('en', presentOf(uncordoned)))).toEqual([
      'Your command: uncordons node-1: it can get new Pods',
    ])
  })

  test('are held back while they may still grow, unless the cluster is paused', () => {
    const session = afterLine(SCALE, 60)
    expect(scenesOf(session)).toBeUndefined()
    expect(scenesOf({ ...session, speed: 0 })[0].activity.isActing).toBe(true)
  })

  test('are not held back for long while many Pods are created', () => {
    expect(scenesOf(afterLine('kubectl scale deployment web --replicas=100', 900))[0].activity.isActing).toBe(true)
  })

  test('leave out the controllers that no drawing introduces', () => {
    const activity = presentOf(afterLine('kubectl create namespace shop'))
    expect(said(stepActors('en', activity))).toEqual(['Your command: creates Namespace shop'])
  })

  test('stay after a command that only reads, which ends their playback, and start again after another', () => {
    const scaled = afterLine(SCALE)
    const known = scenesOf(scaled)[0].activity
    const [{ activity }, ...more] = scenesOf(afterLine('kubectl get pods', 500, scaled), known, 'new-input')
    expect([activity.input.line, activity.steps.length, activity.isActing, more]).toEqual([SCALE, 6, false, []])
    const next = scenesOf(afterLine('kubectl cordon node-1', 500, scaled), known, 'new-input')
    expect(next).toMatchObject([{ activity: { isActing: true, steps: [{ number: 1 }] } }])
  })

  test('are only listed after a long wait, or while one runs', () => {
    for (const session of [afterLine(SCALE, 30_000), fastForward(afterLine(SCALE), 30_000)])
      expect(scenesOf(session)).toMatchObject([{ activity: { isActing: false, steps: { length: 6 } } }])
  })

  test('are forgotten by Undo', () => {
    expect(presentOf(undo(afterLine('kubectl cordon node-1', 500, afterLine(SCALE)))).steps).toEqual([])
  })

  test('are few for 100 Pods, and a session keeps a bounded number of facts for them', () => {
    const session = afterLine('kubectl scale deployment web --replicas=100', 15_000)
    expect(session.history.world.factCount - WEB.world().factCount).toBeGreaterThan(1500)
    expect(session.transitions).toHaveLength(1500)
    expect(presentOf(session).steps.at(-1).number).toBeLessThan(10)
  })
})

test('a silent node is a countdown on the node controller', () => {
  const activity = presentOf(afterLine('poweroff node-1', 20_000))
  expect(said(waitingActors('en', activity))).toEqual([expect.stringMatching(/^Node controller: .*node-1.* \d+ s$/)])
  expect(waitingActors('en', { ...activity, now: activity.now + 60_000 })).toEqual([])
})

test('a Pod that fits no node is a wait without a countdown, which a drill does not give away', () => {
  const activity = presentOf(afterLine('kubectl cordon node-1 node-2 && kubectl run late --image=nginx'))
  const boxes = waitingActors('en', { ...activity, now: activity.now + 3_600_000 })
  expect(said(boxes)).toEqual([expect.stringMatching(/^Scheduler: .*no node fits late$/)])
  expect(boxes[0].actor.timeLeft).toBeUndefined()
  expect(waitingActors('en', withoutClues(activity))).toEqual([])
})

test.each([
  ['kubectl get pods | grep web', true],
  ['k -n shop describe pod web; why', true],
  ['kubectl rollout status deployment/web', true],
  ['kubectl config get-contexts; kubectl auth can-i list pods; kubectl api-resources', true],
  ['kubectl rollout undo deployment/web', false],
  ['kubectl get pods -o name | xargs kubectl delete', false],
  ['sleep 5 && ssh node-1 systemctl stop kubelet', false],
])('%s only reads: %s', (line, expected) => {
  expect(onlyReads(line)).toBe(expected)
})

test('the map asks for more only after its last step, and stays at a step that the learner has chosen', () => {
  const scenes = scenesOf(afterLine(SCALE)).slice(0, 2)
  const first = withScenes(NO_PROGRESS, scenes, 0)
  const second = afterStep(first, 0)
  const back = steppedTo(second, 0, 0)
  const states = [first, second, afterStep(second, 0), back, steppedTo(back, -1, 0)]
  expect(states.map(({ mode, playback }) => `${mode} ${playback.position}`)).toEqual([
    'playing 0',
    'playing 1',
    'live 1',
    'held 0',
    'live 0',
  ])
  const present = scenesOf(afterLine(SCALE), undefined, 'nothing')
  expect(withScenes(first, present, 0)).toMatchObject({ mode: 'live', playback: { position: 2 } })
  const other = scenesOf(afterLine('kubectl cordon node-1', 500, afterLine(SCALE)))
  expect(withScenes(first, other, 0).playback.cues).toHaveLength(1)
})

test.each([
  [736, 380, undefined, 'beside'],
  [736, 380, 'policies', 'below'],
  [390, 600, undefined, 'below'],
  [390, 150, undefined, 'none'],
  [738, 243, undefined, 'beside'],
  [738, 229, undefined, 'none'],
  [390, 243, undefined, 'none'],
])('in a pane of %d by %d with the topic %s, the actors are %s', (width, height, topic, expected) => {
  expect(withActsPanel({ width, height }, { view: 'applications', topic }).actsPosition).toBe(expected)
})

describe("the learner's own act", () => {
  const ownActs = (language, line) =>
    stepActors(language, presentOf(afterLine(line, 200)))
      .filter(({ kind }) => kind === 'user')
      .map(({ status }) => status)
  const patch = (spec) => `kubectl patch deployment web -p '${JSON.stringify({ spec })}'`
  const withContainer = (fields) => ({ template: { spec: { containers: [{ name: 'nginx', ...fields }] } } })

  test.each([
    [
      'kubectl set image deployment/web nginx=nginx:1.28',
      'sets the image of Deployment web to nginx:1.28',
      '把 Deployment web 的镜像设为 nginx:1.28',
    ],
    [
      'kubectl set image deployment/web nginx=registry.example.com/a/long/path/to/shop:2',
      'sets the image of Deployment web to registry.e…ong/path/to/shop:2',
      '把 Deployment web 的镜像设为 registry.e…ong/path/to/shop:2',
    ],
    [
      'kubectl label service web app=debug --overwrite',
      'sets label app=debug on Service web',
      '给 Service web 设置标签 app=debug',
    ],
    [
      `kubectl patch service web -p '{"spec":{"type":"NodePort"}}'`,
      'sets type of Service web to NodePort, and more',
      '把 Service web 的 type 设为 NodePort，另有其他修改',
    ],
    ['kubectl label service web app-', 'removes label app from Service web', '移除 Service web 的标签 app'],
    [
      'kubectl set resources deployment web --requests=cpu=100',
      'sets requests.cpu of Deployment web to 100',
      '把 Deployment web 的 requests.cpu 设为 100',
    ],
    ['kubectl set env deployment/web PASSWORD=hunter2', 'changes env of Deployment web', '修改 Deployment web 的 env'],
    ['kubectl taint node node-1 gpu=yes:NoSchedule', 'changes taints of node-1', '修改 node-1 的 taints'],
    [
      'kubectl rollout restart deployment/web',
      'changes template.annotations of Deployment web',
      '修改 Deployment web 的 template.annotations',
    ],
    [
      patch(withContainer({ readinessProbe: { httpGet: { port: 80 } } })),
      'changes readinessProbe of Deployment web',
      '修改 Deployment web 的 readinessProbe',
    ],
    [
      patch({ minReadySeconds: 5, ...withContainer({ image: 'httpd' }) }),
      'sets the image of Deployment web to httpd, and more',
      '把 Deployment web 的镜像设为 httpd，另有其他修改',
    ],
  ])('says what %s has changed', (line, english, chinese) => {
    expect([ownActs('en', line), ownActs('zh-cn', line)]).toEqual([[english], [chinese]])
  })

  test('tells both parts of a write that scales and changes the template', () => {
    expect(ownActs('en', patch({ replicas: 3, ...withContainer({ image: 'httpd' }) }))).toEqual([
      'scales Deployment web from 2 to 3',
      'sets the image of Deployment web to httpd',
    ])
  })

  test("hides a variable's value, also when it replaces another", () => {
    const line = 'kubectl set env deployment/web PASSWORD=old; kubectl set env deployment/web PASSWORD=hunter2'
    expect(ownActs('en', line)).toEqual(['changes env of Deployment web', 'changes env.value of Deployment web'])
  })

  test("names a Secret's key, and never its value", () => {
    const create = 'kubectl create secret generic db --from-literal=password=old'
    const line = `${create}; kubectl patch secret db -p '{"stringData":{"password":"hunter2"}}'`
    expect(ownActs('en', line)).toEqual(['creates Secret db', 'changes data.password of Secret db'])
    expect(JSON.stringify(presentOf(afterLine(line)).steps)).not.toMatch(new RegExp(`hunter2|${btoa('hunter2')}`))
  })
})

test('a controller whose Pod was refused counts down to the attempt that then succeeds', () => {
  const refused = afterLine(SCALE, 12_000, afterLine('kubectl create quota small --hard=pods=2'))
  const activity = presentOf(refused)
  expect(said(waitingActors('en', activity))).toEqual([
    expect.stringMatching(/^ReplicaSet controller: could not create a Pod, retries in \d+ s$/),
  ])
  const { steps, waits } = presentOf(afterLine('kubectl delete quota small', 30_000, refused))
  const creation = steps.flatMap(({ acts }) => acts).find(({ action }) => action.type === 'create')
  expect(creation.at - activity.waits[0].until).toBeGreaterThanOrEqual(0)
  expect(creation.at - activity.waits[0].until).toBeLessThan(100)
  expect(waits).toEqual([])
})

test.each([
  ['kubectl create rolebinding read --clusterrole=view --user=ann', true],
  ['kubectl create quota small --hard=pods=2', true],
  ['kubectl -n kube-system scale deployment coredns --replicas=3', false],
  ['kubectl create namespace tea; kubectl delete namespace tea --wait=false', false],
  [SCALE, false],
])('%s is only stored: %s', (line, expected) => {
  const session = afterLine(line)
  const first = presentOf(session)
  expect([first, presentOf(later(session, 1000), first)].map(isOnlyStored)).toEqual([expected, expected])
})

test("the probes of the cluster's own Pods are no reaction to a command", () => {
  const fresh = beginSession('test', 1, cluster({ nodes: 2 }).world())
  const session = afterLine('kubectl create serviceaccount reader', 90_000, fresh)
  expect(session.transitions.flatMap(actsOf).map(({ action }) => action.type)).toContain('probe-pass')
  expect(isOnlyStored(presentOf(session))).toBe(true)
})

test('a change is not called only stored where the wait for its effect is hidden', () => {
  const session = afterLine(`kubectl create cronjob tick --image=busybox --schedule='0 3 * * *' -- true`)
  expect(isOnlyStored(withoutClues(presentOf(session)))).toBe(false)
})
