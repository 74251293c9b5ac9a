/**
 * mongod. It checks its data directory and then only accepts connections.
 *
 * Left out: the wire protocol, data, configuration files.
 */
import { serverFiles, switchUser } from './entrypoint.ts'
import { EXECUTE, WRITE } from './file-permissions.ts'
import type { Program, ProgramHost, ProgramOutput } from './program.ts'
import { httpServer, textResponse } from './web-server.ts'

const PORT = 27017

function checkDataDirectory(host: ProgramHost): ProgramOutput | undefined {
  const directory = /--dbpath[ =](\S+)/.exec(host.argv.join(' '))?.[1] ?? '/data/db'
  const stderr = switchUser(host, 'mongodb', '/data/db')
  if (stderr) return { stderr, exit: 1 }
  const failed = serverFiles(host, 'mongodb').access(directory, WRITE | EXECUTE)
  if (!failed || failed.problem === 'ENOENT') return undefined
  const error = `IllegalOperation: Attempted to create a lock file on a read-only directory: ${directory}`
  return {
    stdout: `${JSON.stringify({ msg: 'DBException in initAndListen, terminating', attr: { error } })}\n`,
    exit: 100,
  }
}

const { precomputedStart: _, ...server } = httpServer({
  ports: [PORT],
  banner: `{"msg":"Waiting for connections","attr":{"port":${PORT}}}\n`,
  handle: () => textResponse('', 400),
  ends: { SIGTERM: 0, SIGINT: 0 },
  runInstead: checkDataDirectory,
})

/** It has no precomputed start, because the entrypoint changes files. */
export const mongo: Program<string> = server
