const JSON_TYPES = '.json,application/json'
const ACCEPTED = { oneJsonFile: JSON_TYPES, oneJsonOrHtmlFile: `${JSON_TYPES},.html,.htm,text/html` }

/** Opens the browser's file chooser, which works only during a click or a key press. */
export function askForFiles(wanted: keyof typeof ACCEPTED | 'anyFiles', onChosen: (...files: File[]) => unknown): void {
  const input = Object.assign(document.createElement('input'), { type: 'file' })
  if (wanted === 'anyFiles') input.multiple = true
  else input.accept = ACCEPTED[wanted]
  input.addEventListener('change', () => {
    if (input.files?.length) onChosen(...input.files)
  })
  input.click()
}
