// Prints the SHA-256 of the files and folders that the arguments name. It depends on names and contents, and not on times.
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'

const hash = createHash('sha256')

/** @param {string} path */
function add(path) {
  if (statSync(path).isDirectory()) {
    for (const name of readdirSync(path).sort()) add(`${path}/${name}`)
    return
  }
  const contents = readFileSync(path)
  hash.update(`${path}\0${contents.length}\0`).update(contents)
}

for (const path of process.argv.slice(2)) add(path)
console.log(hash.digest('hex'))
