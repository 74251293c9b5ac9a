/** The shell commands that the browser loads on demand. lazy-tools.ts offers them to a shell. */
export { awk } from './awk/awk.ts'
export { cmp, diff } from './diff.ts'
export { find } from './find.ts'
export { jq } from './jq/jq.ts'
export { cfssl, cfssljson } from './openssl/cfssl.ts'
export { openssl } from './openssl/openssl.ts'
export { sed } from './sed/sed.ts'
