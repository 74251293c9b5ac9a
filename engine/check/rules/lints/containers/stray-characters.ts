/** Lints for characters that were not meant to be part of a value: a line break or a blank at its end, and quotes around it. */

import { exactSettingKind } from '../../../../links/values/setting-names.ts'
import { mayBeInterpreted } from '../../../../links/values/shell.ts'
import { QUOTED, strayWhitespaceOf } from '../../../../links/values/stray-characters.ts'
import type { ReceivedText } from '../../../deploy/container/received-text.ts'
import type { Lints } from '../input/lint.ts'
import { checkContainers, type Detector, type Setting, variableSettingsOf, wordSettingsOf } from './container-check.ts'

const isExact = ({ name, value }: Setting): boolean =>
  [name, value.source?.key ?? ''].some((one) => exactSettingKind(one) !== undefined)

function whitespaceFix({ source, path, text }: ReceivedText): string {
  if (!/[\r\n]$/.test(text)) return 'Remove the blank from the value.'
  return source?.kind === 'Secret' && path[0] === 'data'
    ? 'Encode the value without the line break: `printf %s VALUE | base64`. If it comes from a file, remove the line break there.'
    : 'Write the value on the line of its key, or as a block scalar with |- or >-. If it comes from a file, remove the line break there.'
}

const strayWhitespace: Detector = (received) =>
  variableSettingsOf(received).flatMap((setting) => {
    const { value, subject } = setting
    const stray = strayWhitespaceOf(value.written ?? value.text)
    return stray && isExact(setting) ? { at: value, message: `${subject} ${stray}`, fix: whitespaceFix(value) } : []
  })

/** With quotes, these are no path, URL or number. Other values may be JSON, CSV or an expression, in which quotes have a meaning. */
const QUOTED_ARGUMENT = /^--?[\w.-]+=(["'])(?:\/[\w./-]+|\w+:\/\/[^\s"',]+|[\w.-]*:\d+|\d+[a-z]{0,2}|true|false)\1$/

const literalQuotes: Detector = (received) => {
  const variables = variableSettingsOf(received).filter(
    (setting) => QUOTED.test(setting.value.written ?? setting.value.text) && isExact(setting),
  )
  const words = received.commands
    .filter((command) => command.words.some(({ text }) => QUOTED_ARGUMENT.test(text)) && !mayBeInterpreted(command))
    .flatMap((command) => wordSettingsOf(received, command))
    .filter(({ value }) => QUOTED_ARGUMENT.test(value.textWithoutSecrets))
  return [...variables, ...words].map(({ value, subject }) => ({
    at: value,
    message: `${subject} has quotes as part of its value`,
  }))
}

export const STRAY_CHARACTERS: Lints = {
  'stray-whitespace': {
    subject: 'Pod',
    description:
      'A password, user name, token or address in an environment variable ends with a line break or a space.',
    why: 'The kubelet passes the value on unchanged, so the extra character becomes part of the credential or the address.',
    fix: "Remove the whitespace around the variable's value. `echo` and the block scalars | and > add a line break.",
    field: 'spec',
    check: checkContainers(strayWhitespace),
  },
  'literal-quotes': {
    subject: 'Pod',
    description:
      'The value of a flag or an environment variable reaches the program with quotes around it, as with `--config="/etc/app.yaml"` in args.',
    why: 'No shell removes the quotes, so they become part of the value.',
    fix: 'Remove the inner quotes. In YAML, quote the whole item or value instead.',
    field: 'spec',
    check: checkContainers(literalQuotes),
  },
}
