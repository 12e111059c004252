import { expect, it } from 'vitest'
import { settingAt, withSettingAt } from './settingpaths'

it('reads and writes a setting where it is stored', () => {
  const stored = { payload: { template: 'a', vars: {} }, 'hmacConfig.header': 'X' }
  expect([settingAt(stored, 'payload.template'), settingAt(stored, 'hmacConfig.header')]).toEqual(['a', 'X'])
  expect(withSettingAt(stored, 'payload.template', 'b')).toEqual({ ...stored, payload: { template: 'b', vars: {} } })
  expect(withSettingAt(stored, 'hmacConfig.header', 'Y')).toEqual({ ...stored, 'hmacConfig.header': 'Y' })
})

it('handles objects of any depth', () => {
  const stored = { http_config: { oauth2: { client_id: 'a', scopes: ['b'] } } }
  expect(settingAt(stored, 'http_config.oauth2.client_id')).toBe('a')
  expect(withSettingAt(stored, 'http_config.oauth2.client_id', 'c')).toEqual({ http_config: { oauth2: { client_id: 'c', scopes: ['b'] } } })
})
