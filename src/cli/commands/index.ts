/** The table of commands, in the order of help and docs/cli.md. A new command needs a file and a line here. */
import { LOGS } from '#features/logs/cli/logs.ts'
import { SWEEP } from '#features/sweep/cli/sweep.ts'
import type { Command } from '../command.ts'
import { APP } from './app.ts'
import { BENCH } from './bench.ts'
import { COMPARE } from './compare.ts'
import { CONFORM } from './conform.ts'
import { EXPLAIN } from './explain.ts'
import { FUZZ } from './fuzz.ts'
import { IMPORT } from './import.ts'
import { LINK } from './link.ts'
import { RECEIPTS } from './receipts.ts'
import { RUN } from './run.ts'
import { SERVE } from './serve.ts'
import { STATE } from './state.ts'

export const COMMANDS: ReadonlyMap<string, Command> = new Map([
  ['run', RUN],
  ['serve', SERVE],
  ['explain', EXPLAIN],
  ['logs', LOGS],
  ['import', IMPORT],
  ['state', STATE],
  ['link', LINK],
  ['sweep', SWEEP],
  ['app', APP],
  ['compare', COMPARE],
  ['conform', CONFORM],
  ['fuzz', FUZZ],
  ['receipts', RECEIPTS],
  ['bench', BENCH],
])
