/** Loaded on demand by `../loading.ts`: support for schedulers that are outside programs. */
import { EXTERNAL } from '../external/external.ts'

export { EXTERNAL_ACTIONS as actions } from '../external/external.ts'

export const definitions = [EXTERNAL]
