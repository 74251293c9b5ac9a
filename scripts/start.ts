/**
 * `npm start`: serves the course as `kubefold course` does, and builds it meanwhile if it is out of date. The home page and the first lesson
 * come first. The address never changes, so the browser keeps what the learner does in them.
 */
import { constants, setPriority } from 'node:os'
import { EXIT, parseFlags, UsageError } from '../cli/arguments/command.ts'
import { course, coursePort, listenForCourse, SITE, untilStopped } from '../cli/subcommands/course.ts'
import { descriptions } from './build/bundle.js'
import { course as courseTarget, FIRST_PAGES_FOLDER, firstPages } from './build/course.ts'
import { buildStatus, withProgress } from './build/progress.ts'
import { progressPage } from './build/progress-page.ts'
import { runNode } from './build/run-node.ts'
import { fromRoot, isUpToDate, update } from './build/targets.js'

async function buildInSteps(publish: (folder: string) => void): Promise<void> {
  const wholeCourse = courseTarget({ previews: false })
  await update(descriptions)
  if (!isUpToDate(wholeCourse)) {
    await update(withProgress(firstPages))
    publish(fromRoot(FIRST_PAGES_FOLDER))
    console.log('The first lesson is ready. You can begin while the rest of the course is being built.')
    // From now on, the learner's browser needs the cores more than the build does.
    setPriority(constants.priority.PRIORITY_BELOW_NORMAL)
    await update(withProgress(wholeCourse))
    console.log('The whole course is ready.')
  }
  publish(SITE)
  // The package that the course offers for download. In this process, its build would keep the server from answering.
  await runNode(['scripts/build/main.ts', 'download'])
}

async function start(port: number): Promise<void> {
  const page = progressPage(buildStatus)
  const { close } = await listenForCourse(port, page.intercept)
  try {
    await page.follow(buildInSteps(page.publish)).catch((error: Error) => {
      if (!page.hasPublished()) throw error
      console.error(
        `${error.message}\nThe build has failed. The pages that are ready are served until you press Ctrl-C.`,
      )
      process.exitCode = EXIT.failed
    })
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
