/** `kubefold grade`: replays the sessions that learners have handed in, and writes a gradebook. */
import { existsSync } from 'node:fs'
import { matchesPattern } from '../../engine/shell/pattern.ts'
import { limitMessage } from '../../engine/std/budget.ts'
import { seconds } from '../../engine/std/time.ts'
import { EXIT, type ParsedArgs, type Subcommand, UsageError } from '../arguments/command.ts'
import { writeOutput } from '../disk/write-output.ts'
import { type Catalog, courseFile, openCatalog } from '../grade/catalog.ts'
import { assignedDrills, type Gradebook, type Grader, gradeAll, isDrill } from '../grade/gradebook.ts'
import { HEAP } from '../grade/limits.ts'
import type { Score } from '../grade/replay.ts'
import { csvReport, skippedLine, textReport } from '../grade/report.ts'
import type { GradeRequest } from '../grade/request.ts'
import { type FoundFile, findFiles, readSubmission, realPathOf } from '../grade/submissions.ts'
import { JOBS_FLAG, jobsOf } from '../parallel/flags.ts'
import { type IsolatedWorker, isIsolated, isolatedWorker, serveIsolated } from '../parallel/isolated.ts'
import { ENTRY } from '../parallel/workers.ts'
import { jsonText } from '../process/printable.ts'
import { startProgress } from '../process/progress.ts'
import { SITE } from './course.ts'

/** The replays of one file may take this many times `--timeout`. */
const TIMEOUTS_PER_FILE = 20

async function serveReplays(): Promise<number> {
  const [{ gradeRequest }, { loadInstalledDescriptions }] = await Promise.all([
    import('../grade/request.ts'),
    import('../simulation/descriptions.ts'),
  ])
  loadInstalledDescriptions()
  serveIsolated(gradeRequest)
  return EXIT.ok
}

const graderOn =
  (worker: IsolatedWorker<GradeRequest, Score | string>, timeout: number): Grader =>
  async (request) => {
    const reply = await worker.compute(request)
    if ('result' in reply) return reply.result
    if (reply.failure === 'crash') return `the replay crashed: ${reply.message}`
    return reply.failure === 'memory'
      ? limitMessage(HEAP)
      : `the replay took more than ${timeout} seconds. Raise --timeout to allow that`
  }

function catalogOf(args: ParsedArgs): Catalog {
  const installed = existsSync(courseFile(SITE, 'index')) ? SITE : undefined
  const catalog = openCatalog(args.text('course') ?? installed, args.list('exercises'))
  const ids = [...catalog.own, ...catalog.course]
  const unmatched = args
    .list('only')
    .find((pattern) => !isDrill(pattern) && !ids.some((id) => matchesPattern(id, pattern)))
  if (unmatched === undefined) return catalog
  throw new UsageError(
    `--only: no exercise has an id that matches "${unmatched}". Use a pattern such as 'pods/*', in quotes`,
  )
}

/** A mistyped code would give every learner 0. */
async function checkDrillCodes(only: readonly string[]): Promise<void> {
  for (const id of assignedDrills(only)) {
    const { parseCode } = await import('../../exercises/drills/code.ts')
    const parsed = parseCode(id.slice('drill/'.length))
    if (typeof parsed === 'string') throw new UsageError(`--only ${id}: ${parsed}`)
  }
}

/** The CSV of an earlier run may lie in the folder of the submissions. */
function inputsOf(args: ParsedArgs): readonly FoundFile[] {
  if (args.positionals.length === 0) throw new UsageError('missing the files to grade. Name them, or their folder')
  const csv = args.text('csv')
  if (csv !== undefined && existsSync(csv) && typeof readSubmission(csv) !== 'string')
    throw new UsageError(`--csv would overwrite the submission "${csv}". Name a new file, such as grades.csv`)
  const files = findFiles(args.positionals).filter(
    ({ path }) => csv === undefined || realPathOf(path) !== realPathOf(csv),
  )
  if (files.length === 0) throw new UsageError(`there are no files in ${args.positionals.join(', ')}`)
  return files
}

