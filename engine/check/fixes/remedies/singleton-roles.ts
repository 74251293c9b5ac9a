/** Recognises, by its name or its command, a program that does its work once for the whole application, such as a scheduler. */
import { wordsOf } from '../../../images/products/recognize.ts'
import { simpleCommandsOf } from '../../../links/values/shell.ts'

type Command = readonly string[]

const ROLE = /^(?:operator|controller|scheduler|cron|beat|celerybeat|singleton)$/

export const roleInName = (name: string): string | undefined => wordsOf(name).find((word) => ROLE.test(word))

/** Only the last word counts: `trino-coordinator` leads a cluster, but `master-data` and `leader-board` do not. */
export const leadingRoleInName = (name: string): string | undefined =>
  /(?:^|-)(coordinator|master|primary|leader)(?:-deploy(?:ment)?)?$/.exec(name)?.[1]

/** The schedulers whose commands have no role as a word of its own. */
const SCHEDULER = /^(?:crond|supercronic|rqscheduler|runapscheduler|clockwork|schedule:(?:run|work))$/

const SCRIPT_EXTENSION = /\.(?:py|[cm]?[jt]s|rb|php|sh|jar|dll)$/

/** `--role=scheduler` says what runs, whereas `--queue=cron` and `--host scheduler` name something else. */
const ROLE_FLAG = /^(?:-m|--?(?:role|mode|component|target))$/

/** They prepare the start of the program, so their arguments are texts, hosts and paths. */
const UTILITY =
  /^(?:echo|printf|cd|mkdir|rm|cp|mv|ln|touch|cat|chown|chmod|test|\[+|nc|curl|wget|ping|nslookup|getent)$/

const SHELL_KEYWORD = /^(?:if|then|elif|else|while|until|do|!)$/

const fileNameOf = (word: string): string => word.slice(word.lastIndexOf('/') + 1)

/** The last part decides: `app.scheduler` and `run-beat.sh` are roles, but `scheduler.yaml` and `scheduler:8786` are not. */
function roleOfWord(word: string): string | undefined {
  if (/:\/\/|=|\s/.test(word)) return undefined
  const name = fileNameOf(word).replace(SCRIPT_EXTENSION, '')
  return SCHEDULER.test(name) ? name : roleInName(name.split(/[-_.:]/).at(-1)!)
}

function roleInSimpleCommand(command: Command): string | undefined {
  if (UTILITY.test(fileNameOf(command.find((word) => !SHELL_KEYWORD.test(word)) ?? ''))) return undefined
  // A Celery worker can run the scheduler in its own process.
  if (command.includes('--beat') || command.slice(command.indexOf('worker') + 1 || command.length).includes('-B'))
    return 'beat'
  const words = command.flatMap((word) => /^(-[\w.-]+)=(.*)$/s.exec(word)?.slice(1) ?? word)
  const namesProgram = (word: string, index: number): boolean => {
    const before = words[index - 1] ?? ''
    const isValue = /^--?\w/.test(before) && !ROLE_FLAG.test(before) && !SCRIPT_EXTENSION.test(word)
    return !word.startsWith('-') && !isValue
  }
  return words.filter(namesProgram).map(roleOfWord).find(Boolean)
}

/** Without comments, quotes and parentheses, so that `su app -c "celery beat"` shows its words. */
const bareScriptOf = (script: string): string => script.replace(/(?<=^|\s)#.*/g, '').replace(/["'()]/g, '')

/** @param command The `command` and the `args` of a container. A word may be a script, as after `sh -c`. */
export function roleInCommand(command: Command): string | undefined {
  const scripts = command.filter((word, index) => {
    const before = command[index - 1] ?? ''
    return /^-[a-z]*c[a-z]?$/.test(before) || (/\s/.test(word) && !word.startsWith('-') && !/^--\w/.test(before))
  })
  return [command, ...scripts.map(bareScriptOf).flatMap(simpleCommandsOf)].map(roleInSimpleCommand).find(Boolean)
}
