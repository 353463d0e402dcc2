/** Loaded on demand by `../loading.ts`: replaces the core's Marathon with one that supports pods. */
import { defineMarathon } from '../marathon/marathon.ts'
import { POD_CODE } from '../marathon/podCode.ts'

export const definitions = [defineMarathon(POD_CODE)]
