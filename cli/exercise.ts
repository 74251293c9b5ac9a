/** `kubefold exercise`: creates an exercise in a folder, or proves that one is graded correctly. */
import '../engine/parts/index.ts'
import { counted } from './check/report/wording.ts'
import { EXIT, type ParsedArgs, type Subcommand, UsageError } from './command.ts'
import { readExerciseFolder } from './exercise/folder.ts'
import { proofsOf, standaloneProofsOf } from './exercise/proofs.ts'
import { scaffold } from './exercise/scaffold.ts'
import { shellWord } from './shell-word.ts'
import { unknownName } from './suggest.ts'

function create(path: string): number {
  console.log(`Wrote ${scaffold(path).join(', ')} to ${path}.`)
  console.log(`Edit them, then run: kubefold exercise test ${shellWord(path)}`)
  return EXIT.ok
}

function test(path: string, args: ParsedArgs): number {
  const seeds = args.number('seeds', { min: 1, max: 1000 })
  const folder = readExerciseFolder(path)
  const proofs = [...standaloneProofsOf(folder), ...proofsOf(folder, seeds)]
  let failures = 0
  for (const { title, run } of proofs) {
    const { problems: errors, exitProblems = [] } = run()
    const [problems, warnings] = args.isSet('strict') ? [[...errors, ...exitProblems], []] : [errors, exitProblems]
    console.log(`${problems.length === 0 ? 'PASS' : 'FAIL'}  ${title}`)
    for (const problem of problems) console.log(problem.replace(/^/gm, '      '))
    for (const warning of warnings) console.log(`      warning: ${warning}`)
    if (problems.length > 0) failures++
  }
  console.log(`\n${folder.exercise.id}: ${proofs.length - failures} of ${counted(proofs.length, 'test')} passed.`)
  return failures === 0 ? EXIT.ok : EXIT.failed
}

const ACTIONS: ReadonlyMap<string, (path: string, args: ParsedArgs) => number> = new Map([
  ['new', create],
  ['test', test],
])

function run(args: ParsedArgs): number {
  const [name, path] = args.positionals
  if (name === undefined) throw new UsageError('missing an action. Use "new DIR" or "test DIR"')
  const action = ACTIONS.get(name)
  if (!action) throw new UsageError(unknownName('action', name, [...ACTIONS.keys()]))
  if (!path) throw new UsageError(`missing the folder of the exercise: kubefold exercise ${name} DIR`)
  return action(path, args)
}

export const exercise: Subcommand = {
  name: 'exercise',
  usage: 'new|test DIR [flags]',
  summary: 'Creates a graded exercise for the <kube-fold> element, or tests one.',
  details: `  new DIR   Writes a working example to DIR, which must be empty or not exist yet.
  test DIR  Proves that no task is met at the start, that solution.sh and each script in alternatives/ meet every task,
            and that each script in mistakes/ gets the feedback that it names.
            Warns about each command of a solution that fails without a comment such as "# exit 1", and about a
            solution that ends with "sleep". Each script is graded after its cluster has settled.

Exit codes: 0 all tests passed, 1 a test failed, 2 the command line or a file is invalid.
The format is described in docs/teaching.md.`,
  flags: {
    seeds: { value: 'N', default: '5', help: 'Test the solution with this many seeds.' },
    strict: { help: 'Fail instead of warning about an unexpected exit code or a final "sleep".' },
  },
  maxPositionals: 2,
  actions: [...ACTIONS.keys()],
  completion: 'folder',
  run,
}
