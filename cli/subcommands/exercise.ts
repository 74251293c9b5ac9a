/** `kubefold exercise`: creates an exercise in a folder, prints its texts, or proves that one is graded correctly. */
import '../../engine/parts/index.ts'
import { MAX_VARIANTS } from '../../engine/grading/variants.ts'
import { counted } from '../../engine/std/plural.ts'
import { shellWord } from '../../engine/std/shell-word.ts'
import { isPromiseFolder, readPromiseFolder } from '../../exercises/promises/disk.ts'
import { promiseProofsOf } from '../../exercises/promises/prove.ts'
import { promiseIdOf } from '../../exercises/promises/task.ts'
import { EXIT, type ParsedArgs, type Subcommand, UsageError } from '../arguments/command.ts'
import { unknownName } from '../arguments/suggest.ts'
import { type ExerciseFolder, readExerciseFolder, variantOf } from '../exercise/folder.ts'
import { mutateExercise, type Verdict } from '../exercise/mutate/mutate.ts'
import { type Proof, proofsOf, standaloneProofsOf } from '../exercise/proofs.ts'
import { scaffold } from '../exercise/scaffold.ts'
import { formatExercise } from '../exercise/show.ts'

function create([path = '', extra]: readonly string[]): number {
  if (extra !== undefined) throw new UsageError(`unexpected argument "${extra}". "new" takes one folder`)
  console.log(`Wrote ${scaffold(path).join(', ')} to ${path}.`)
  console.log(`Edit them, then run: kubefold exercise test ${shellWord(path)}`)
  return EXIT.ok
}

function prove(id: string, proofs: readonly Proof[], args: ParsedArgs): number {
  let failures = 0
  for (const { title, run } of proofs) {
    const { problems: errors, exitProblems = [] } = run()
    const [problems, warnings] = args.isSet('strict') ? [[...errors, ...exitProblems], []] : [errors, exitProblems]
    console.log(`${problems.length === 0 ? 'PASS' : 'FAIL'}  ${title}`)
    for (const problem of problems) console.log(problem.replace(/^/gm, '      '))
    for (const warning of warnings) console.log(`      warning: ${warning}`)
    if (problems.length > 0) failures++
  }
  console.log(`\n${id}: ${proofs.length - failures} of ${counted(proofs.length, 'test')} passed.`)
  return failures === 0 ? EXIT.ok : EXIT.failed
}

const VERDICTS: readonly Verdict[] = ['survived', 'caught', 'equivalent', 'invalid', 'allowed', 'accepted', 'rejected']

function mutate(folder: ExerciseFolder, path: string): number {
  const { verdicts, problems } = mutateExercise(folder)
  const counts = VERDICTS.map((verdict) => `${verdicts.filter((other) => other === verdict).length} ${verdict}`)
  console.log(
    `${problems.length === 0 ? 'PASS' : 'FAIL'}  ${path}: ${counted(verdicts.length, 'mutant')}: ${counts.join(', ')}`,
  )
  for (const problem of problems) console.log(problem.replace(/^/gm, '      '))
  return problems.length === 0 ? EXIT.ok : EXIT.failed
}

const MUTATION_ADVICE = `
A mutant that survived meets every task. Tighten the checks in exercise.yaml. If it is a correct solution,
write "# allow-mutant ID because REASON" above the command in solution.sh, with the ID that is in brackets.
An equal spelling that was rejected needs a check that compares values, such as "where" in place of "contains".`

const readVariant = (path: string, args: ParsedArgs): ExerciseFolder =>
  variantOf(readExerciseFolder(path), args.number('variant', { min: 0, max: MAX_VARIANTS - 1 }))

function show(paths: readonly string[], args: ParsedArgs): number {
  console.log(paths.map((path) => formatExercise(readVariant(path, args))).join('\n\n'))
  return EXIT.ok
}

