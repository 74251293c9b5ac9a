/** `kubefold course`: serves the prebuilt course on the loopback interface. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { EXIT, type ParsedArgs, type Subcommand, UsageError } from '../arguments/command.ts'
import { type Intercept, MAX_PORT, type Serving, serveSite } from '../course/site-server.ts'

/** This module runs either as cli/subcommands/course.ts or in the bundle in dist/cli. */
export const SITE = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? '../../dist/site' : '../site', import.meta.url),
)

export const coursePort = (args: ParsedArgs): number => args.number('port', { min: 0, max: MAX_PORT })

/** Starts the server, and prints its address. */
export async function listenForCourse(port: number, intercept?: Intercept): Promise<Serving> {
  const serving = await serveSite(SITE, port, intercept).catch((error: Error) => {
    throw new UsageError(`cannot listen on port ${port}: ${error.message}. Choose another with --port.`)
  })
  console.log(`The kubefold course is at ${serving.address}\nPress Ctrl-C to stop.`)
  return serving
}

export const untilStopped = (): Promise<unknown> =>
  new Promise((resolve) => process.once('SIGINT', resolve).once('SIGTERM', resolve))

async function run(args: ParsedArgs): Promise<number> {
  const port = coursePort(args)
  if (!existsSync(join(SITE, 'index.html')))
    throw new UsageError(
      `this copy of kubefold has no course in ${SITE}. Install the full package, or run \`npm run build\` in a clone.`,
    )
  // A signal may arrive as soon as the address is printed.
  const stopped = untilStopped()
  const { close } = await listenForCourse(port)
  await stopped
  await close()
  return EXIT.ok
}

export const course: Subcommand = {
  name: 'course',
  usage: '[flags]',
  summary:
    'Serves the Kubernetes course on 127.0.0.1, to open in a browser. The site also has the playground and this manual.',
  examples: [['Print the address of the course, and serve it until you press Ctrl-C.', 'kubefold course']],
  pages: ['course.md'],
  flags: {
    port: {
      value: 'N',
      default: '4321',
      example: '8080',
      help: 'Listen on this port, or on a later one if it is in use. With 0, the system chooses a free port.',
    },
  },
  run,
}
