import { expect, it } from 'vitest'
import { parseHeaders } from './headers'

it('splits each line at its first colon', () =>
  expect(parseHeaders('X-User: kim\n\n X-Groups:org:sre \n')).toEqual({ 'x-user': 'kim', 'x-groups': 'org:sre' }))

it.each(['kim', ': kim', 'X User: kim', 'X-User: kim\nx-user: ole'])('rejects %j', (text) => expect(parseHeaders(text)).toBeUndefined())
