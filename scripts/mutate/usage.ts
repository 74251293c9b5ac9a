/** Reports a wrong command line of `npm run test-the-tests`. */

const USAGE =
  'usage: npm run test-the-tests -- FOLDER... [--seed TEXT] [--count N] [--budget SECONDS] [--tests GLOB]... [--id N]...'

export function fail(message: string): never {
  console.error(`${message}\n${USAGE}`)
  process.exit(2)
}
