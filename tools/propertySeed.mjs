// Runs before each test file. Property tests get the same inputs in every run, unless PROPERTY_SEED selects others.
import * as fc from 'fast-check'

const seed = Number(process.env.PROPERTY_SEED || 1)
if (!Number.isSafeInteger(seed)) throw new Error(`PROPERTY_SEED: '${process.env.PROPERTY_SEED}' is not an integer`)
fc.configureGlobal({ seed })
