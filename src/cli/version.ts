import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { CliContext } from './io.ts'

export function versionIn({ root }: CliContext): string {
  return (JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as { version: string }).version
}
