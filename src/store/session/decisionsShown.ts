import { createStore } from 'zustand/vanilla'

/** Whether the order of offers lists the allocator's decisions. Global: the page has only one such panel. */
export const decisionsShownStore = createStore<boolean>(() => false)
