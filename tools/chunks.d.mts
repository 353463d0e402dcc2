import type { Plugin, ResolveModulePreloadDependenciesFn } from 'vite'

export declare const CHUNKS: { name: string | ((id: string) => string | null); test?: RegExp; priority: number }[]

export declare const preloadsOf: ResolveModulePreloadDependenciesFn

export declare function compileHints(): Plugin

export declare function sharedWorker(): Plugin
export function chunkName(chunk: { name: string; facadeModuleId?: string | null | undefined }): string
