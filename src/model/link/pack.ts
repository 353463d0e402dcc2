/** Encodes JSON values as base64url of raw deflate. */
import { fromBase64url, toBase64url } from '#base/base64url.ts'
import { bytesOfText } from '#base/platform.ts'
import { type Result, err, ok } from '#base/result.ts'
import { readUtf8 } from '#base/utf8.ts'
import type { Deflate, Inflate, LinkLimits, LinkProblem } from './types.ts'

export function linkProblem(code: LinkProblem['code'], about: string, message: string): LinkProblem {
  return { code, about, message }
}

export async function pack(value: unknown, deflate: Deflate, limits: LinkLimits): Promise<Result<string, LinkProblem>> {
  const tooLarge = 'this scenario is too large for a link; save it as a file'
  const text = bytesOfText(JSON.stringify(value))
  if (text.length > limits.unpacked) return err(linkProblem('tooLarge', 'scenario', tooLarge))
  const packed = await deflate(text)
  return packed.length > limits.packed ? err(linkProblem('tooLarge', 'scenario', tooLarge)) : ok(toBase64url(packed))
}

/**
 * Unpacks a JSON value. `what` names the part of the link in errors. `inflate` throws a RangeError at its limit.
 * Restores final underscores, which Markdown drops from links. In base64url, they can only complete a group of four.
 */
export const unpack: typeof unpackAsWritten = async (data, ...rest) => {
  const asWritten = await unpackAsWritten(data, ...rest)
  if (asWritten.ok || data.length % 4 === 0) return asWritten
  const restored = await unpackAsWritten(data + '_'.repeat(4 - (data.length % 4)), ...rest)
  return restored.ok ? restored : asWritten
}

async function unpackAsWritten(
  data: string,
  what: 'scenario' | 'changes',
  inflate: Inflate,
  limits: LinkLimits,
): Promise<Result<unknown, LinkProblem>> {
  const part = what === 'scenario' ? 'the scenario in this link is' : 'the changes in this link are'
  const maxBase64Length = (limits.packed / 3) * 4 + 4
  if (data.length > maxBase64Length) return err(linkProblem('tooLarge', what, `${part} longer than 64 kB`))
  const packed = fromBase64url(data)
  if (packed === null)
    return err(linkProblem('letters', what, `${part} not base64url: cut short or changed on the way`))
  try {
    const text = await inflate(packed, limits.unpacked)
    return ok(JSON.parse(readUtf8(text, 0, text.length)))
  } catch (caught) {
    if (caught instanceof RangeError)
      return err(linkProblem('tooLarge', what, `${part} more than ${limits.unpacked / 2 ** 20} MB when unpacked`))
    return err(linkProblem('damaged', what, `${part} damaged and cannot be unpacked`))
  }
}
