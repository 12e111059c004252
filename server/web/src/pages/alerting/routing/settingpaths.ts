// The server uses dotted setting names such as `http_config.oauth2.client_id`. Other tools store nested objects. Both forms are accepted.
type Settings = Record<string, unknown>

function nested(settings: Settings, name: string): { outer: string; inner: string; object: Settings } | undefined {
  const [outer, ...rest] = name.split('.')
  const inner = rest.join('.')
  const object = outer && !(name in settings) ? settings[outer] : undefined
  return outer && inner && object && typeof object === 'object' ? { outer, inner, object: { ...object } } : undefined
}

export function settingAt(settings: Settings, name: string): unknown {
  const place = nested(settings, name)
  return place ? settingAt(place.object, place.inner) : settings[name]
}

export function withSettingAt(settings: Settings, name: string, value: unknown): Settings {
  const place = nested(settings, name)
  return place ? { ...settings, [place.outer]: withSettingAt(place.object, place.inner, value) } : { ...settings, [name]: value }
}
