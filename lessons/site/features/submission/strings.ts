/** The text of the form in which a learner exports their solutions. */

const EN = {
  title: 'Hand in your solutions',
  help: 'The file holds your name and all that you typed or uploaded in exercises in this browser. Your teacher replays it to grade it.',
  exportHelp:
    'Export saves your progress and your best solutions, to import in another browser. It cannot be graded: for your teacher, use Download solutions.',
  name: 'Your name',
  download: 'Download solutions',
  empty: 'This browser has no session of an exercise. Work on an exercise first.',
  contains: (fileName: string, count: number): string =>
    `${fileName} contains ${count} ${count === 1 ? 'exercise' : 'exercises'}:`,
  withoutSession:
    'You solved these exercises, but this browser has no session of them. Solve them again to hand them in:',
  noDownload: 'No download?',
  copy: 'Copy this text into a file, and hand that in.',
}

const ZH_CN: typeof EN = {
  title: '提交解答',
  help: '该文件包含你的姓名，以及你在此浏览器中做练习时输入或上传的全部内容。老师通过重放这些会话来评分。',
  exportHelp:
    '「导出」用于保存学习进度和最佳解答，以便在其他浏览器中导入。该文件无法评分；如需交给老师，请使用「下载解答」。',
  name: '你的姓名',
  download: '下载解答',
  empty: '此浏览器中没有任何练习的会话。请先做一个练习。',
  contains: (fileName, count) => `${fileName} 包含 ${count} 个练习：`,
  withoutSession: '你已完成以下练习，但此浏览器中没有它们的会话。如需提交，请重做一遍：',
  noDownload: '没有开始下载？',
  copy: '请将以下文本复制到一个文件中，然后提交该文件。',
}

export const SUBMISSION_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
