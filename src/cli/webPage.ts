/** Implements `link --html`. */
import { promises as disk } from 'node:fs'
import path from 'node:path'
import { encodeLink } from '#model/link/encode.ts'
import { withIntro } from '#model/link/intro.ts'
import { type LinkIntro, type LinkParts, MAX_WEB_PAGE_MB, WEB_PAGE_LIMITS } from '#model/link/types.ts'
import { TEMPLATE_FILE, webPageWithLink } from '#model/link/webPage.ts'
import { CliError } from './cliError.ts'
import { deflate } from './deflate.ts'
import { type CliContext, pageFolder, print } from './io.ts'

const WRITE_ERRORS: Readonly<Record<string, string>> = {
  ENOENT: 'its folder does not exist',
  EISDIR: 'this is a folder',
  EACCES: 'permission denied',
}

export async function writeWebPage(
  name: string,
  parts: LinkParts,
  intro: LinkIntro,
  context: CliContext,
): Promise<void> {
  // A browser goes by the extension. The check also keeps a slip from overwriting the scenario.
  if (!/\.html?$/i.test(name)) throw new CliError(`--html: expected a file name that ends in .html, not '${name}'`)
  const link = await encodeLink(parts, deflate, WEB_PAGE_LIMITS)
  if (!link.ok)
    throw new CliError(`--html: this scenario is larger than ${MAX_WEB_PAGE_MB} MB, the limit for a web page`)
  await context.buildTemplate?.()
  const template = path.join(pageFolder(context), TEMPLATE_FILE)
  const html = webPageWithLink(await disk.readFile(template, 'utf8').catch(() => ''), withIntro(link.value, intro))
  if (html === null)
    throw new CliError(
      `--html: the template ${template} is missing or incomplete; run \`npm run build\` or reinstall Mesoscope`,
    )
  await disk.writeFile(path.resolve(context.cwd, name), html).catch(({ code = '', message }: NodeJS.ErrnoException) => {
    throw new CliError(`${name}: cannot be written: ${WRITE_ERRORS[code] ?? message}`)
  })
  await print(`Saved ${name}\n`)
}
