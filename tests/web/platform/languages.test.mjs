// Languages in the browser, against a real node.
import assert from 'node:assert/strict'
import { after, before, describe, it } from 'node:test'
import { startNode } from '../node.mjs'
import { usePseudoLanguage, untranslated } from '../pseudolanguage.mjs'
import { launch, open, picture, ready } from '../support.mjs'

const UNDRAWN = {
  id: 1,
  type: 'xychart',
  title: '№1',
  gridPos: { x: 0, y: 0, w: 12, h: 8 },
  datasource: { type: 'testdata', uid: 'made' },
  targets: [{ refId: 'A', scenarioId: 'random_walk' }],
  timeShift: '?',
}
const PANELS = [
  UNDRAWN,
  {
    ...UNDRAWN,
    id: 2,
    type: 'timeseries',
    title: '№2',
    timeFrom: '2h',
    timeShift: undefined,
    fieldConfig: { defaults: { unit: 'reqps' } },
    gridPos: { x: 12, y: 0, w: 12, h: 8 },
  },
]

let browser, node, set
const api = async (method, path, body) => {
  const response = await fetch(node.url + path, {
    method,
    body: JSON.stringify(body),
    headers: { 'Content-Type': 'application/json', Authorization: `Basic ${btoa('admin:admin')}` },
  })
  assert.equal(response.status, 200, await response.text())
}
before(async () => {
  ;[browser, node] = await Promise.all([
    launch(),
    startNode({ settings: { MD_DEFAULT_INSTANCE_NAME: 'n1', MD_USERS_DEFAULT_LANGUAGE: 'de-DE' } }),
  ])
  set = { browser, mock: node }
  await api('POST', '/api/datasources', { name: '№', uid: 'made', type: 'testdata', access: 'proxy' })
  await api('POST', '/api/dashboards/db', { dashboard: { uid: 'one', title: '№0', schemaVersion: 39, panels: PANELS } })
})
after(async () => {
  await browser?.close()
  await node?.stop()
})

const waitForLanguage = (page, tag) => page.waitForSelector(`html[lang="${tag}"] main[data-state="ready"]`)

describe('the sign-in page', () => {
  for (const [locale, tag, button] of [
    ['de-AT', 'de', 'Anmelden'],
    ['zh-CN', 'zh-CN', '登录'],
  ]) {
    it(`uses ${tag} in a browser set to ${locale}`, async () => {
      const { page, context, errors } = await open(set, '/login', { user: null, locale })
      await waitForLanguage(page, tag)
      await page.getByRole('button', { name: button, exact: true }).waitFor()
      assert.match(await page.title(), new RegExp(button))
      assert.deepEqual(errors, [])
      await context.close()
    })
  }

  it('stays in English if the catalogue fails to load', async () => {
    const { page, context } = await open(set, '/healthz', { user: null, locale: 'de' })
    await context.route('**/language-de-*.js', (route) => route.abort())
    await page.goto(`${node.url}/login`)
    await waitForLanguage(page, 'en')
    await context.close()
  })
})

describe('a signed-in user', () => {
  it("gets the default language, then the organisation's, then their own preference", async () => {
    const { page, context, errors } = await open(set, '/admin/cluster')
    await waitForLanguage(page, 'de')
    await page.getByText('Der Knoten ist bereit.').first().waitFor()
    await page.goto(`${node.url}/d/one`)
    await page.getByText('Letzte 6 Stunden').first().waitFor()
    await page.locator('[aria-label*="Die Zeitverschiebung (timeShift) „?“"]').first().waitFor()

    await api('PUT', '/api/org/preferences', { language: 'zh-Hans' })
    await page.goto(`${node.url}/profile`)
    await waitForLanguage(page, 'zh-CN')
    await picture(page, 'language-zh-CN')
    const choice = page.getByLabel('语言')
    assert.deepEqual((await choice.locator('option').allTextContents()).slice(1, 3), ['English', 'Deutsch'])
    await choice.selectOption('en')
    await page.locator('form', { has: choice }).getByRole('button', { name: '保存' }).click()
    await waitForLanguage(page, 'en')
    assert.deepEqual(errors, [])
    await api('PUT', '/api/user/preferences', { language: 'de' })
    await context.close()
  })
})

