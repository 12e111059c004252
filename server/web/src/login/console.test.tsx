import { render } from 'preact'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { consoleUrl, ConsolePage } from './console'

const state = '0123456789abcdef'

afterEach(() => void vi.unstubAllGlobals())

describe('the console sign-in page', () => {
  it('redirects only to a loopback port', () => {
    expect(consoleUrl(`?port=50000&state=${state}&host=other.example`)).toBe(`http://127.0.0.1:50000/?state=${state}`)
    for (const port of ['', '80', '1023', '65536', '5e4', '5000@other.example', '5000/x'])
      expect(consoleUrl(`?port=${port}&state=${state}`)).toBeUndefined()
    for (const wrong of ['', 'short', `${state}%26code=1`]) expect(consoleUrl(`?port=50000&state=${wrong}`)).toBeUndefined()
  })

  it('creates the code only after the user approves', async () => {
    const requests: string[] = []
    const replace = vi.fn<(url: string) => void>()
    vi.stubGlobal('location', { replace })
    vi.stubGlobal('fetch', async (url: string) => {
      requests.push(url)
      return Response.json({ login: 'kim', code: 'abc' })
    })
    const root = document.createElement('div')
    render(<ConsolePage search={`?port=50000&state=${state}`} />, root)
    await vi.waitFor(() => expect(root.textContent).toContain('kim'), 10_000)
    const [allow, deny] = root.querySelectorAll('button')

    deny?.click()
    expect(replace).toHaveBeenLastCalledWith(`http://127.0.0.1:50000/?state=${state}&error=denied`)
    expect(requests).not.toContain('/api/login/code')
    allow?.click()
    await vi.waitFor(() => expect(replace).toHaveBeenLastCalledWith(`http://127.0.0.1:50000/?state=${state}&code=abc`), 10_000)
  })
})
