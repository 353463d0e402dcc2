/** The texts that the whole lab shares. */
import actions from './actions.ts'
import actMenus from './actMenus.ts'
import commands from './commands.ts'
import diagram from './diagram.ts'
import errors from './errors.ts'
import notices from './notices.ts'
import sentences from './sentences.ts'
import shell from './shell.ts'
import states from './states.ts'
import steps from './steps.ts'
import units from './units.ts'

export const en = {
  ...actions,
  ...actMenus,
  ...commands,
  ...diagram,
  ...errors,
  ...notices,
  ...sentences,
  ...shell,
  ...states,
  ...steps,
  ...units,
} as const
