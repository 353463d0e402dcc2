/** Opens the browser's file chooser, which works only during a click or a key press. */
export function askForFiles(wanted: 'oneJsonFile' | 'anyFiles', onChosen: (...files: File[]) => unknown): void {
  const input = Object.assign(document.createElement('input'), { type: 'file' })
  if (wanted === 'oneJsonFile') input.accept = '.json,application/json'
  else input.multiple = true
  input.addEventListener('change', () => {
    if (input.files?.length) onChosen(...input.files)
  })
  input.click()
}
