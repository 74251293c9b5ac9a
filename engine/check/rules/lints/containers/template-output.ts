/** The lint for what a template prints in place of a value, such as `<nil>`, when it reaches a container. */

import { mayBeInterpreted } from '../../../../links/values/shell.ts'
import type { Lints } from '../input/lint.ts'
import {
  checkContainers,
  type Detector,
  type Setting,
  sourceText,
  variableSettingsOf,
  wordSettingsOf,
} from './container-check.ts'

interface Artefact {
  readonly pattern: RegExp
  /** Follows "has". */
  readonly what: string
  readonly fix: string
  /** In a script or a file, the text may be something that the program compares with or prints. This narrower pattern then applies. */
  readonly inFile?: RegExp
  readonly isOnlyInChart?: true
}

const SET_THE_VALUE = 'Set the value that the template reads, or correct its name in the template.'

const ARTEFACTS: readonly Artefact[] = [
  {
    pattern: /%![a-z]\((?:<nil>|MISSING|[\w.[\] {}]+=)|%!\(EXTRA /,
    inFile: /%![a-z]\((?:<nil>|MISSING|[\w.[\] {}]+=)|%!\(EXTRA /,
    what: 'an error of printf ("%!")',
    fix: 'Give printf a value of the type that its format expects. %v accepts any type.',
  },
  {
    pattern: /<nil>|<no value>/,
    inFile: /^[ \t-]{0,80}"?\w[\w.-]{0,200}"?(?:: | ?= ?)["']?[\w:/.@-]*<(?:nil|no value)>/m,
    what: 'what a template prints for a value that is not set ("<nil>" or "<no value>")',
    fix: SET_THE_VALUE,
  },
  {
    pattern: /(?:^|[=[])map\[(?:[\w./-]+:|\]$)/,
    inFile: /^[ \t-]{0,80}"?\w[\w.-]{0,200}"?(?:: | ?= ?)["']?\[?map\[[\w./-]+:/m,
    what: 'a map in the notation of Go ("map[...]")',
    fix: 'Print one field of the map, or convert it with toJson or toYaml.',
  },
  {
    pattern: /\{\{-? *(?:\$?\.(?:Values|Release|Chart)\.|include ")/,
    inFile: /^[^#\n]*\{\{-? *\$?\.(?:Values|Release|Chart)\./m,
    what: 'a template expression that Helm did not render',
    fix: 'Helm does not render values or the files of .Files.Get. Pass the text to tpl in the template, or write the value itself.',
    isOnlyInChart: true,
  },
]

/** A URL that only a client uses, up to its host. With other schemes, `grpc://:8080` is an address to listen on, and `nfs://nas:/data` is valid. */
const CLIENT_URL =
  /^(?:[\w.-]+=)?(?:jdbc:)?(?:https?|postgres(?:ql)?|mysql|mariadb|sqlserver|mongodb|rediss?|amqps?)(?:\+\w+)?:\/\//

/** `http://:8080` is an address to listen on, and `postgres:///db` one of a local socket. */
const EMPTY_HTTP_HOST = /^(?:[\w.-]+=)?https?:\/\/(?:\/\w|\.[a-z])|[\w-]\.\.svc\b/

function emptyPartOf({ name, value }: Setting): string | undefined {
  // A part that comes from a Secret is left out of `textWithoutSecrets`, which then only seems incomplete.
  if (value.text !== value.textWithoutSecrets || /prefix/i.test(name)) return undefined
  if (EMPTY_HTTP_HOST.test(value.text)) return 'host'
  const start = CLIENT_URL.exec(value.text)?.[0]
  if (start === undefined) return undefined
  // A password may begin with a digit, and may hold a colon or a slash.
  const fromHost = value.text.slice(Math.max(start.length, value.text.lastIndexOf('@') + 1))
  if (/^:\d/.test(fromHost) && !/https?:\/\/$/.test(start)) return 'host'
  return /^[a-z][\w.-]*:(?:$|\/)/.test(fromHost) ? 'port' : undefined
}

const templateArtefacts: Detector = (received, { lintInput }) => {
  const artefacts = ARTEFACTS.filter(({ isOnlyInChart }) => !isOnlyInChart || lintInput.isRelease)
  const problemIn = ({ value, subject }: Setting, isFile: boolean) => {
    const text = value.written ?? value.textWithoutSecrets
    const artefact = artefacts.find(({ pattern, inFile }) => pattern.test(text) && (!isFile || inFile?.test(text)))
    return artefact && { at: value, message: `${subject} has ${artefact.what}`, fix: artefact.fix }
  }
  const inSetting = (setting: Setting, isScript: boolean) => {
    const part = emptyPartOf(setting)
    const emptyPart = part && {
      at: setting.value,
      message: `${setting.subject} has an address with an empty ${part}`,
      fix: SET_THE_VALUE,
    }
    return problemIn(setting, isScript) ?? (emptyPart || [])
  }
  const files = received.mounts.flatMap(({ files }) => files).flatMap(({ content }) => content ?? [])
  return [
    ...variableSettingsOf(received).flatMap((setting) => inSetting(setting, setting.value.text.trim().includes('\n'))),
    ...received.commands.flatMap((command) =>
      wordSettingsOf(received, command).flatMap((setting) =>
        inSetting(setting, mayBeInterpreted(command) && /\[ |==|grep|template/.test(setting.value.text)),
      ),
    ),
    ...files.flatMap((value) => {
      const subject = `the file from ${sourceText(value.source!)} in container "${received.container.name}"`
      return problemIn({ name: '', value, subject }, true) ?? []
    }),
  ]
}

export const TEMPLATE_OUTPUT: Lints = {
  'template-artefact': {
    subject: 'Pod',
    description:
      'An environment variable, an argument or a mounted file contains text such as `%!s`, which a Go template, as in a Helm chart, prints for a value that is missing or has the wrong type.',
    why: 'The program receives that text instead of the value that was meant.',
    fix: SET_THE_VALUE,
    field: 'spec',
    check: checkContainers(templateArtefacts),
  },
}
