/** The commands available in every shell, both in containers and in the user's terminal. */
import type { Command } from '../command.ts'
import { CHECKSUM_COMMANDS } from './checksums.ts'
import { chown } from './chown.ts'
import { chunkedBase64, chunkedCat, chunkedTr } from './chunked.ts'
import { base64, gunzip, gzip } from './encode.ts'
import { expr } from './expr.ts'
import { basename, chmod, cp, dirname, ls, mkdir, mv, rm, rmdir, tee, touch } from './files.ts'
import { egrep, fgrep, grep } from './grep.ts'
import { hexdump } from './hexdump.ts'
import { lazyTool } from './lazy-tools.ts'
import { ln, mktemp, readlink, realpath, stat } from './paths.ts'
import { sudo } from './sudo.ts'
import { cat, column, cut, head, less, nl, paste, rev, sort, tac, tail, tr, uniq, wc } from './text.ts'
import { date, env, printenv, seq, sleep, timeCommand, timeout, watch, xargs, yes } from './time.ts'

export const COMMANDS: Readonly<Record<string, Command>> = {
  ...CHECKSUM_COMMANDS,
  awk: lazyTool('awk'),
  base64: chunkedBase64(base64 as Command),
  basename,
  cat: chunkedCat(cat),
  chmod,
  chown,
  cmp: lazyTool('cmp'),
  column,
  cp,
  cut,
  date,
  diff: lazyTool('diff'),
  dirname,
  env,
  expr,
  find: lazyTool('find'),
  grep,
  gunzip,
  gzip,
  egrep,
  fgrep,
  head,
  hexdump,
  jq: lazyTool('jq'),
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
  sed: lazyTool('sed'),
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
  tr: chunkedTr(tr),
  uniq,
  watch,
  wc,
  xargs,
  yes,
  zcat: gunzip,
} as Readonly<Record<string, Command>>
