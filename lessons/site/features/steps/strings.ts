/** What the page says about the steps of an essay. Text between backticks is shown as code. */

const EN = {
  states: { open: '', done: 'Done', skipped: 'Skipped' },
  skipped: (step: string, others: number) =>
    `You have skipped ${step}${others === 0 ? '' : ` and ${others} other ${others === 1 ? 'step' : 'steps'}`}, so your result can differ from the lesson’s.`,
  unsaved: (file: string) => `This step needs the lesson’s file ${file}, which you have not saved yet.`,
  notCreated: (step: string) =>
    `That object does not exist yet. The lesson creates it with ${step}, which you have not run.`,
  early: 'The lesson waits before this step, because the cluster needs some time. You ran it before the wait was over.',
  replaced: (typed: string, meant: string) => `You typed ${typed} where the lesson has ${meant}.`,
  leftOut: (meant: string) => `The lesson’s command also has ${meant}, which you left out.`,
  added: (typed: string) => `You typed ${typed}, which is not in the lesson’s command.`,
  hasEffect: ' Your command has run, so the next steps may give other results.',
  earlierTypo: 'An earlier step was not entered as in the lesson. ',
  hasNotWorked: (step: string) =>
    `The earlier step ${step} has not worked yet, so your result can differ from the lesson’s.`,
  ahead: (step: string) =>
    `The lesson shows another result for this command after the step ${step}, which you have not run yet.`,
  passed: 'This step is from earlier in the lesson, and the cluster has changed since then.',
  blocked: {
    quote: (_command: string): string =>
      'The shell is waiting for the rest of your command, probably because a quote or a bracket is not closed. Ctrl-C cancels the command.',
    program: (command: string) =>
      `This step has not run, because the terminal is still running ${command}. You can wait for that command, or end it with Ctrl-C.`,
    shell: (command: string) =>
      `You are still in the shell that ${command} opened, but this step belongs in your own terminal. Leave that shell with \`exit\`.`,
  },
  differs: 'This is not the result that the lesson shows.',
  causes: {
    command: (command: string) => ` The cause may be your command ${command}, which is not in the lesson.`,
    typo: (command: string) => ` The cause may be your earlier command ${command}, which differs from the lesson’s.`,
    repeat: (command: string) => ` The cause may be that ${command} ran more than once.`,
    order: (command: string) =>
      ` The cause may be that ${command} ran before a step or a wait that comes first in the lesson.`,
    file: (file: string) => ` The cause may be your changes to the file ${file}.`,
    fault: (_none: string): string => ' The cause may be a change that you made outside the terminal.',
  },
  noCause: ' You have not skipped a step. Some results depend on how much time has passed.',
  alreadyDone: 'You had already run this step, so nothing has changed.',
  nextCommand: (step: string) => ` The next step is ${step}.`,
  nextFile: (file: string) => ` The next step is to save the file ${file}.`,
  repeated: 'You had already run this step, and a second run can change the results of later steps.',
  willUndo: ' It will be taken back when you run the lesson’s next command.',
  startsAgain: ' Catching up starts a new cluster without your own changes.',
  hasUndone: 'The repeated step was taken back first, so your cluster matches the lesson again.',
  caughtUp: 'The lesson’s steps up to this point have run in a new cluster. Undo brings back your previous one.',
  ownVersions: ' Files that differed from the lesson’s are kept in the folder `my-versions`.',
  keptFiles: (paths: readonly string[]) =>
    `This step needs the lesson’s version of a file that you have changed. Yours is kept as ${paths.join(', ')}.`,
  catchUp: 'Catch up',
  catchUpAndRun: 'Catch up and run it again',
  showStep: 'Show the step',
  showNext: 'Show the next step',
  endAndType: 'End it and run the lesson’s command',
  waitAndRun: 'Wait and run it again',
  typeStep: 'Run the lesson’s command',
  replace: 'Catch up and run the lesson’s command',
  keep: 'Keep it',
}

