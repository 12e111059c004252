import { describe, expect, it } from 'vitest'
import { addressOf, panesOf, type Pane } from './place'

const read = (address: string): Pane[] => panesOf(new URLSearchParams(address.replace(/^[^?]*\??/, '')))

describe('panesOf', () => {
  it('reads back what addressOf wrote', () => {
    const pane: Pane = { datasource: 'p', queries: [{ expr: 'rate(x{a="b&c"}[5m])' }], range: { from: 'now-6h', to: 'now' }, view: 'table' }
    const panes = [pane, { ...pane, datasource: 'q' }]
    expect(read(addressOf(panes))).toEqual(panes)
  })
  it.each([
    '?left={"datasource":"p","queries":[{"expr":"up"}],"range":{"from":"now-3h","to":"now"}}',
    '?panes={"x1":{"datasource":"p","queries":[{"refId":"A","expr":"up"}],"range":{"from":"now-3h","to":"now"}}}',
    '?left=["now-3h","now","p",{"expr":"up"},{"mode":"Metrics"},{"ui":[true]}]',
    '?source=p&query=up&from=now-3h',
  ])('understands a shared link %s', (address) => {
    expect(read(address)).toMatchObject([{ datasource: 'p', queries: [{ expr: 'up' }], range: { from: 'now-3h', to: 'now' } }])
  })
  it.each(['?left={', '?left=[]', '?panes=5', ''])('starts empty after %j', (address) => {
    expect(read(address)).toMatchObject([{ queries: [], range: { from: 'now-1h', to: 'now' } }])
  })
})
