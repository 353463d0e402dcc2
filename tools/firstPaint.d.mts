import type { Plugin } from 'vite'

export declare function firstPaint(): Plugin
