import { describe, expect, it } from 'vitest'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { advance, applyAction, beginSession, enter, type Session, seek, undo } from '../../session/worker/session.ts'
import type { PictureData, PictureOptions } from './picture.ts'
import { pictureData as reconcile } from './reconcile/data.ts'
import { pictureData as rollout } from './rollout/data.ts'
import { pictureData as timeline } from './timeline/data.ts'
import { chainOf, lanesOf } from './timeline/layout.ts'
import { sentenceOf, TIMELINE_STRINGS } from './timeline/strings.ts'
import '#engine/parts/index.ts'

/** A number waits for that many seconds. */
const play = (session: Session, ...script: readonly (string | number)[]): Session =>
  script.reduce(
    (now: Session, item) =>
      typeof item === 'string'
        ? enter(now, item.split('\n'))
        : advance(now, now.history.world.now + item * 1000, () => false),
    session,
  )

const draw = <Data>(
  picture: PictureData<Data>,
  { viewedWorld, history }: Session,
  options: PictureOptions = {},
): Data => picture(viewedWorld, history, options).data!

const EMPTY = beginSession('two-nodes', 1, presetWorld('two-nodes', 1)!)
const CREATE = 'kubectl create deployment web --image=nginx:1.27 --replicas=4'
const RUNNING = play(EMPTY, CREATE, 'kubectl expose deployment web --port=80', 20)

it('has nothing to draw in an empty cluster', () => {
  expect([draw(timeline, EMPTY), draw(rollout, EMPTY), draw(reconcile, EMPTY)]).toEqual([
    undefined,
    undefined,
    undefined,
  ])
})

describe('the causal timeline', () => {
  const chainTo = (session: Session, action: string, options: PictureOptions = {}) => {
    const { steps } = draw(timeline, session, options)
    const last = steps.findIndex((step) => step.action === action)
    return [...chainOf(steps, last)]
      .reverse()
      .map((index) => `${steps[index]!.actor.role} ${steps[index]!.action} ${steps[index]!.kind}`)
  }

  it('leads from the command to a ready Pod', () => {
    expect(chainTo(RUNNING, 'podReady', { subject: 'create' })).toEqual([
      'user create Deployment',
      'controller create ReplicaSet',
      'controller create Pod',
      'scheduler bind Pod',
      'kubelet sandbox Pod',
      'kubelet pull Pod',
      'kubelet start Pod',
      'kubelet podReady Pod',
    ])
  })

  it('lists only the commands that changed something, and gives each component a lane', () => {
    const { viewedWorld, history } = play(RUNNING, 'kubectl get pods', 1)
    expect(timeline(viewedWorld, history, {}).subjects!.map(({ label }) => label)).toEqual([
      CREATE,
      'kubectl expose deployment web --port=80',
    ])
    expect(lanesOf(draw(timeline, RUNNING, { subject: 'create' }).steps).map(({ actor }) => actor?.name)).toEqual([
      'kubectl',
      undefined,
      'deployment-controller',
      'replicaset-controller',
      'kube-scheduler',
      'endpointslice-controller',
      'node-1',
      'node-2',
      'kube-proxy',
    ])
  })

  it('attributes a replacement Pod to the deletion', () => {
    const session = play(RUNNING, 'kubectl delete $(kubectl get pods -o name | head -n 1)', 10)
    expect(chainTo(session, 'bind')).toEqual(['user terminate Pod', 'controller create Pod', 'scheduler bind Pod'])
  })

  it('attributes an eviction to the failure of the node', () => {
    const session = play(applyAction(RUNNING, { type: 'machine/crashed', machine: 'node-2' }), 400)
    const chain = chainTo(session, 'terminate')
    expect([chain[0], chain.at(-1)]).toEqual(['kubelet fault Node', 'controller terminate Pod'])
  })

  it('names a here-document after its first line, and shows why a Pod fails', () => {
    const pod = '{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: "nginx:1.72"}]}}'
    const { command, steps } = draw(timeline, play(EMPTY, `kubectl apply -f - <<END\n${pod}\nEND`, 10))
    expect(command.text).toBe('kubectl apply -f - <<END')
    expect(steps.map((step) => sentenceOf(step, TIMELINE_STRINGS.en)).join('\n')).toContain(
      'reports the status `ErrImagePull` for Pod `a`',
    )
  })

  it('follows the time bar and undo', () => {
    const scaled = play(RUNNING, 'kubectl scale deployment web --replicas=1', 5)
    expect(draw(timeline, scaled).steps[0]).toMatchObject({ action: 'scale', detail: '4 → 1' })
    for (const earlier of [seek(scaled, RUNNING.history.world.now - 1000), undo(scaled)])
      expect(draw(timeline, earlier)).toEqual(draw(timeline, RUNNING))
  })
})

