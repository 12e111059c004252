import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { after, before, it } from 'node:test'
import { startNode } from '../node.mjs'
import { launch, open, picture } from '../support.mjs'
import { followTutorial, startTargets } from '../tutorial.mjs'

const alerts = []
const webhook = createServer(async (request, response) => {
  alerts.push(...(await json(request)).alerts)
  response.end()
})
let browser, node, targets

before(async () => {
  ;[browser, node, targets] = await Promise.all([launch(), startNode(), startTargets(), once(webhook.listen(0, '127.0.0.1'), 'listening')])
})
after(() => Promise.all([browser?.close(), node?.stop(), targets?.remove(), webhook.close()]))

it('the tutorial leads to one notification about the stopped target', async () => {
  const { page } = await open({ browser, mock: node }, '/')
  const receiver = `http://127.0.0.1:${webhook.address().port}/`
  await followTutorial({ page, targets, receiver, capture: (name) => picture(page, `tutorial-${name}`) })
  assert.deepEqual(
    alerts.map(({ status, labels }) => [status, labels.alertname, labels.job]),
    [['firing', 'Target is down', 'node']],
  )
  assert.equal(alerts[0].annotations.summary, `${alerts[0].labels.instance} is down`)
})
