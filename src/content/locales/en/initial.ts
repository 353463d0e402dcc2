/** The texts that load with the lab. The whole lab shares the files listed here; all others are features. */
import { FEATURES, type InitialDictionary } from '../words.ts'
import actions from './actions.ts'
import actMenus from './actMenus.ts'
import beliefs from './beliefs.ts'
import commands from './commands.ts'
import diagram from './diagram.ts'
import errors from './errors.ts'
import features from './features.ts'
import notices from './notices.ts'
import sentences from './sentences.ts'
import shell from './shell.ts'
import states from './states.ts'
import steps from './steps.ts'
import units from './units.ts'

export const shared = {
  ...actions,
  ...actMenus,
  ...beliefs,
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

export const initial: InitialDictionary = { ...shared, [FEATURES]: features }