describe('the rollout chart', () => {
  const restarted = play(RUNNING, 'kubectl rollout restart deployment web', 40)

  it('stays within maxSurge and maxUnavailable, and reaches both', () => {
    const { samples, revisions, completedAt } = draw(rollout, restarted)
    const states = samples.map(({ value }) => value)
    expect(revisions).toEqual([1, 2])
    expect(completedAt).toBeGreaterThan(0)
    expect([states[0]!.oldReady, states.at(-1)!.newReady]).toEqual([4, 4])
    expect(
      Math.max(...states.map((state) => state.oldReady + state.oldUnready + state.newReady + state.newUnready)),
    ).toBe(5)
    expect(Math.min(...states.map((state) => state.oldReady + state.newReady))).toBe(3)
  })

  it('shows failing requests until the Pods have a readiness probe and a preStop hook', () => {
    expect(draw(rollout, restarted).lostRequests).toBeGreaterThan(0)
    const container = {
      name: 'nginx',
      readinessProbe: { httpGet: { port: 80 } },
      lifecycle: { preStop: { sleep: { seconds: 5 } } },
    }
    const patch = JSON.stringify({ spec: { template: { spec: { containers: [container] } } } })
    const safe = play(
      restarted,
      `kubectl patch deployment web -p '${patch}'`,
      60,
      'kubectl rollout restart deployment web',
      60,
    )
    expect(draw(rollout, safe)).toMatchObject({ revision: 4, failingFor: 0, completedAt: expect.any(Number) })
    expect(draw(rollout, safe, { to: '2' }).samples).toEqual(draw(rollout, restarted).samples)
  })

  it('says that requests fail now, also if the shop accepts connections and answers with an error', () => {
    const withoutDatabase = play(
      EMPTY,
      'kubectl create deployment web --image=wordpress:6.8',
      'kubectl set env deployment/web WORDPRESS_DB_HOST=db',
      'kubectl expose deployment web --port=80',
      60,
    )
    const { samples, isFailingNow } = draw(rollout, withoutDatabase)
    expect([samples.at(-1)!.value.traffic?.failing, isFailingNow]).toEqual([0, true])
    expect(draw(rollout, RUNNING).isFailingNow).toBe(false)
  })

  it('is complete when kubectl rollout status says so, while old Pods still terminate', () => {
    const container = { name: 'nginx', lifecycle: { preStop: { sleep: { seconds: 25 } } } }
    const patch = JSON.stringify({ spec: { minReadySeconds: 2, template: { spec: { containers: [container] } } } })
    const slow = play(
      RUNNING,
      `kubectl patch deployment web -p '${patch}'`,
      20,
      'kubectl rollout restart deploy web',
      15,
    )
    const { samples, completedAt } = draw(rollout, slow)
    expect(samples.at(-1)!.value).toMatchObject({ newReady: 4, terminating: 4, isComplete: true })
    // The last Pod is available only after minReadySeconds.
    expect(completedAt).toBeGreaterThan(samples.find(({ value }) => value.newReady === 4)!.at)
  })

  it('shows a stalled rollout as incomplete', () => {
    const { samples, completedAt } = draw(
      rollout,
      play(RUNNING, 'kubectl set image deployment/web nginx=nginx:1.72', 30),
    )
    expect(completedAt).toBeUndefined()
    expect(samples.at(-1)!.value).toMatchObject({ oldReady: 3, newReady: 0, newUnready: 2 })
  })
})

describe('the chart of desired and observed state', () => {
  it('shows the gap after a deletion, and the controller that closes it', () => {
    const { samples } = draw(reconcile, play(RUNNING, 'kubectl delete $(kubectl get pods -o name | head -n 1)', 10))
    expect(
      samples.slice(-3).map(({ value, controller }) => [value.desired, value.observed, value.ready, controller]),
    ).toEqual([
      [4, 3, 3, undefined],
      [4, 4, 3, 'replicaset-controller'],
      [4, 4, 4, undefined],
    ])
  })

  it('shows the numbers with which an autoscaler scaled up', () => {
    const session = play(
      EMPTY,
      'kubectl apply -f add-ons/metrics-server.yaml',
      `kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'`,
      'kubectl create deployment app --image=registry.k8s.io/hpa-example --port=80',
      'kubectl set resources deployment app --requests=cpu=200m --limits=cpu=500m',
      'kubectl expose deployment app',
      'kubectl autoscale deployment app --cpu=50% --min=1 --max=3',
      90,
      `kubectl run load --image=busybox:1.36 -- sh -c 'while sleep 0.01; do wget -q -O- http://app; done'`,
      50,
    )
    const decisions = draw(reconcile, session, { subject: 'app' }).samples.map(({ value }) => value.decision!)
    const { metric, currentReplicas, recommended, desiredReplicas } = decisions.find((one) => one.desiredReplicas > 1)!
    expect(metric).toMatchObject({ name: 'cpu', target: '50%' })
    expect(recommended).toBe(Math.ceil(currentReplicas * metric.ratio!))
    expect(desiredReplicas).toBe(Math.min(3, recommended!))
  })
})
