/** The commands available in every shell, both in containers and in the user's terminal. */
import type { Command } from '../command.ts'
import { awk } from './awk/awk.ts'
import { CHECKSUM_COMMANDS } from './checksums.ts'
import { chown } from './chown.ts'
import { cmp, diff } from './diff.ts'
import { base64, gunzip, gzip } from './encode.ts'
import { expr } from './expr.ts'
import { basename, chmod, cp, dirname, ls, mkdir, mv, rm, rmdir, tee, touch } from './files.ts'
import { find } from './find.ts'
import { egrep, fgrep, grep } from './grep.ts'
import { hexdump } from './hexdump.ts'
import { jq } from './jq/jq.ts'
import { ln, mktemp, readlink, realpath, stat } from './paths.ts'
import { sed } from './sed/sed.ts'
import { sudo } from './sudo.ts'
import { cat, column, cut, head, less, nl, paste, rev, sort, tac, tail, tr, uniq, wc } from './text.ts'
import { date, env, printenv, seq, sleep, timeCommand, timeout, watch, xargs, yes } from './time.ts'

export const COMMANDS: Readonly<Record<string, Command>> = {
  ...CHECKSUM_COMMANDS,
  awk,
  base64,
  basename,
  cat,
  chmod,
  chown,
  cmp,
  column,
  cp,
  cut,
  date,
  diff,
  dirname,
  env,
  expr,
  find,
  grep,
  gunzip,
  gzip,
  egrep,
  fgrep,
  head,
  hexdump,
  jq,
  less,
  ln,
  ls,
  mkdir,
  mktemp,
  more: less,
  mv,
  nl,
  paste,
  printenv,
  readlink,
  realpath,
  rev,
  rm,
  rmdir,
  sed,
  seq,
  sleep,
  sort,
  stat,
  sudo,
  tac,
  tail,
  tee,
  time: timeCommand,
  timeout,
  touch,
  tr,
  uniq,
  watch,
  wc,
  xargs,
  yes,
  zcat: gunzip,
} as Readonly<Record<string, Command>>
