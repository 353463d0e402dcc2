/** Records every address and state that a page writes into the browser's history. */
import { inflateRawSync } from 'node:zlib'
import type { Page } from '@playwright/test'

/** The list is kept in `sessionStorage`, so that it survives a reload. */
export async function recordAddresses(page: Page): Promise<void> {
  await page.addInitScript(() => {
    for (const name of ['pushState', 'replaceState'] as const) {
      const write = history[name].bind(history)
      history[name] = (...args) => {
        sessionStorage.setItem('addresses', `${sessionStorage.getItem('addresses') ?? ''}\n${JSON.stringify(args)}`)
        write(...args)
      }
    }
  })
}

/** A text, followed by the content of all packed parts of the links in it. */
export function unpacked(text: string): string {
  const parts = [...text.matchAll(/(?:#\/d\/|[?&][xc]=)([\w-]+(?:%5F|%2D)?)/g)]
  const contents = parts.map(([, packed]) => inflateRawSync(Buffer.from(decodeURIComponent(packed), 'base64url')))
  return [text, ...contents].join('\n')
}

export async function addresses(page: Page): Promise<string> {
  return unpacked(await page.evaluate(() => sessionStorage.getItem('addresses') ?? ''))
}
