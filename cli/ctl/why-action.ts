/** The command-line side of `kubefold ctl why`: its flags and its request. */

import { type Flag, type ParsedArgs, UsageError } from '../arguments/command.ts'
import { printableLines } from '../process/printable.ts'
import type { ControlRequest } from './client.ts'

export const WHY_FLAGS: Readonly<Record<string, Flag>> = {
  namespace: {
    value: 'NAME',
    example: 'shop',
    help: 'Look in this namespace. Without this flag, a SUBJECT is in `default`, and `why` alone looks in all namespaces.',
  },
  from: {
    value: 'POD',
    example: 'web-0',
    help: 'If the SUBJECT is a URL, send the request from this Pod, or from `node/NAME`.',
  },
  fix: { help: 'Print the fix as well as the cause.' },
}

export function rejectWhyFlags({ given, positionals }: ParsedArgs): void {
  const flag = given.find((name) => Object.hasOwn(WHY_FLAGS, name))
  if (flag && positionals[0] !== 'why') throw new UsageError(`--${flag} applies only to: kubefold ctl why`)
}

export function whyRequest(args: ParsedArgs): ControlRequest {
  const namespace = args.text('namespace')
  const from = args.text('from')
  const query = {
    question: args.positionals.slice(1).join(' '),
    ...(namespace && { namespace }),
    ...(from && { from }),
    ...(args.isSet('fix') && { fix: 'true' }),
  }
  return { method: 'GET', endpoint: 'why', query }
}

export const whyOutput = (response: string): string =>
  printableLines(String((JSON.parse(response) as { readonly text: unknown }).text).trimEnd()).join('\n')
