import type { Plugin } from 'vite'

export declare function oneScript(): Plugin
