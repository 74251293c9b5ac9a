/** Recognises the commands that exist only in kubefold. */

/** A reader can leave these out, because they change nothing in the cluster. */
const OBSERVERS = ['answer', 'explain-scheduling', 'hint', 'kubefold', 'trace', 'weigh', 'why']

const ACTORS = ['cloud', 'disconnect', 'poweroff', 'poweron', 'reconnect', 'traffic']

const COMMAND_WORD = /(?:^|[;&|({])\s*(?:(?:do|then|else|if|while|until)\s+)*([a-z][\w-]*)(?=$|[\s;)])/gm

/** Text that the local shell does not run: a here-document, a comment, or a quoted string without a substitution. */
const DATA = /<<-?\s*['"]?(\w+)['"]?[\s\S]*?^\1$|(?:^|\s)#.*|'[^']*'|"(?:\\.|[^"\\])*"/gm

/** The programs that shell code starts on the reader's own computer. The code may be incomplete. */
export function programsIn(code: string): readonly string[] {
  const local = code.replace(DATA, (text) => (text.startsWith('"') && text.includes('$(') ? text : ' _'))
  return [...local.matchAll(COMMAND_WORD)].map(([, name]) => name!)
}

export const isObserver = (program: string): boolean => OBSERVERS.includes(program)

export const isOwnProgram = (program: string): boolean => isObserver(program) || ACTORS.includes(program)
