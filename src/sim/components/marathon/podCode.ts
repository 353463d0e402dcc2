/** Marathon's code for pods. It is passed to `defineMarathon`, so that a run without pods does not load it. */
import { parsePod } from '#model/marathon/pod.ts'
import { launchGroup, podTasks } from './podLaunch.ts'
import * as requests from './pods.ts'

export const POD_CODE = { parsePod, launchGroup, podTasks, requests }

export type PodCode = typeof POD_CODE
