import type { Plugin } from 'vite'

export declare function standaloneOnDemand(): Plugin
