import { describe, expect, it } from 'vitest'
import { bundledTypes } from '../../api/bundledtypes'
import type { DataSource } from '../../api/datasources'
import { draftOf, emptyDraft, errorsOf, toSend } from './draft'
import { kinds } from './kinds'

kinds.value = bundledTypes()

const stored: DataSource = {
  uid: 'u', name: 'P', type: 'prometheus', url: 'http://p:9090', access: 'proxy', user: 'kept', database: '', basicAuth: true, basicAuthUser: 'me', withCredentials: false, isDefault: true,
  jsonData: { httpMethod: 'GET', timeInterval: '30s', exemplarTraceIdDestinations: [{ name: 'trace' }] }, secureJsonFields: { basicAuthPassword: true }, version: 4, readOnly: false, warnings: [],
}

describe('a data source draft', () => {
  it('sends back what the form does not show, and no password that was not typed', () => {
    const sent = toSend(draftOf(stored), stored)
    expect(sent).toMatchObject({ user: 'kept', version: 4, secureJsonData: {}, jsonData: { httpMethod: 'GET', timeInterval: '30s', exemplarTraceIdDestinations: [{ name: 'trace' }] } })
  })

  it('takes settings away that were emptied', () => {
    expect(toSend({ ...draftOf(stored), settings: { timeInterval: '' } }, stored).jsonData).not.toHaveProperty('timeInterval')
  })

  it('sends a typed password once', () => {
    expect(toSend({ ...draftOf(stored), basicAuthPassword: 's3cret' }, stored).secureJsonData).toEqual({ basicAuthPassword: 's3cret' })
    expect(toSend({ ...draftOf(stored), basicAuth: false, basicAuthPassword: 's3cret' }, stored)).toMatchObject({ secureJsonData: {}, basicAuthUser: '' })
  })

  it('lets no stored secret go to another server', () => {
    const before = { ...stored, secureJsonFields: { basicAuthPassword: true, unshown: true } }
    const moved = { ...draftOf(before), url: 'http://other:9090' }
    expect(errorsOf({ ...moved, url: 'http://p:9090/prefix' }, true, before)).toEqual({})
    expect(errorsOf(moved, true, before)).toEqual({ basicAuthPassword: 'again' })
    const same = draftOf(before)
    const replicated = { ...same, settings: { ...same.settings, replicas: 'http://other:9090' } }
    expect(errorsOf(replicated, true, before)).toEqual({ basicAuthPassword: 'again' })
    expect(toSend({ ...moved, basicAuthPassword: 'new' }, before).secureJsonData).toEqual({ basicAuthPassword: 'new', unshown: '' })
  })

  it('sends a bearer token and certificates as secrets', () => {
    const headers = [{ slot: 1, name: 'Authorization', value: 'word', isBearer: true }]
    const sent = toSend({ ...emptyDraft('loki'), headers, withCa: true, tlsCACert: 'a', withClient: true, tlsClientCert: 'b', tlsClientKey: 'c' }, undefined)
    expect(sent.jsonData).toEqual({ httpHeaderName1: 'Authorization', tlsAuth: true, tlsAuthWithCACert: true })
    expect(sent.secureJsonData).toEqual({ httpHeaderValue1: 'Bearer word', tlsCACert: 'a', tlsClientCert: 'b', tlsClientKey: 'c' })
  })

  it('asks InfluxDB by database, or by bucket and token', () => {
    const influx = { ...emptyDraft('influxdb'), name: 'I', url: 'http://i:8086' }
    expect(toSend({ ...influx, settings: { ...influx.settings, dbName: 'telegraf', user: 'me' } }, undefined)).toMatchObject({ user: 'me', jsonData: { version: 'InfluxQL', dbName: 'telegraf' }, secureJsonData: {} })
    expect(toSend({ ...influx, settings: { version: 'Flux', organization: 'o', defaultBucket: 'b', token: 't' } }, undefined)).toMatchObject({ jsonData: { version: 'Flux', organization: 'o', defaultBucket: 'b' }, secureJsonData: { token: 't' } })
  })

  it('keeps the secrets of a type out of jsonData, and sends only those that apply', () => {
    const sent = toSend({ ...emptyDraft('influxdb'), settings: { version: 'Flux', token: 't', password: 'p' } }, undefined)
    expect([sent.jsonData, sent.secureJsonData]).toEqual([{ version: 'Flux' }, { token: 't' }])
  })

  it('asks a database by host and user, and lets it be written only on demand', () => {
    const draft = { ...emptyDraft('mysql'), name: 'M', url: 'db:3306', user: 'reader', password: 'word', database: 'shop', settings: { rowLimit: '500' } }
    expect(errorsOf(draft, true)).toEqual({})
    expect(toSend(draft, undefined)).toMatchObject({ user: 'reader', database: 'shop', secureJsonData: { password: 'word' } })
    expect(toSend(draft, undefined).jsonData).toEqual({ database: 'shop', rowLimit: 500 })
    expect(errorsOf({ ...draft, url: 'mysql://db', user: '', settings: { rowLimit: 'many' } }, true)).toEqual({ url: 'host', user: 'missing', rowLimit: 'count' })
  })

  it('finds the index where older files have it', () => {
    expect(draftOf({ ...stored, type: 'elasticsearch', database: 'logs-*' }).settings).toMatchObject({ index: 'logs-*', timeField: '@timestamp' })
  })
})

describe('the errors of a draft', () => {
  it('say which fields need another value', () => {
    expect(errorsOf({ ...emptyDraft('prometheus'), url: 'ftp://x', settings: { timeInterval: 'soon' }, basicAuth: true }, true)).toEqual({ name: 'missing', url: 'url', timeInterval: 'interval', basicAuthUser: 'missing' })
    expect(errorsOf({ ...emptyDraft('testdata'), name: 'T' }, false)).toEqual({})
  })
})
