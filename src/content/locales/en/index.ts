/** The English dictionary. The files listed here have the texts that the whole lab shares; all others are features. */
import { type Dictionary, FEATURES } from '../words.ts'
import actions from './actions.ts'
import actMenus from './actMenus.ts'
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

export const en: Dictionary = { ...shared, [FEATURES]: features }
