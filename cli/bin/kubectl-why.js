#!/usr/bin/env node
// kubectl runs a program with this name as `kubectl why`.
process.argv.splice(2, 0, 'why')

await import('./kubefold.js')
