/**
 * The tools that clone data to a new MySQL replica: `xtrabackup` takes the backup, `ncat` transfers it between Pods and
 * `xbstream` extracts it.
 *
 * Upstream: gcr.io/google-samples/xtrabackup, from the tutorial "Run a Replicated Stateful Application"
 * Left out: everything that the tutorial does not use.
 */

import { END_OF_INPUT } from '../../std/control-keys.ts'
import { expectObject } from '../../std/foreign-data.ts'
import { isFileError } from '../file-tree.ts'
import { MYSQL_DATA } from '../products/mysql.ts'
import { isFetchFailure, type Program, type ProgramHost, type ProgramOutput } from '../program.ts'
import { textResponse } from '../web-server.ts'
import type { ReplicationState } from './replication.ts'

const DATA_FILE = 'kubefold.json'
const BINLOG_POSITION = ['mysql-0-bin.000003', '154'] as const

/** Reads the server's data file. */
const backupOf = (host: ProgramHost): string | undefined => {
  const text = host.files().read(`${MYSQL_DATA}/${DATA_FILE}`)
  return isFileError(text) ? undefined : text
}

const portIn = ({ argv }: ProgramHost): number => Number(argv.find((arg) => /^\d+$/.test(arg)))

function receive(host: ProgramHost): ProgramOutput {
  const server = host.argv.slice(1).find((arg) => !arg.startsWith('-')) ?? ''
  const port = portIn(host)
  const request = {
    method: 'GET',
    path: '/',
    headers: [],
    body: '',
    remote: '127.0.0.1:50000',
    local: `${server}:${port}`,
  }
  const response = host.fetch(server, port, request)
  if (!isFetchFailure(response)) return { stdout: response.body, exit: 0 }
  const reason =
    response.error === 'no-such-host'
      ? `Could not resolve hostname "${server}": Name or service not known. QUITTING.`
      : 'Connection refused.'
  return { stderr: `Ncat: ${reason}\n`, exit: response.error === 'no-such-host' ? 2 : 1 }
}

/** `ncat --listen PORT -c COMMAND` sends a backup to every client; `ncat --recv-only HOST PORT` receives one. */
export const ncat: Program<null> = {
  run: (_state, input, host) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    if (input.type === 'http')
      return [null, { response: textResponse(backupOf(host) ?? '', backupOf(host) ? 200 : 500) }]
    if (input.type !== 'start') return [null, {}]
    return [null, host.argv.includes('--listen') ? { listens: [portIn(host)] } : receive(host)]
  },
}

/** A backup of a replica yields xtrabackup_slave_info; a backup of the primary yields xtrabackup_binlog_info. */
function unpack(text: string, host: ProgramHost): ProgramOutput {
  const directory = host.argv[host.argv.indexOf('-C') + 1] ?? host.workingDirectory
  if (text.trim() === '') return { stderr: 'xbstream: nothing to extract\n', exit: 1 }
  const {
    source,
    isFollowing: _,
    ...rest
  } = expectObject<ReplicationState>(text, 'the input is not in xbstream format')
  const files = host.files()
  files.makeDirectory(`${directory}/mysql`)
  files.write(`${directory}/${DATA_FILE}`, JSON.stringify(rest))
  if (source === undefined) files.write(`${directory}/xtrabackup_binlog_info`, `${BINLOG_POSITION.join('\t')}\n`)
  else
    files.write(
      `${directory}/xtrabackup_slave_info`,
      `CHANGE MASTER TO MASTER_LOG_FILE='${BINLOG_POSITION[0]}', MASTER_LOG_POS=${BINLOG_POSITION[1]};\n`,
    )
  return { exit: 0 }
}

export const xbstream: Program<string> = {
  readsStdin: true,
  run: (before = '', input, host) => {
    if (input.type === 'signal') return ['', { exit: 130 }]
    if (input.type !== 'stdin') return [before, {}]
    const text = before + input.text
    return text.includes(END_OF_INPUT) ? ['', unpack(text.replace(END_OF_INPUT, ''), host)] : [text, {}]
  },
}

export const xtrabackup: Program<null> = {
  run: (_state, input) => [null, input.type === 'signal' ? { exit: 130 } : { stderr: 'completed OK!\n', exit: 0 }],
}
