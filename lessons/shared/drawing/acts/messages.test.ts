/** The words for acts and waits, and which of them an actor says. */
import { describe, expect, test } from 'vitest'
import {
  type Act,
  type Action,
  controllerNamed,
  kubeletOn,
  NO_DEADLINE,
  SCHEDULER,
  type Subject,
  type Wait,
  type WaitReason,
} from '#engine/cluster/acts/act.ts'
import { type Activity, type DrawnActor, drawnActor, type ShownActor } from './drawn-actors.ts'
import { actText, stopwatchText, type Wording, waitText } from './wording.ts'

const KUBELET = kubeletOn('node-1')
const pod = (name: string): Subject => ({ kind: 'Pod', key: name })
const act = (action: Action, name = 'web-a', actor = KUBELET): Act => ({ at: 0, actor, action, subject: pod(name) })
const wait = (reason: WaitReason, until: number, name = 'web-a'): Wait => ({
  actor: KUBELET,
  reason,
  subject: pod(name),
  since: 0,
  until,
})

const EN: Wording = { language: 'en', nameOf: ({ key }) => key }
const ZH_CN: Wording = { ...EN, language: 'zh-cn' }

describe('the wording', () => {
  test.each<[Action, string, string]>([
    [
      { type: 'restart', container: 'web', cause: 'liveness' },
      'liveness failed: restarts web-a',
      '存活探测失败：重启 web-a',
    ],
    [
      { type: 'notice-exit', reason: 'Completed', isInit: true },
      'sees that an init container of web-a has finished',
      '发现 web-a 的 Init 容器已运行完毕',
    ],
    [
      { type: 'notice-exit', reason: 'Completed', container: 'export' },
      'sees that export in web-a has finished',
      '发现 web-a 中的 export 已运行完毕',
    ],
    [{ type: 'restart', container: 'web', cause: 'Unknown' }, 'restarts web-a', '重启 web-a'],
    [
      { type: 'find-no-node', obstacle: 'cpu' },
      'too little CPU left for the request: no node fits web-a',
      '剩余 CPU 少于请求值：没有节点适合 web-a',
    ],
    [
      { type: 'probe-fail', probe: 'readiness', failures: 2, threshold: 3 },
      'probes web-a: readiness fails, 2 of 3',
      'web-a 的就绪探测失败（2/3）',
    ],
    [
      { type: 'scale', from: 1, to: 2, cause: { type: 'room', found: 3, most: 4 } },
      'had room for 1 more: grows web-a to 2',
      '还能再加 1 个：把 web-a 增到 2',
    ],
    [
      { type: 'scale', from: 3, to: 2, cause: { type: 'spare', ready: 4, least: 3 } },
      'had 4 ready, needs 3: shrinks web-a to 2',
      '原有 4 个就绪，只需 3 个：把 web-a 减到 2',
    ],
  ])('of %o has its reason, if that is known', (action, english, chinese) => {
    expect([EN, ZH_CN].map((wording) => actText(wording, [act(action)]))).toEqual([english, chinese])
  })

  test.each([
    [['web-b', 'web-a'], 'had 0, wants 2: creates web-a and web-b'],
    [['storefront-a', 'storefront-b'], 'had 0, wants 2: creates 2 Pods'],
    [['web-a', 'web-b', 'db-a'], 'creates 3 Pods'],
  ])('names or counts %o, and gives the count of a single owner', (names, text) => {
    expect(
      actText(
        EN,
        names.map((name) => act({ type: 'create', count: { found: 0, wanted: 2 } }, name)),
      ),
    ).toBe(text)
  })

  test('names no node if the Pods go to several', () => {
    const acts = ['a', 'b'].map((name) => act({ type: 'bind', node: `node-${name}` }, name))
    expect([actText(EN, acts), actText(ZH_CN, acts)]).toEqual(['chooses nodes for a and b', '为 a 和 b 选择节点'])
  })

  test('has no space before a name that begins in Chinese', () => {
    expect(actText(ZH_CN, [act({ type: 'add-version' }, '新 ReplicaSet')])).toBe('有新的 Pod 模板：创建新 ReplicaSet')
  })

  test.each<[Action, string]>([
    [{ type: 'unlist-endpoint', cause: 'readiness' } as Action, "marks a and b as not ready in the Service's list"],
    [{ type: 'adopt' } as Action, 'a and b match the selector: adopts them'],
    [{ type: 'find-unready' } as Action, 'probes a and b: they are not ready yet'],
    [{ type: 'notice-exit', reason: 'Error' } as Action, 'sees that a and b have crashed'],
  ])('agrees with several objects: %j', (action, expected) => {
    expect(actText(EN, [act(action, 'a'), act(action, 'b')])).toBe(expected)
  })

  test('has the right plural of a kind', () => {
    const acts = ['a', 'b', 'c'].map((key) => ({ ...act({ type: 'create' }), subject: { kind: 'NetworkPolicy', key } }))
    expect(actText(EN, acts)).toBe('creates 3 NetworkPolicies')
  })

  test.each([
    [1, '1 s'],
    [59_000, '59 s'],
    [59_001, '1:00'],
  ])('rounds %i ms of a wait up to %s', (until, left) => {
    expect(waitText(EN, [wait({ type: 'restart-back-off' }, until)], 0)).toBe(`backs off, restarts web-a in ${left}`)
  })

  test('of the clock can include milliseconds', () => {
    expect([stopwatchText(65_012), stopwatchText(65_012, true)]).toEqual(['1:05', '1:05.012'])
  })
})