const RULES = 'groups: [{ name: g, limit: 3, rules: [{ alert: A, record: b, expr: up }] }]'
const SERVER_MESSAGES = {
  de: {
    refusal: 'die Liste enthält keine Ressourcen der Alarmierung',
    note: 'nicht importiert: diese Einstellung wird nicht unterstützt',
    range: 'letzte 2 Stunden',
    search: 'Option suchen',
    option: 'Einheit',
    unit: 'Anfragen/s',
  },
  'zh-CN': {
    refusal: '列表中没有告警资源',
    note: '未导入：不支持此设置',
    range: '最近 2 小时',
    search: '选项',
    option: '单位',
    unit: '请求/秒',
  },
}

describe('server messages', () => {
  for (const [language, expected] of Object.entries(SERVER_MESSAGES)) {
    it(`are shown in ${language}`, async () => {
      await api('PUT', '/api/user/preferences', { language })
      const { page, context } = await open(set, '/alerting/import', { locale: language })
      await waitForLanguage(page, language)
      await page.locator('textarea').fill(RULES)
      await page.getByText(expected.note).waitFor()
      await picture(page, `import-report-${language}`)
      await page.locator('textarea').fill('- 1')
      await page.getByText(expected.refusal).waitFor()
      await page.locator('textarea').fill('') // or the page asks before it is left
      await goTo(page, '/d/one')
      await page.getByText(expected.range).waitFor()
      await goTo(page, '/d-edit/one?editPanel=2')
      await page.getByPlaceholder(expected.search).fill(expected.option)
      await page.getByText(expected.unit).first().waitFor()
      await context.close()
    })
  }

  it('are fetched only when the server sends a message', async () => {
    await api('PUT', '/api/user/preferences', { language: 'de' })
    const quiet = { ...UNDRAWN, type: 'timeseries', timeShift: undefined }
    await api('POST', '/api/dashboards/db', { dashboard: { uid: 'quiet', title: '№3', schemaVersion: 39, panels: [quiet] } })
    const { page, context } = await open(set, '/d/quiet')
    const fetched = () => page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => name.includes('/sentences-de-')))
    await waitForLanguage(page, 'de')
    await page.locator('.u-over').waitFor()
    assert.equal(await fetched(), false)
    await goTo(page, '/d/one')
    await page.getByText(SERVER_MESSAGES.de.range).waitFor()
    assert.equal(await fetched(), true)
    await context.close()
  })

  after(() => api('PUT', '/api/user/preferences', { language: 'de' }))
})

const PAGES = {
  home: '/',
  dashboard: '/d/one',
  editor: '/d-edit/one',
  dashboards: '/dashboards',
  alerting: '/alerting/new',
  explore: '/explore',
  datasource: '/datasources/new',
  profile: '/profile',
  admin: '/admin/users',
  cluster: '/admin/cluster',
}
const NO_TEXTS = [
  /^(Ctrl .*|UTC|YAML|GET|POST|http:.*)$/,
  /^(Prometheus|Loki|InfluxDB|PostgreSQL|MySQL, MariaDB|Graphite|Elasticsearch|OpenSearch|Alertmanager|TestData|SQLite .*)$/,
  /^(Prometheus Alertmanager|VictoriaLogs|ClickHouse|Infinity|JSON API|Jaeger|Tempo|CloudWatch|Static)$/,
  // names generated by the server
  /admin|^[a-z0-9]+[_=-]\S+$|^(alertname(, .*)?|A-series|Self metrics|-- Grafana --|logs|primary|sessions|snapshots|trash)$/,
  /^(English|Deutsch|vor .*|\d+\smin|\d+\. \p{L}+\.?)$/u, // formatted by Intl; an axis that includes midnight names the day
]

/** Navigates as the browser's history buttons do, which is faster than loading the page. */
const goTo = (page, path) =>
  page.evaluate((url) => {
    history.pushState(null, '', url)
    dispatchEvent(new PopStateEvent('popstate'))
  }, path)

describe('a pseudo-language', () => {
  it('leaves no English on the main pages', async () => {
    const { page, context } = await open(set, '/healthz', { user: null, locale: 'de' })
    await usePseudoLanguage(context)
    const found = []
    const checkAppearance = async (name) => {
      await ready(page, name)
      await picture(page, `pseudo-${name}`)
      found.push(
        ...(await untranslated(page)).filter((text) => !NO_TEXTS.some((known) => known.test(text))).map((text) => `${name}: ${text}`),
      )
    }
    await page.goto(`${node.url}/login`)
    await checkAppearance('login')
    await context.request.post(`${node.url}/login`, { data: { user: 'admin', password: 'admin' } })
    await page.goto(node.url)
    for (const [name, path] of Object.entries(PAGES)) {
      await goTo(page, path)
      await checkAppearance(name)
    }
    assert.deepEqual(found, [])
    await context.close()
  })
})
