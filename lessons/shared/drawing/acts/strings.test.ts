/** The message for each variant of an act or a wait, in both languages. */
import { expect, test } from 'vitest'
import { kubeletOn } from '#engine/cluster/acts/act.ts'
import { actText, waitText } from './wording.ts'

const wordings = (['en', 'zh-cn'] as const).map((language) => ({ language, nameOf: ({ key }) => key }))
const about = (key) => ({ at: 0, actor: kubeletOn('node-1'), subject: { kind: 'Pod', key } })
const actIn = (action, names = ['a']) =>
  wordings.map((one) =>
    actText(
      one,
      names.map((name) => ({ ...about(name), action })),
    ),
  )
const waitIn = (reason) => wordings.map((one) => waitText(one, [{ ...about('a'), reason, since: 0, until: 5000 }], 0))
const variants = (type, field, ...values) => values.map((value) => ({ type, [field]: value }))
const probe = (failures) => ({ type: 'probe', probe: 'liveness', failures, threshold: 3 })

const ACTIONS = [
  ...variants('create', 'duty', undefined, 'schedule'),
  ...variants('finish-job', 'hasFailed', true, false),
  ...variants('fail-to-create', 'refusal', undefined, 'quota'),
  ...variants('evict', 'cause', undefined, 'taint'),
  ...variants('release', 'isUnselected', undefined, true),
  ...variants('mark-ready', 'isUnprobed', undefined, true),
  ...variants('list-endpoint', 'cause', 'readiness', 'selector'),
  ...variants('unlist-endpoint', 'cause', undefined, 'readiness', 'deletion'),
  ...variants('start', 'isInit', undefined, true),
  ...variants('fail-to-start', 'reason', 'ErrImagePull', 'StartError'),
  ...variants('sigterm', 'cause', undefined, 'liveness'),
  ...variants('find-no-node', 'obstacle', undefined, 'taint'),
  ...variants(
    'scale',
    'cause',
    undefined,
    { type: 'replicas', replicas: 1 },
    { type: 'recreate' },
    { type: 'unready' },
  ).map((action) => ({ ...action, from: 2, to: 1 })),
  ...variants(
    'update',
    'edit',
    undefined,
    { part: 'image', name: 'web', value: 'registry.example.com/team/storefront:2.0' },
    { part: 'label', name: 'app', value: 'web' },
    { part: 'label', name: 'app', isRemoved: true },
    { part: 'field', name: 'replicas', value: '3', hasOthers: true },
    { part: 'field', name: 'env' },
    { part: 'field', name: 'env', isRemoved: true },
  ),
]

const WAITS = [
  ...variants('node', 'obstacle', undefined, 'taint'),
  ...variants('pre-stop', 'isSleep', undefined, true),
  ...variants('proxy-sync', 'isLeaving', undefined, true),
  ...[0, 1, 3].map(probe),
]

const WITH_PRONOUNS =
  'adopt release-volume delete-volume unprotect-claim mark-silent cordon uncordon find-unready'.split(' ')

test('each variant has its own message', async () => {
  const lines = [
    ...ACTIONS.map((action) => [JSON.stringify(action), ...actIn(action)]),
    ...WAITS.map((reason) => [JSON.stringify(reason), ...waitIn(reason)]),
    ...WITH_PRONOUNS.map((type) => [type, ...actIn({ type }), ...actIn({ type }, ['a', 'b'])]),
  ]
  await expect(`${lines.map((texts) => texts.join('\n  ')).join('\n')}\n`).toMatchFileSnapshot('testdata/messages.txt')
})
