// Runs before the first paint, and applies the theme that the user chose in Mesoscope.
try {
  const { theme } = JSON.parse(localStorage.getItem('mesoscope.settings'))
  if (theme === 'dark' || theme === 'light') document.documentElement.dataset.theme = theme
} catch {
  // Without readable settings, the system's theme applies.
}

// Read from disk, the link to the parent folder would list its files. Only the standalone page runs from there.
if (location.protocol === 'file:')
  addEventListener('DOMContentLoaded', () => (document.querySelector('a.open').href += 'mesoscope.html'))
