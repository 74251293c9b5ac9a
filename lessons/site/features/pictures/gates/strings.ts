/** The text of the picture of a request passing the API server's gates. */
import type { RequestPhase } from '#engine/apiserver/request-observer.ts'
import type { Passage, Verdict } from './passage.ts'

const EN = {
  title: 'The path of a request through the API server',
  columns: ['Step', 'Result', 'Details'],
  response: 'Response',
  noResponse: 'No response yet',
  warning: 'Warning',
  removed: 'removed',
  phases: {
    authentication: 'Authentication',
    authorization: 'Authorization',
    decoding: 'Decoding',
    mutating: 'Mutating admission',
    validation: 'Validation',
    validating: 'Validating admission',
    storage: 'etcd',
  } satisfies Record<RequestPhase, string>,
  verdicts: {
    passed: 'passed',
    changed: 'changed the object',
    warned: 'passed with a warning',
    rejected: 'rejected the request',
    skipped: 'skipped for reads',
    unreached: 'not reached',
  } satisfies Record<Verdict, string>,
  effects: {
    read: 'The objects are returned.',
    written: 'The change is stored in etcd.',
    dryRun: 'A dry run: nothing is stored.',
    unchanged: 'Nothing has changed in etcd.',
    none: '',
  } satisfies Record<Passage['effect'], string>,
  plugins: { LimitRanger: 'Defaults and bounds', ResourceQuota: 'Quota', PodSecurity: 'Pod Security' } as Partial<
    Record<string, string>
  >,
  notSet: 'not set',
  none: 'none',
  missing: 'does not exist',
  quota: (hard: number) => `quota ${hard}m`,
  sentBy: (controller: string) => `from the ${controller}`,
  routine: 'Usual defaults',
  user: 'User',
  allowedBy: 'Allowed by',
  group: (name: string) => `the group ${name}`,
}

const ZH_CN: typeof EN = {
  title: '请求在 API 服务器中的处理过程',
  columns: ['步骤', '结果', '详情'],
  response: '响应',
  noResponse: '尚无响应',
  warning: '警告',
  removed: '已删除',
  phases: {
    authentication: '身份认证',
    authorization: '鉴权',
    decoding: '解码',
    mutating: '变更准入',
    validation: '模式校验',
    validating: '验证准入',
    storage: 'etcd',
  },
  verdicts: {
    passed: '通过',
    changed: '修改了对象',
    warned: '通过，但有警告',
    rejected: '拒绝了请求',
    skipped: '读请求跳过此步',
    unreached: '未到达',
  },
  effects: {
    read: '返回所请求的对象。',
    written: '变更已写入 etcd。',
    dryRun: '试运行：不保存任何内容。',
    unchanged: 'etcd 中没有任何变化。',
    none: '',
  },
  plugins: { LimitRanger: '默认值和上下限', ResourceQuota: '配额', PodSecurity: 'Pod 安全性' },
  notSet: '未设置',
  none: '无',
  missing: '不存在',
  quota: (hard) => `配额 ${hard}m`,
  sentBy: (controller) => `来自 ${controller}`,
  routine: '常规默认值',
  user: '用户',
  allowedBy: '授权来源',
  group: (name) => `组 ${name}`,
}

export type GatesStrings = typeof EN

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
