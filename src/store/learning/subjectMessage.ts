import { createStore } from 'zustand/vanilla'

/** The message that the open lesson points at, by its `sent` record. Global: the page has only one lesson. */
export const subjectMessage = createStore<{ readonly sent: number | null }>(() => ({ sent: null }))
