import { FEATURES, type InitialDictionary } from '../words.ts'
import actions from './actions.ts'
import actMenus from './actMenus.ts'
import beliefs from './beliefs.ts'
import commands from './commands.ts'
import diagram from './diagram.ts'
import errors from './errors.ts'
import features from './features.ts'
import identifiers from './identifiers.ts'
import notices from './notices.ts'
import sentences from './sentences.ts'
import shell from './shell.ts'
import states from './states.ts'
import steps from './steps.ts'
import units from './units.ts'

export const initial: InitialDictionary = {
  [FEATURES]: features,
  ...actions,
  ...actMenus,
  ...beliefs,
  ...commands,
  ...diagram,
  ...errors,
  ...identifiers,
  ...notices,
  ...sentences,
  ...shell,
  ...states,
  ...steps,
  ...units,
}
