/** The text of the diagram of a control loop. */
const EN = {
  desired: 'Desired',
  actual: 'Actual',
  reads: 'reads',
  observes: 'observes',
  acts: 'acts',
  down: 'stopped',
  applies: 'now',
  done: (count: number) => `done ×${count}`,
}

const ZH_CN: typeof EN = {
  desired: '期望',
  actual: '实际',
  reads: '读取',
  observes: '观察',
  acts: '行动',
  down: '已停止',
  applies: '当前',
  done: (count) => `执行 ×${count}`,
}

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
