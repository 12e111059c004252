import 'virtual:tokens.css'
import '../ui/base.css'
import './frame.css'
import { render } from 'preact'
import { startTooltips } from '../ui/tooltip'
import { App } from './app'
import { isVisit } from './kiosk'
import { keptLanguage, startLanguage } from './language'
import { startRecent } from './recent'
import { startRouter } from './router'
import { routes } from './routes'
import { startSession } from './session'
import { startShortcuts } from './shortcuts'
import { startTheme } from './theme'

startTheme()
// Pages come after the language: their modules may take texts as they are loaded.
void startLanguage(keptLanguage()).then(() => {
  startRouter(routes)
  startRecent()
  startShortcuts()
  startTooltips()
  isVisit.subscribe((isOpenToAll) => { if (!isOpenToAll) void startSession() })
  const root = document.getElementById('app')
  if (root) render(<App />, root)
})
