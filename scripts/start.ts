/** `npm start`: builds the course without link previews if it is out of date, then runs `kubefold course`. */
import { build } from './build/main.ts'

const args = process.argv.slice(2)

try {
  if (!args.includes('--help')) await build(['course'], { previews: false })
  process.argv.splice(2, 0, 'course')
  await import('../cli/main.ts')
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = 1
}
