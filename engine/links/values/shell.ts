/** Finds out whether a shell runs in a command, and which word is its script. */

export interface Word {
  readonly text: string
  /** Before the kubelet has expanded its variables. */
  readonly written?: string | undefined
}

/** The command of a container, a probe or a hook. */
export interface Command<Item extends Word = Word> {
  readonly words: readonly Item[]
  /** The container has `args` without `command`, so the words follow the image's entrypoint, which is unknown. */
  readonly followsEntrypoint: boolean
}

export const writtenCommand = (words: readonly string[], followsEntrypoint = false): Command => ({
  words: words.map((text) => ({ text, written: text })),
  followsEntrypoint,
})

/** A POSIX shell, with or without a directory. */
export const SHELL = /^(?:\S*\/)?(?:ba|da|a|z|k)?sh$/

interface ShellCall<Item> {
  /** The shell has the option `-c`, so its operand is a script and not the name of a file. */
  readonly hasScript: boolean
  /** The first word after the options. */
  readonly operand: Item | undefined
  /** The words after that, which the script sees as `$0`, `$1` and so on. */
  readonly parameters: readonly Item[]
}

/** An option such as `-o` or `-euo`, which takes the next word. */
const takesValue = (option: string): boolean => /^[-+][a-z]+$/i.test(option) && /o/i.test(option)

/** The shell may follow a wrapper, as in `tini -- sh -c`. */
export function shellCallOf<Item extends Word>({ words }: Command<Item>): ShellCall<Item> | undefined {
  const start = words.findIndex(({ text }) => SHELL.test(text))
  if (start < 0) return undefined
  const rest = words.slice(start + 1)
  const found = rest.findIndex(
    ({ text }, index) => !/^[-+][\w-]*$/.test(text) && !takesValue(rest[index - 1]?.text ?? ''),
  )
  const operandAt = found < 0 ? rest.length : found
  const hasScript = rest.slice(0, operandAt).some(({ text }) => /^-[a-z]+$/i.test(text) && text.includes('c'))
  return { hasScript, operand: rest[operandAt], parameters: rest.slice(operandAt + 1) }
}

/** Programs other than a POSIX shell that take a script as an argument, or hand their arguments to a shell. */
const INTERPRETER =
  /^(?:\S*[/\\])?(?:cmd|powershell|pwsh|fish|nu|su|runuser|ssh|watch|eval|envsubst|sed|g?awk|perl|jq|yq|find|xargs|parallel|make|npm|npx|yarn|concurrently)(?:\.exe)?$/i

/** Whether a program may read the words as a script. An entrypoint that gets `-c` first is taken to be a shell. */
export const mayBeInterpreted = (command: Command): boolean =>
  command.words.some(({ text }) => SHELL.test(text) || INTERPRETER.test(text)) ||
  (command.followsEntrypoint && /^-[a-z]{0,3}c[a-z]{0,2}$/.test(command.words[0]?.text ?? ''))

/** The words of each simple command of a script. It is split at the operators, without regard to quotes. */
export const simpleCommandsOf = (script: string): readonly (readonly string[])[] =>
  script
    .replaceAll('\\\n', ' ')
    .split(/[;&|\n]/)
    .map((command) =>
      command
        .trim()
        .replace(/^exec +/, '')
        .split(/\s+/),
    )
