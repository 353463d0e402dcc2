import { createStore } from 'zustand/vanilla'

/** The conclusion of the What if or comparison on the screen. Null without one, and while its runs are simulated. */
export const conclusionStore = createStore<{ readonly headline: string | null }>(() => ({ headline: null }))
