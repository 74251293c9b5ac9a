/** The UI strings of the "Why?" panel, by language. They are separate so that lesson pages do not load them. */

const EN = {
  looking: 'Looking for the cause…',
  failed: 'The diagnosis failed.',
  retry: 'Try again',
  past: 'This answer is about the selected time. Commands run in the present.',
  cluster: 'The cluster',
  chain: 'From the symptom to the cause',
  evidence: 'Evidence',
  shows: 'The output includes',
  showFix: 'Show a suggestion (not tried)',
  lesson: 'Lesson: ',
  newTab: 'opens in a new tab',
  also: 'Also',
  inCluster: 'In the cluster, and perhaps unrelated',
}

const ZH_CN: typeof EN = {
  looking: '正在查找原因…',
  failed: '诊断失败。',
  retry: '重试',
  past: '此回答针对所选时间点。命令在当前时间运行。',
  cluster: '集群',
  chain: '从现象到原因',
  evidence: '证据',
  shows: '输出中包含',
  showFix: '显示建议（未经验证）',
  lesson: '相关课程：',
  newTab: '在新标签页中打开',
  also: '此外',
  inCluster: '集群中还有以下情况（可能与此无关）',
}

export const WHY_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
