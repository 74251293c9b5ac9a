/**
 * `npm start`: serves the course as `kubefold course` does. If the course is out of date, it builds it without link previews,
 * and shows the progress at the course's address meanwhile.
 */
import { EXIT, parseFlags, UsageError } from '../cli/arguments/command.ts'
import { course, coursePort, listenForCourse, untilStopped } from '../cli/subcommands/course.ts'
import { build } from './build/main.ts'
import { buildStatus } from './build/progress.ts'
import { progressPage } from './build/progress-page.ts'

async function start(port: number): Promise<void> {
  const page = progressPage(buildStatus)
  const { close } = await listenForCourse(port, page.intercept)
  try {
    await page.follow(build(['course'], { previews: false }))
    await untilStopped()
  } finally {
    await close()
  }
}

try {
  const args = parseFlags(course, process.argv.slice(2))
  if (args.isSet('help')) {
    process.argv.splice(2, 0, 'course')
    await import('../cli/main.ts')
  } else await start(coursePort(args))
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = error instanceof UsageError ? EXIT.usage : EXIT.failed
}
