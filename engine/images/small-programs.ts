/** Programs that need a few lines each: one that crashes, one that eats memory, plain listeners. */
import { seconds, timestamp } from '../std/time.ts'
import { environmentOf, type Program, type ProgramHost } from './program.ts'
import { page, plain, serving } from './web-server.ts'

/** Comes up, complains and goes: for seeing what Kubernetes does about it. */
export const crash: Program<null> = {
  ignoresEnvironment: true,
  run: (_state, input, host) => {
    if (input.type === 'start') return [null, { stdout: 'starting\n', wakeAt: host.now() + seconds(1) }]
    return [null, { stderr: 'fatal: the configuration is missing\n', exit: 1 }]
  },
}

/** It belongs to root and says whom it runs as: root, unless nobody may become more than he is. */
export const nonewprivs: Program<null> = {
  run: (_state, _input, host) => {
    const mayRise = host.container.securityContext?.allowPrivilegeEscalation ?? true
    return [null, { stdout: `Effective uid: ${mayRise ? 0 : host.user.uid}\n`, exit: 0 }]
  },
}

/** The value behind an argument: `--vm-bytes 250M`, `-port=8080`. */
function argument(host: ProgramHost, ...names: readonly string[]): string | undefined {
  for (const [i, word] of host.argv.entries()) {
    const [name, value] = word.split('=')
    if (names.includes(name!)) return value ?? host.argv[i + 1]
  }
  return undefined
}

const UNITS: Readonly<Record<string, number>> = { K: 2 ** 10, M: 2 ** 20, G: 2 ** 30, Mi: 2 ** 20, Gi: 2 ** 30, '': 1 }

function bytesOf(text: string | undefined): number {
  const [, digits = '0', unit = ''] = /^(\d+)([A-Za-z]*)$/.exec(text ?? '') ?? []
  return Number(digits) * (UNITS[unit] ?? 1)
}

/** stress: takes what it is told to take, and stays. */
export const stress: Program<null> = {
  ignoresEnvironment: true,
  run: (_state, input, host) => {
    if (input.type === 'signal') return [null, { exit: 143 }]
    if (input.type !== 'start') return [null, {}]
    const memory = bytesOf(argument(host, '--vm-bytes', '-mem-total'))
    return [
      null,
      {
        stdout: `stress: info: [1] dispatching hogs: ${memory > 0 ? '0 cpu, 0 io, 1 vm' : '1 cpu, 0 io, 0 vm'}, 0 hdd\n`,
        memory,
      },
    ]
  },
}

/** What works through the API server, and here in its controller: it is up, and says that it is well on the port that it was given. */
export const agent = serving({
  ports: (host) =>
    [environmentOf(host, 'HEALTH_PORT') ?? argument(host, '--health-port')].flatMap((port) => Number(port ?? 0) || []),
  banner: (host) => `time=${JSON.stringify(timestamp(host.now()))} level=info msg="started"\n`,
  answer: () => plain('ok'),
  needsEnvironment: true,
})

/** A server whose protocol is not spoken here: it can be connected to, and that is all. */
export const listener = (port: number, ready: string, answer = plain('', 400)): Program<string> =>
  serving({ ports: [port], banner: `${ready}\n`, answer: () => answer, ends: { SIGTERM: 0, SIGINT: 0 } })

export const httpd = serving({
  ports: [80],
  banner: "AH00558: httpd: Could not reliably determine the server's fully qualified domain name\n",
  answer: ({ path }, host) => {
    const text = host.files().read(`/usr/local/apache2/htdocs${path.endsWith('/') ? `${path}index.html` : path}`)
    return typeof text === 'string' ? page(text) : page('<html><body><h1>It works!</h1></body></html>\n')
  },
})

/** hashicorp/http-echo: always the same words. */
export const httpEcho = serving({
  ports: (host) => [Number(argument(host, '-listen', '--listen')?.replace(/^.*:/, '') ?? 5678)],
  banner: (host) => `Server is listening on ${argument(host, '-listen', '--listen') ?? ':5678'}\n`,
  answer: (_request, host) => plain(`${argument(host, '-text', '--text') ?? 'hello world'}\n`),
})

/** The agent that makes NetworkPolicies count on its node: that it runs is what matters, see engine/cluster/network-policies.ts. */
export const kubeNetworkPolicies = serving({
  ports: [9080],
  answer: ({ path }) => (path === '/metrics' ? plain('') : plain('404 page not found\n', 404)),
})

export const serveHostname = serving({
  ports: [9376],
  banner: 'Serving on port 9376.\n',
  answer: (_request, host) => plain(host.hostname),
})
