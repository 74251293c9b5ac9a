/** The hints of a troubleshooting drill and the words of its post-mortem, which the course and `kubefold drill` share. */
import type { CauseText } from '#exercises/drills/drill.ts'

export type NoHint = 'noCauseLeft' | 'noHintLeft'

/**
 * The index of the cause that the next hint is about: the first one that is still there. `taken` has the cause of each
 * hint so far. Hints about a later cause would mislead, because an earlier one may hide its symptoms.
 */
export function nextHintCause(
  causes: readonly CauseText[],
  fixed: readonly boolean[],
  taken: readonly number[],
): number | NoHint {
  const cause = causes.findIndex((_, at) => !fixed[at])
  if (cause < 0) return 'noCauseLeft'
  return taken.filter((other) => other === cause).length < causes[cause]!.hints.length ? cause : 'noHintLeft'
}

/** The texts of the hints that were taken, in order. */
export const hintTexts = (causes: readonly CauseText[], taken: readonly number[]): readonly string[] =>
  taken.flatMap((cause, at) => causes[cause]?.hints[taken.slice(0, at).filter((other) => other === cause).length] ?? [])

const EN = {
  title: (code: string, level: number) => `Drill ${code} · Level ${level}`,
  alert: 'Alert',
  briefing: 'What you know',
  rules: 'Standing rules',
  criteria: 'The incident is resolved when',
  noCauseLeft:
    'Every cause is fixed. Give the cluster time to recover, or undo a change of yours that the criteria do not allow.',
  noHintLeft: 'There are no more hints about this cause. Fix it, or give up to read the post-mortem.',
  solved: 'The incident is resolved.',
  gaveUp: 'You gave up. The cluster is still open, so you can try the commands of the post-mortem.',
  postMortem: 'Post-mortem',
  cause: (place: number, count: number) => (count === 1 ? 'Cause' : `Cause ${place} of ${count}`),
  diagnosis: 'How to find it',
  shows: 'The output includes',
  fix: 'Fix',
  prevention: 'Prevention',
  lesson: 'Lesson',
  source: 'Based on',
  oddities: 'Suspicious but harmless',
}

const ZH_CN: typeof EN = {
  title: (code, level) => `演练 ${code} · ${level} 级`,
  alert: '告警',
  briefing: '已知信息',
  rules: '值班守则',
  criteria: '故障解决的标准',
  noCauseLeft: '所有故障原因都已修复。请等待集群恢复，或撤销不符合标准的更改。',
  noHintLeft: '关于这个原因已没有更多提示。请修复它，或放弃并查看故障复盘。',
  solved: '故障已解决。',
  gaveUp: '你已放弃本次演练。集群仍在运行，可以尝试故障复盘中的命令。',
  postMortem: '故障复盘',
  cause: (place, count) => (count === 1 ? '原因' : `原因 ${place}（共 ${count} 个）`),
  diagnosis: '如何定位',
  shows: '输出中包含',
  fix: '修复方法',
  prevention: '预防措施',
  lesson: '相关课程',
  source: '案例来源',
  oddities: '看似可疑但无害的现象',
}

export const DRILL_WORDS = { en: EN, 'zh-cn': ZH_CN } as const
