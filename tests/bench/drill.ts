/**
 * Opens one cluster, as a fresh worker does: `drill CODE`, or `lesson CODE` for a lesson's cluster with the same nodes and
 * add-ons. Prints the CPU time of the process, of the first opening alone, and of the best later one.
 */
import '../../engine/parts/index.ts'
import { beginExercise } from '../../engine/grading/setup.ts'
import { buildDrill, type Drill, drillWorld } from '../../exercises/drills/index.ts'

const [side, code = ''] = process.argv.slice(2)

function cpuMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

const lesson = side === 'lesson' ? (buildDrill(code) as Drill).exercise : undefined

function open(): number {
  const start = cpuMs()
  if (lesson) beginExercise(lesson, {})
  else drillWorld(buildDrill(code) as Drill)
  return cpuMs() - start
}

const firstMs = open()
const processMs = cpuMs()
console.log(JSON.stringify({ processMs, firstMs, warmMs: Math.min(open(), open(), open()) }))