describe('an actor', () => {
  const STEPS = [{ number: 4, acts: [act({ type: 'start', container: 'web' })] }]
  const BACK_OFF = wait({ type: 'restart-back-off' }, 8000)

  function drawn(changes: Partial<Activity>, shown: ShownActor = { name: 'kubelet', node: 'node-1' }): DrawnActor {
    const activity = { now: 2000, steps: [], isActing: false, waits: [], stopped: [], ...changes }
    return drawnActor({ ...EN, activity, targetOf: ({ key }) => key }, shown)
  }

  test.each<[Partial<Activity>, string, string, readonly string[]]>([
    [{}, 'idle', 'watches the containers here', []],
    [{ steps: STEPS }, 'acted', 'starts web-a', []],
    [{ steps: STEPS, waits: [BACK_OFF] }, 'waiting', 'backs off, restarts web-a in 6 s', ['wait']],
    [{ steps: STEPS, waits: [BACK_OFF], isActing: true }, 'acting', 'starts web-a', ['act']],
    [{ steps: STEPS, isActing: true, stopped: ['node-1'] }, 'stopped', 'is not running', []],
  ])('says the most urgent thing (%#)', (activity, state, status, linkTypes) => {
    const { box, links } = drawn(activity)
    expect([box.actor!.state, box.status, links.map(({ type }) => type)]).toEqual([state, status, linkTypes])
  })

  test("says nothing of another node's kubelet, and stops acting when another actor does", () => {
    expect(drawn({ steps: STEPS, waits: [BACK_OFF] }, { name: 'kubelet', node: 'node-2' }).box.actor!.state).toBe(
      'idle',
    )
    const next = { number: 5, acts: [act({ type: 'create' }, 'web-b', controllerNamed('replicaset-controller'))] }
    expect(drawn({ steps: [...STEPS, next], isActing: true }).box.actor).toMatchObject({ state: 'acted', number: 4 })
  })

  test.each<[Action, string]>([
    [{ type: 'create', count: { found: 1, wanted: 2 } }, 'counts 1 Pod, but wants 2'],
    [{ type: 'delete', count: { found: 3, wanted: 2 } }, 'counts 3 Pods, but wants 2'],
    [{ type: 'create' }, 'sees the change'],
    [{ type: 'bind', node: 'node-1' }, 'sees web-a without a node'],
    [{ type: 'unlist-endpoint' }, 'sees that its list is out of date'],
    [{ type: 'add-version' }, 'sees a new Pod template'],
    [{ type: 'adopt' }, 'sees the change'],
  ])('says what it sees before %o', (action, status) => {
    const upcoming = [act(action, 'web-a', controllerNamed('replicaset-controller'))]
    const { box, links } = drawn({ upcoming }, { name: 'replicaset-controller' })
    expect([box.status, links.map(({ type }) => type)]).toEqual([status, ['wait']])
    expect(drawn({ upcoming }, { name: 'scheduler' }).box.actor!.state).toBe('idle')
  })

  test('claims to see nothing if it is a kubelet, whose next act may have been due anyway', () => {
    expect(drawn({ upcoming: STEPS[0]!.acts }).box.actor!.state).toBe('idle')
  })

  test('shows the share of a wait that is left, unless it has no deadline', () => {
    expect(drawn({ waits: [BACK_OFF] }).box.actor!.timeLeft).toBe(0.75)
    const endless = { ...wait({ type: 'node' }, NO_DEADLINE), actor: SCHEDULER }
    expect(drawn({ waits: [endless] }, { name: 'scheduler' }).box.actor).toMatchObject({
      state: 'waiting',
      timeLeft: undefined,
    })
  })

  test('joins the waits that end together, and has at most three arrows', () => {
    const waits = [8000, 8100, 8200, 8300, 9000].map((until) =>
      wait({ type: 'restart-back-off' }, until, `web-${until}`),
    )
    const { box, links } = drawn({ waits })
    expect([box.status, links.length]).toEqual(['backs off, restarts 4 Pods in 6 s', 3])
  })

  test('lets no readiness probe hide the count of a liveness probe', () => {
    const waits = [
      wait({ type: 'probe', probe: 'readiness', failures: 0, threshold: 3 }, 2500),
      wait({ type: 'probe', probe: 'liveness', failures: 2, threshold: 3 }, 6000),
    ]
    expect(drawn({ waits }).box.status).toBe('web-a failed liveness 2 of 3, next in 4 s')
  })
})

test.each([
  [90 * 60_000, '90:00', '90:00 后'],
  [18 * 3_600_000 - 21_000, '18 hours', '18 小时后'],
  [147 * 86_400_000, '147 days', '147 天后'],
])('a wait of %i ms has a unit that suits it', (until, english, chinese) => {
  const waits = [wait({ type: 'schedule' }, until)]
  expect(waitText(EN, waits, 0)).toBe(`next run of web-a is due in ${english}`)
  expect(waitText(ZH_CN, waits, 0)).toContain(chinese)
})
