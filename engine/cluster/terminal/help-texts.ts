/** The texts of `help` and `hint`, and of `why` during an exam, in both languages. */
import type { Command } from '../../shell/command.ts'
import { wrapText } from '../../std/wrap-text.ts'
import { type HelpSettings, helpWidthOf } from './help-state.ts'

const FIRST_COMMANDS: readonly (readonly [command: string, english: string, chinese: string])[] = [
  ['kubectl get pods', 'List the Pods and their status.', '列出 Pod 及其状态。'],
  ['kubectl describe pod NAME', "Show a Pod's details and Events.", '查看 Pod 的详情和事件。'],
  ['kubectl logs NAME', "Show a container's output.", '查看容器的输出。'],
  ['kubectl run NAME --image=IMAGE', 'Start a Pod.', '启动一个 Pod。'],
  ['kubectl apply -f FILE', 'Create or update objects from a file.', '根据文件创建或更新对象。'],
  ['kubectl delete pod NAME', 'Delete a Pod.', '删除一个 Pod。'],
  ['nano FILE', 'Edit a file. `ls` lists the files.', '编辑文件。`ls` 可以列出文件。'],
  ['why', 'Explain what has gone wrong.', '解释哪里出了问题。'],
  ['hint', "Show the exercise's next hint.", '显示练习的下一条提示。'],
  ['Tab, Up, Ctrl-C', 'Complete, repeat or stop a command.', '补全、重复或中止命令。'],
]

const EN = {
  first: 'Start with these:',
  more: '`help --all` lists all commands.',
  withheld: (name: string) => `${name}: not available during an exam. You can use it in the review.`,
  noExercise: 'No exercise or drill is open, so there is no hint. `why` explains what has gone wrong.',
  hintUsage: 'usage: hint\nShows the next hint of the exercise or drill that is open.',
}

const ZH_CN: typeof EN = {
  first: '从这些开始：',
  more: '`help --all` 会列出全部命令，并附一行说明。',
  withheld: (name) => `${name}：考试期间不可用。可以在考后回顾时使用。`,
  noExercise: '当前没有打开练习或演练，因此没有提示。`why` 可以解释哪里出了问题。',
  hintUsage: '用法：hint\n显示当前练习或演练的下一条提示。',
}

export const helpTextsOf = ({ language }: HelpSettings): typeof EN => (language === 'zh-cn' ? ZH_CN : EN)

const COMMAND_COLUMN = 34
const MIN_TWO_COLUMN_WIDTH = 60

function firstCommands(settings: HelpSettings): string {
  const width = helpWidthOf(settings)
  return FIRST_COMMANDS.map(([command, english, chinese]) => {
    const purpose = settings.language === 'zh-cn' ? chinese : english
    return width < MIN_TWO_COLUMN_WIDTH
      ? `  ${command}\n${wrapText(purpose, width, '      ')}`
      : wrapText(purpose, width, `  ${command}`.padEnd(COMMAND_COLUMN))
  }).join('')
}

function allCommands(commands: Readonly<Record<string, Command>>): string {
  const names = Object.keys(commands)
    .sort()
    .filter((name) => commands[name]!.description)
  const width = Math.max(...names.map((name) => name.length)) + 2
  return names.map((name) => `${name.padEnd(width)}${commands[name]!.description}\n`).join('')
}

/** The first ten fit a terminal of 15 rows. */
export function helpText(settings: HelpSettings, commands: Readonly<Record<string, Command>>, isFull: boolean): string {
  if (isFull) return allCommands(commands)
  const { first, more } = helpTextsOf(settings)
  return `${first}\n${firstCommands(settings)}\n${wrapText(more, helpWidthOf(settings))}`
}
