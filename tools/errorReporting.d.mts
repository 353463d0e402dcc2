import type { Plugin } from 'vite'

export declare function errorReporting(): Plugin
