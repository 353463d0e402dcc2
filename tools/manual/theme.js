// Runs before the first paint, and applies the theme that the user chose in Mesoscope.
try {
  const { theme } = JSON.parse(localStorage.getItem('mesoscope.settings'))
  if (theme === 'dark' || theme === 'light') document.documentElement.dataset.theme = theme
} catch {
  // Without readable settings, the system's theme applies.
}
