/** The messages of `kubefold drill`, by language. */

import { DRILL_WORDS } from '#shared/drill-hints.ts'
import type { Locale } from '../../engine/grading/messages.ts'

const EN = {
  ...DRILL_WORDS.en,
  colon: ': ',
  hint: 'Hint',
  whyCounted: '`why` counts as one hint for each cause.',
  unsolved: 'The incident is not resolved.',
  onlyLater: 'This is not true yet, but will be if you wait: it became true in a copy of the cluster that ran ahead.',
  tooEarly: 'The post-mortem is shown once the incident is resolved, or after `drill give-up`.',
  readPostMortem: 'Run `drill post-mortem` to compare your solution.',
  again: (code: string) => `To repeat or share this drill: kubefold drill ${code}`,
  lessonsAt: '`kubefold course` serves the lessons.',
  ownLine: 'Type each of these commands on a line of its own.',
  commands: {
    status: 'Check the criteria, on a copy of the cluster that has had time to settle.',
    hint: 'Show the next hint about a cause that is still there, as `hint` does.',
    briefing: 'Show the alert and the briefing again.',
    rules: 'Show the standing rules: what a fix must keep, and when it counts.',
    'give-up': 'Give up, and show the post-mortem.',
    'post-mortem': 'Show the causes and their fixes, once the drill is over.',
  },
}

const ZH_CN: typeof EN = {
  ...DRILL_WORDS['zh-cn'],
  colon: '：',
  hint: '提示',
  whyCounted: '针对每个原因，`why` 计为一条提示。',
  unsolved: '故障尚未解决。',
  onlyLater: '这一项目前还不满足，但等待一段时间后会满足：在提前运行的集群副本中，它已经满足。',
  tooEarly: '解决故障或运行 `drill give-up` 之后才能查看故障复盘。',
  readPostMortem: '运行 `drill post-mortem` 可以对照你的解法。',
  again: (code) => `重做或分享本次演练：kubefold drill ${code}`,
  lessonsAt: '运行 `kubefold course` 即可打开课程。',
  ownLine: '以下命令须单独写在一行。',
  commands: {
    status: '复制一份集群，等它稳定后检查各项标准。',
    hint: '针对尚未修复的原因，显示下一条提示，与 `hint` 相同。',
    briefing: '再次显示告警和已知信息。',
    rules: '显示值班守则：修复时必须保留什么，以及怎样才算解决。',
    'give-up': '放弃演练并显示故障复盘。',
    'post-mortem': '演练结束后，显示故障原因和修复方法。',
  },
}

export type DrillAction = keyof typeof EN.commands

export const STRINGS: Readonly<Record<Locale, typeof EN>> = { en: EN, 'zh-cn': ZH_CN }
