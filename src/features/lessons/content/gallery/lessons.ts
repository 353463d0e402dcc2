/** The incidents as lessons. */
import { challenge, type IncidentLesson } from './challenges/challenge.ts'
import { EASY } from './challenges/easy.ts'
import { EXPLAINED } from './challenges/explained.ts'
import { HARD } from './challenges/hard.ts'
import { MEDIUM } from './challenges/medium.ts'

/** From easy to hard. */
export const CHALLENGES: readonly IncidentLesson[] = [
  ...EASY.map((source) => challenge('easy', source)),
  ...MEDIUM.map((source) => challenge('medium', source)),
  ...HARD.map((source) => challenge('hard', source)),
]

export const INCIDENT_LESSONS: readonly IncidentLesson[] = [...CHALLENGES, ...EXPLAINED]
