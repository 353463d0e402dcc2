import { createStore } from 'zustand/vanilla'

/** Whether the DRF panel lists the allocator's individual decisions. Global: the page has only one such panel. */
export const decisionsShownStore = createStore<boolean>(() => false)
