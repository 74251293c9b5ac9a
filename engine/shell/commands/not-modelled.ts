/** Options of the real tools that kubefold does not model, so that the error does not call them invalid. */

const OPTIONS = new Map(
  Object.entries({
    awk: 'bcCdDeEgiIlLMnNoOpPrsStVW posix re-interval traditional csv source',
    basename: 'z zero',
    chmod: 'cfv changes silent quiet verbose reference',
    cmp: 'bilnv print-bytes ignore-initial verbose bytes',
    column: 'cdeEHiJlLnOprRTWx json table-hide table-right table-noheadings output-width fillrows',
    comm: 'z total check-order nocheck-order output-delimiter',
    cp: 'bdHlLPsStTx backup link dereference no-dereference parents symbolic-link target-directory no-target-directory',
    cut: 'n',
    date: 'fs file set debug resolution',
    diff: 'adeEFIlnpStTWxXy side-by-side suppress-common-lines color exclude width text ignore-matching-lines label',
    env: '0CSv null chdir split-string debug',
    fold: 'b bytes',
    gzip: 'alLNrSv list name recursive suffix verbose rsyncable',
    head: 'z zero-terminated',
    hexdump: 'bcdefosx',
    ln: 'bdFiLPrSt backup relative target-directory',
    ls: 'bBcCDfFgGHiIkLmnNopqQsTuUvwxXZ color classify inode sort time-style full-time group-directories-first',
    mv: 'bStTu backup target-directory no-target-directory update',
    nl: 'dfhlp',
    paste: 'z zero-terminated',
    rm: 'diI dir interactive',
    rmdir: 'pv parents verbose ignore-fail-on-non-empty',
    sort: 'imRST random-sort merge buffer-size temporary-directory parallel sort debug files0-from ignore-nonprinting',
    stat: 'ft file-system terse',
    tac: 'brs before regex separator',
    tail: 'sz pid retry sleep-interval zero-terminated',
    tee: 'ip ignore-interrupts output-error',
    timeout: ' preserve-status foreground',
    touch: 'adhmrt date reference time',
    uniq: 'z group all-repeated zero-terminated',
    wc: ' files0-from total',
    xargs: 'eElopsx eof interactive max-chars exit open-tty show-limits',
  }),
)

/** `option` is `-x` or `--name`. */
export function isNotModelled(program: string, option: string): boolean {
  const [letters = '', ...names] = OPTIONS.get(program.replace(/^(gunzip|zcat)$/, 'gzip'))?.split(' ') ?? []
  return option.startsWith('--') ? names.includes(option.slice(2)) : letters.includes(option.slice(1))
}
