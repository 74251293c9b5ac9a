/** Proves review tasks in all their variants, and prints the CPU time of each: `node scripts/review-tasks.ts [FILE|FOLDER...]`. */
import '../engine/parts/index.ts'
import { relative } from 'node:path'
import { taskProblems } from '../exercises/review/proof.ts'
import { readReviewFile, reviewFilesOf } from '../exercises/review/read.ts'

function fail(message: string): void {
  console.error(message)
  process.exitCode = 1
}

function proveFile(path: string): void {
  for (const task of readReviewFile(path)) {
    const before = process.cpuUsage()
    const problems = taskProblems(task, task.variants)
    const millis = Math.round(process.cpuUsage(before).user / 1000)
    console.log(`${problems.length === 0 ? 'ok  ' : 'FAIL'} ${task.id} (${task.variants} variants, ${millis} ms)`)
    for (const problem of problems) fail(`     ${problem}`)
  }
}

const prefixes = process.argv.slice(2).map((path) => relative('.', path))
const paths = reviewFilesOf().filter((path) => prefixes.length === 0 || prefixes.some((one) => path.startsWith(one)))
if (paths.length === 0) fail(`No review tasks match ${prefixes.join(', ')}. Give a path under exercises/review/.`)
for (const path of paths)
  try {
    proveFile(path)
  } catch (error) {
    fail(`FAIL ${path}\n${(error as Error).message}`)
  }
