import { mix, parseHex, toHex } from './contrast'

/** `count` colours at even distances along a ramp of hexadecimal colours. */
export function shadesOf(ramp: string[], count = ramp.length): string[] {
  return Array.from({ length: count }, (_, i) => {
    const place = (i * (ramp.length - 1)) / Math.max(1, count - 1)
    const below = ramp[Math.floor(place)] ?? ''
    const [low, high] = [parseHex(below), parseHex(ramp[Math.ceil(place)] ?? '')]
    const share = place % 1
    return low && high ? toHex(mix(low.rgb, high.rgb, share), low.alpha + (high.alpha - low.alpha) * share) : below
  })
}