/** Reads the folder at once, so that an invalid one is reported before any test runs. */
function prepareTest(path: string, args: ParsedArgs): () => number {
  if (isPromiseFolder(path)) {
    if (args.isSet('mutate'))
      throw new UsageError(
        `--mutate: "${path}" is a promise, which has no solution.sh. Put wrong repairs into its mistakes/`,
      )
    const promise = readPromiseFolder(path, UsageError)
    return () => prove(promiseIdOf(promise.task.name), promiseProofsOf(promise), args)
  }
  const folder = readVariant(path, args)
  if (args.isSet('mutate')) return () => mutate(folder, path)
  const seeds = args.number('seeds', { min: 1, max: 1000 })
  return () => prove(folder.exercise.id, [...standaloneProofsOf(folder), ...proofsOf(folder, seeds)], args)
}

function test(paths: readonly string[], args: ParsedArgs): number {
  const codes = paths.map((path) => prepareTest(path, args)).map((runTest) => runTest())
  if (!codes.includes(EXIT.failed)) return EXIT.ok
  if (args.isSet('mutate')) console.log(MUTATION_ADVICE)
  return EXIT.failed
}

const ACTIONS: ReadonlyMap<string, (paths: readonly string[], args: ParsedArgs) => number> = new Map([
  ['new', create],
  ['test', test],
  ['show', show],
])

function run(args: ParsedArgs): number {
  const [name, ...paths] = args.positionals
  if (name === undefined) throw new UsageError('missing an action. Use "new DIR", "test DIR" or "show DIR"')
  const action = ACTIONS.get(name)
  if (!action) throw new UsageError(unknownName('action', name, [...ACTIONS.keys()]))
  if (!paths[0]) throw new UsageError(`missing the folder of the exercise: kubefold exercise ${name} DIR`)
  return action(paths, args)
}

export const exercise: Subcommand = {
  name: 'exercise',
  usage: 'new|test|show DIR... [flags]',
  summary: 'Creates a graded exercise that you can put on your own web page, or tests one.',
  details: [
    {
      title: 'Actions',
      rows: [
        ['new DIR', 'Writes a working example to DIR, which must be new or empty.'],
        ['test DIR...', 'Tests that each exercise is graded correctly.'],
        ['show DIR...', 'Prints the texts and the solution, with the values of one variant filled in.'],
      ],
    },
    '`test` proves three things. No task is met at the start. solution.sh and each script in alternatives/ meet every task. Each script in mistakes/ gets the feedback that it names. A script is graded after its cluster has settled.',
    'A folder with promise.yaml is a promise, which is a Check whose manifests the learner repairs. `test` proves that the manifests break it, that solution/ and each folder in alternatives/ keep it, and that obvious/ and the folders in mistakes/ do not.',
  ],
  examples: [
    ['Start an exercise from a working example.', 'kubefold exercise new scale-up'],
    ['Test that it is graded correctly.', 'kubefold exercise test scale-up'],
    ['Look for wrong solutions that it accepts.', 'kubefold exercise test scale-up --mutate'],
  ],
  exitCodes: { 0: 'All tests passed.', 1: 'A test failed.', 2: 'The command line or a file is invalid.' },
  pages: ['teaching.md', 'publishing.md', 'exercise-reference.md'],
  flags: {
    seeds: {
      value: 'N',
      default: '5',
      example: '20',
      help: 'Test the solution with N random seeds. If the exercise has variants, each further seed also takes the next variant.',
    },
    variant: {
      value: 'N',
      default: '0',
      example: '3',
      help: 'Show or test the variant with this number. An exercise has variants if it has the field `vary`.',
    },
    strict: {
      help: 'Fail on warnings too. `test` warns if a command of a solution fails without a comment such as `# exit 1`, or if a solution ends with `sleep`.',
    },
    mutate: {
      help: 'Look for wrong solutions that the exercise accepts. kubefold makes small changes to solution.sh, and reports each changed script that still meets every task. It also reports equal spellings, such as 2048Mi for 2Gi, that the exercise rejects.',
    },
  },
  maxPositionals: Number.POSITIVE_INFINITY,
  actions: [...ACTIONS.keys()],
  completion: 'folder',
  run,
}
