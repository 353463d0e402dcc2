import type { Plugin } from 'vite'

export function licenses(options?: { serviceWorker?: boolean }): { collect: Plugin; write: Plugin }
