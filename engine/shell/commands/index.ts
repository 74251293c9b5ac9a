/** The commands available in every shell, both in containers and in the user's terminal. */
import type { Command } from '../command.ts'
import { CHECKSUM_COMMANDS } from './checksums.ts'
import { chown } from './chown.ts'
import { date } from './date.ts'
import { base64 } from './encode.ts'
import { expr } from './expr.ts'
import { basename, chmod, cp, dirname, ls, mkdir, mv, rm, rmdir, tee, touch } from './files.ts'
import { seq, yes } from './generators.ts'
import { egrep, fgrep, grep } from './grep.ts'
import { head, tail } from './head-tail.ts'
import { hexdump } from './hexdump.ts'
import { lazyTool } from './lazy-tools.ts'
import { ln, mktemp, readlink, realpath, stat } from './paths.ts'
import { sudo } from './sudo.ts'
import { cat, cut, less, rev, tac, uniq, wc } from './text.ts'
import { env, printenv, sleep, timeCommand, timeout, watch } from './time.ts'
import { tr } from './tr.ts'
import { xargs } from './xargs.ts'

export const COMMANDS: Readonly<Record<string, Command>> = {
  ...CHECKSUM_COMMANDS,
  awk: lazyTool('awk'),
  base64,
  basename,
  cat,
  chmod,
  chown,
  cmp: lazyTool('cmp'),
  column: lazyTool('column'),
  comm: lazyTool('comm'),
  cp,
  cut,
  date,
  diff: lazyTool('diff'),
  dirname,
  env,
  expr,
  find: lazyTool('find'),
  fold: lazyTool('fold'),
  grep,
  gunzip: lazyTool('gunzip'),
  gzip: lazyTool('gzip'),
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
  nl: lazyTool('nl'),
  paste: lazyTool('paste'),
  printenv,
  readlink,
  realpath,
  rev,
  rm,
  rmdir,
  sed: lazyTool('sed'),
  seq,
  sleep,
  sort: lazyTool('sort'),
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
  zcat: lazyTool('zcat'),
} as Readonly<Record<string, Command>>