export type StepStrings = typeof EN

const ZH_CN: typeof EN = {
  states: { open: '', done: '已完成', skipped: '已跳过' },
  skipped: (step, others) =>
    `你跳过了 ${step}${others === 0 ? '' : ` 和另外 ${others} 个步骤`}，所以结果可能与课文不同。`,
  unsaved: (file) => `这一步需要课文中的文件 ${file}，而你还没有保存它。`,
  notCreated: (step) => `这个对象还不存在。课文用 ${step} 创建它，而你还没有运行这一步。`,
  early: '集群需要一些时间，所以课文在这一步之前先等待了一会儿。你在等待结束之前就运行了它。',
  replaced: (typed, meant) => `你输入的是 ${typed}，而课文中是 ${meant}。`,
  leftOut: (meant) => `你漏掉了课文命令中的 ${meant}。`,
  added: (typed) => `你输入了 ${typed}，而课文的命令中没有它。`,
  hasEffect: '你的命令已经运行，所以后续步骤的结果可能会不同。',
  earlierTypo: '前面有一步的输入与课文不一致。',
  hasNotWorked: (step) => `前面的步骤 ${step} 还没有成功，所以结果可能与课文不同。`,
  ahead: (step) => `在课文中，运行 ${step} 之后，这条命令会显示不同的结果。你还没有运行那一步。`,
  passed: '这是课文前面的步骤，此后集群已经发生了变化。',
  blocked: {
    quote: () => 'Shell 正在等待命令的剩余部分，很可能是因为引号或括号没有闭合。按 Ctrl-C 可以取消这条命令。',
    program: (command) => `这一步还没有运行，因为终端仍在运行 ${command}。你可以等它结束，或者按 Ctrl-C 终止它。`,
    shell: (command) =>
      `你仍在 ${command} 打开的 Shell 中，而这一步应当在你自己的终端里运行。请用 \`exit\` 退出该 Shell。`,
  },
  differs: '这不是课文中显示的结果。',
  causes: {
    command: (command) => `原因可能是你运行了课文中没有的命令 ${command}。`,
    typo: (command) => `原因可能是你之前运行的 ${command} 与课文中的命令不同。`,
    repeat: (command) => `原因可能是 ${command} 运行了不止一次。`,
    order: (command) => `原因可能是运行 ${command} 时，它前面的某个步骤或等待还没有完成。`,
    file: (file) => `原因可能是你修改了文件 ${file}。`,
    fault: () => '原因可能是你在终端之外做的更改。',
  },
  noCause: '你没有跳过任何步骤。有些结果取决于经过了多长时间。',
  alreadyDone: '你之前已经运行过这一步，所以这次没有任何改变。',
  nextCommand: (step) => `下一步是 ${step}。`,
  nextFile: (file) => `下一步是保存文件 ${file}。`,
  repeated: '你之前已经运行过这一步，再次运行可能会改变后续步骤的结果。',
  willUndo: '当你运行课程的下一条命令时，这次重复会被自动撤回。',
  startsAgain: '重置会启动一个新集群，其中没有你自己做的更改。',
  hasUndone: '重复的步骤已先被撤回，你的集群又与课文一致了。',
  caughtUp: '课文中到这里为止的步骤已在新的集群中运行完毕。点击“撤销”可以回到之前的集群。',
  ownVersions: '与课文不同的文件保存在文件夹 `my-versions` 中。',
  keptFiles: (paths) => `这一步需要使用课文中的文件版本。你修改过的版本已另存为 ${paths.join('、')}。`,
  catchUp: '重置到这一步',
  catchUpAndRun: '重置到这一步并重新运行',
  showStep: '查看该步骤',
  showNext: '查看下一步',
  endAndType: '结束它并运行课文中的命令',
  waitAndRun: '等待后重新运行',
  typeStep: '运行课文中的命令',
  replace: '重置并运行课文中的命令',
  keep: '保留',
}

export const STEP_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
