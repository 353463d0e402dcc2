import type { Plugin } from 'vite'

export declare function oneFile(): Plugin
