/** The text of the dialog that asks before the progress is erased. It is loaded with the progress menu. */

const EN = {
  question: 'Erase all progress?',
  help: 'This deletes your results of exercises, drills and quizzes, your best solutions, your work on promises, your invariants, your files on the page /checks/ and the whole history of reviews from this browser. It cannot be undone, but Export saves all of it. Your terminal sessions, exam attempts, unfinished drills and project files stay.',
  no: 'Cancel',
  yes: 'Erase all progress',
}

const ZH_CN: typeof EN = {
  question: '要清除全部进度吗？',
  help: '这会从此浏览器中删除练习、故障演练和测验的成绩、你的最佳解答、在各个承诺中所做的修改、你的不变量、你在 /checks/ 页面编辑的文件以及全部复习记录，且无法撤销。如需保留，请先导出。终端会话、模拟考试记录、未完成的故障演练和项目文件不会被删除。',
  no: '取消',
  yes: '清除全部进度',
}

export const ERASE_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
