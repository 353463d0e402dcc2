import type { Plugin } from 'vite'

export declare function workloadCode(): Plugin
