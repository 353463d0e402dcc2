/** The incidents as lessons. */
import type { IncidentLesson } from './challenges/challenge.ts'
import { EASY } from './challenges/easy.ts'
import { EXPLAINED } from './challenges/explained.ts'
import { HARD } from './challenges/hard.ts'
import { MEDIUM } from './challenges/medium.ts'

/** From easy to hard. */
export const CHALLENGES: readonly IncidentLesson[] = [...EASY, ...MEDIUM, ...HARD]

export const INCIDENT_LESSONS: readonly IncidentLesson[] = [...CHALLENGES, ...EXPLAINED]