async function gradeFiles(args: ParsedArgs): Promise<Gradebook> {
  await checkDrillCodes(args.list('only'))
  const timeout = args.number('timeout', { min: 1, max: 86_400 })
  const isolation = { entry: ENTRY, argv: ['grade'], timeout: seconds(timeout), heapMebibytes: HEAP.max }
  const workers = Array.from({ length: jobsOf(args).count }, () =>
    isolatedWorker<GradeRequest, Score | string>(isolation),
  )
  const files = inputsOf(args)
  const catalog = catalogOf(args)
  const progress = startProgress()
  try {
    return await gradeAll(new Map(files.map(({ path, refusal }) => [path, refusal ?? readSubmission(path)])), {
      catalog,
      only: args.list('only'),
      refusesOutdated: args.isSet('current'),
      graders: workers.map((worker) => graderOn(worker, timeout)),
      fileTimeout: seconds(TIMEOUTS_PER_FILE * timeout),
      onProgress: (done, count) => progress.update(() => `Graded ${done} of ${count} solutions`),
    })
  } finally {
    progress.end()
    for (const worker of workers) worker.stop()
  }
}

async function run(args: ParsedArgs): Promise<number> {
  if (isIsolated()) return serveReplays()
  const book = await gradeFiles(args)
  for (const skipped of book.skipped) console.error(skippedLine(skipped))
  console.log(args.isSet('json') ? jsonText(book) : textReport(book))
  const csv = args.text('csv')
  if (csv !== undefined) writeOutput(csv, csvReport(book), '--csv: ')
  return book.skipped.length === 0 ? EXIT.ok : EXIT.failed
}

export const grade: Subcommand = {
  name: 'grade',
  usage: 'FILE|DIR... [flags]',
  summary: 'Replays the sessions that learners have handed in, grades them again, and writes a gradebook.',
  details: [
    'A session is the record of what a learner did in one exercise. Each learner downloads their sessions as one file, with "Hand in your solutions". That button is in the menu "Export or import" of the course, and below the tasks of an exercise on your own page.',
    "Each exercise counts from 0 to 1, and the learner's best session counts. kubefold computes every score itself, and never reads one from a file.",
    "A promise counts 1 if the learner's manifests keep it, and otherwise 0. Its id is `promise/NAME`.",
  ],
  examples: [
    [
      'Grade every file in a folder, and write a table for a spreadsheet.',
      'kubefold grade submissions/ --csv grades.csv',
    ],
    ['Grade your own exercises too.', 'kubefold grade submissions/ --exercises exercises/'],
    ['Grade only the exercises about Pods.', "kubefold grade submissions/ --only 'pods/*'"],
  ],
  commonFlags: ['exercises', 'only', 'csv', 'json'],
  exitCodes: {
    0: 'Everything was graded, whatever the scores are.',
    1: 'A file or a session was skipped. The rest was graded.',
    2: 'The command line or an exercise is invalid.',
  },
  pages: ['teaching.md'],
  flags: {
    exercises: {
      value: 'DIR',
      isRepeatable: true,
      completion: 'folder',
      example: 'exercises',
      help: 'Also grade your own exercises. DIR is one exercise or promise, or a folder of them.',
    },
    only: {
      value: 'GLOB',
      isRepeatable: true,
      example: 'pods/*',
      help: 'Grade only the exercises whose id matches this pattern. The id of a drill is `drill/CODE`.',
    },
    current: { help: 'Skip the work that was done on an earlier version of its exercise or promise.' },
    csv: {
      value: 'FILE',
      completion: 'file',
      example: 'grades.csv',
      help: 'Also write the gradebook to this file, for a spreadsheet.',
    },
    json: { help: 'Print JSON instead of the table. It has the result of each task.' },
    jobs: { ...JOBS_FLAG, help: 'Replay N sessions at a time. The default is one for each core.' },
    timeout: {
      value: 'SECONDS',
      default: '120',
      example: '300',
      help: `Skip a session if its replay takes longer than this. If one file takes ${TIMEOUTS_PER_FILE} times as long, skip the rest of that file.`,
    },
    course: {
      value: 'DIR',
      completion: 'folder',
      example: 'site',
      help: 'Grade against the built course in this folder. Use it if the learners had another version than the installed one.',
    },
  },
  maxPositionals: Number.POSITIVE_INFINITY,
  completion: 'file',
  run,
}
