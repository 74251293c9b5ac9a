/** The texts of the workspace's menu. */

const EN = {
  workOn: 'Work on',
  open: 'Open',
  secondTerminal: 'Second terminal',
  terminalOnly: 'Terminal only',
  time: 'Time',
  rewind: 'Rewind',
  speedUp: 'Speed up',
  untilIdle: 'Run until idle',
  untilIdleHint: 'Run until no object has changed for ten seconds',
  redo: 'Redo',
  yourWork: 'Your work',
  share: 'Share a link',
  shareHint: 'Copy a link that replays this session',
  startOver: {
    question: 'Start over?',
    help: 'This discards what you have done in this cluster, and the files that you have saved in its terminal. You cannot undo it.',
    no: 'Cancel',
    yes: 'Discard and start over',
  },
}

const ZH_CN: typeof EN = {
  workOn: '切换到',
  open: '打开',
  secondTerminal: '第二个终端',
  terminalOnly: '只显示终端',
  time: '时间',
  rewind: '回看',
  speedUp: '加速',
  untilIdle: '运行至空闲',
  untilIdleHint: '持续运行，直到连续 10 秒没有对象发生变更',
  redo: '重做',
  yourWork: '你的工作',
  share: '分享链接',
  shareHint: '复制可重放当前会话的链接',
  startOver: {
    question: '要重新开始吗？',
    help: '这会丢弃你在这个集群中的操作，以及保存在它的终端里的文件，而且无法撤销。',
    no: '取消',
    yes: '丢弃并重新开始',
  },
}

export const MENU_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
