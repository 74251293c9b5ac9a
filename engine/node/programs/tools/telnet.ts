/**
 * `telnet HOST PORT`: tests whether a port is open and sends typed lines to it.
 *
 * Upstream: busybox 1.36
 * Left out: the telnet protocol, the escape character, servers that do not speak HTTP or that send data first.
 */

import { failureDelay, LIBC_ERRORS } from '../../../images/http-clients.ts'
import { CONNECT_REQUEST, formatRawResponse, REQUEST_LINE } from '../../../images/nslookup-nc.ts'
import { isFetchFailure } from '../../../images/program.ts'
import type { Command } from '../../../shell/command.ts'
import type { NodeHost } from '../node-host.ts'
import { busyboxUsage } from './kernel-view.ts'

interface TelnetState {
  readonly typed: string
  /** A connection error, printed after its delay. */
  readonly problem?: string
}

const CONNECTION_CLOSED = 'Connection closed by foreign host\n'

/** An HTTP request ends with an empty line. Other input is rejected at once. */
const isComplete = (text: string): boolean => /\n\r?\n/.test(text) || !/^[A-Z]+ \S+( HTTP\/1\.[01])?\r?\n/.test(text)

export const telnet = (host: NodeHost): Command<TelnetState | null> => ({
  run: (state, input, { argv, now }) => {
    const [name, port = '23'] = argv.slice(1).filter((arg) => !arg.startsWith('-'))
    if (input.type === 'signal') return [null, { exit: 130 }]
    if (name === undefined) {
      const { err } = busyboxUsage('telnet', '[-a] [-l USER] HOST [PORT]')
      return [null, { stderr: err!, exit: 1 }]
    }
    if (!state) {
      const response = host.fetch(name, Number(port), CONNECT_REQUEST)
      if (!isFetchFailure(response)) return [{ typed: '' }, { stdout: `Connected to ${name}\n`, reads: true }]
      const [delay] = failureDelay(response, undefined)
      const where = `can't connect to remote host (${response.address ?? name})`
      const problem =
        response.error === 'no-such-host' ? `bad address '${name}'` : `${where}: ${LIBC_ERRORS[response.error]}`
      return [{ typed: '', problem: `telnet: ${problem}\n` }, { wakeAt: now() + delay }]
    }
    if (state.problem) return [null, { stderr: state.problem, exit: 1 }]
    const typed = state.typed + (input.type === 'input' ? input.text : '')
    if (typed.includes('\n') && isComplete(typed)) {
      const [, method = 'GET', path = '/'] = REQUEST_LINE.exec(typed) ?? []
      const response = host.fetch(name, Number(port), { ...CONNECT_REQUEST, method, path })
      return [
        null,
        {
          stdout: isFetchFailure(response)
            ? CONNECTION_CLOSED
            : `${formatRawResponse(typed, response, false)}${CONNECTION_CLOSED}`,
          exit: 1,
        },
      ]
    }
    return input.type === 'input' && input.end ? [null, { exit: 0 }] : [{ typed }, { reads: true }]
  },
})
