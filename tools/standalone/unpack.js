// The first script of the standalone page: unpacks the payload and starts it, or says why it cannot. The build defines
// MESSAGES, each as HTML in all languages. src/store/standalone.ts reads `mesoscopeFile`.
const { dataset } = document.documentElement
const element = (tag, properties) => Object.assign(document.createElement(tag), properties)
const blobUrl = (text, type) => URL.createObjectURL(new Blob([text], { type: `${type};charset=utf-8` }))
const file = {
  get link() {
    return document.querySelector('meta[name=mesoscope-link]')?.content ?? ''
  },
}
const fail = (key) => {
  const message = element('div', { id: 'file-message', role: 'alert', innerHTML: MESSAGES[key] })
  delete dataset.opens
  document.body.replaceChildren(message)
  throw new Error(message.firstChild.textContent)
}
// The inverse of `toBase85` in oneFile.mjs. A mail program may have wrapped the line.
const fromBase85 = (text) => {
  const digits = text.replace(/\s/g, '').replaceAll('~', '<')
  const groupCount = Math.ceil(digits.length / 5)
  const padded = digits.padEnd(5 * groupCount, '|')
  const zero = '('.charCodeAt(0)
  const bytes = new DataView(new ArrayBuffer(4 * groupCount))
  for (let group = 0; group < groupCount; group++) {
    let value = 0
    for (let place = 0; place < 5; place++) value = 85 * value + padded.charCodeAt(5 * group + place) - zero
    bytes.setUint32(4 * group, value)
  }
  return new Uint8Array(bytes.buffer, 0, Math.floor((digits.length * 4) / 5))
}
// gzip's checksum reveals a payload that is truncated or altered.
const unpack = async (payload) =>
  new Response(new Response(fromBase85(payload)).body.pipeThrough(new DecompressionStream('gzip'))).text()
// As on the served page, the lab's styles do not apply to the story.
const addLabStyles = (textContent) => {
  const style = element('style', { textContent })
  const addInLab = () => dataset.opens === 'lab' && document.head.append(style)
  new MutationObserver(addInLab).observe(document.documentElement, { attributeFilter: ['data-opens'] })
  addInLab()
}
const start = async () => {
  await new Promise((resolve) => addEventListener('DOMContentLoaded', resolve))
  if (!window.DecompressionStream) fail('old')
  const payloadElement = document.getElementById('payload') ?? fail('truncated')
  const payload = payloadElement.textContent
  payloadElement.remove()
  const unpacked = await unpack(payload).catch(() => fail('truncated'))
  const [before, after, script, styles, licenses] = unpacked.split('\0')
  // A copy is never made from the DOM, which shows the user's work.
  file.template = () => before + payload + after
  file.scriptUrl = blobUrl(script, 'text/javascript')
  file.licensesUrl = blobUrl(licenses, 'text/plain')
  document.querySelector('a[rel~=license]')?.setAttribute('href', file.licensesUrl)
  addLabStyles(styles)
  document.head.appendChild(element('script', { textContent: script })).remove()
  await (file.started ?? fail('blocked'))
  // src/start.ts has replaced this promise with its own.
  return window.mesoscope.ready
}
window.mesoscopeFile = file
window.mesoscope = { ready: start() }
