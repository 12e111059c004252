// A new browser context loads and compiles the UI again, which costs as much as a short test. So a closed one serves the next test.

/** What these do outlasts a reset. */
const LASTING = ['route', 'routeWebSocket', 'addInitScript', 'exposeFunction', 'grantPermissions', 'setOffline', 'setExtraHTTPHeaders']
const LISTENED_TO = ['request', 'response', 'requestfinished', 'requestfailed', 'dialog', 'websocket', 'download', 'popup']

/** From now on, `context.close()` resets the tab on the page `blank` and passes it to `keep`, unless a test has changed it for good. */
export function reuseWhenClosed(tab, blank, keep) {
  const { page, context } = tab
  const close = context.close.bind(context)
  let isChanged = false
  for (const [target, names] of [
    [page, LASTING],
    [context, LASTING],
    [context.clock, ['install', 'setFixedTime', 'setSystemTime']],
  ]) {
    for (const name of names.filter((one) => one in target)) {
      const method = target[name].bind(target)
      target[name] = (...given) => {
        isChanged = true
        return method(...given)
      }
    }
  }
  context.close = async () => {
    if (isChanged || page.isClosed() || context.pages().length > 1) return close()
    for (const event of LISTENED_TO) page.removeAllListeners(event)
    await page.goto(blank)
    await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()))
    await Promise.all([context.clearCookies(), page.mouse.move(0, 0)])
    return keep(tab)
  }
}
