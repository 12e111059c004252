#include "api/views/panelviewjson.h"

#include "api/codec/describedjson.h"
#include "api/views/panelviewtypes.h"

#include <array>
#include <bit>
#include <cstring>

namespace mdash {
namespace {

__extension__ using Wide = unsigned __int128;

std::uint64_t mixed(std::uint64_t a, std::uint64_t b)
{
    const Wide product = static_cast<Wide>(a) * b;
    return static_cast<std::uint64_t>(product) ^ static_cast<std::uint64_t>(product >> 64);
}

/// Eight bytes a step; a multiplication mixes them through all bits. Little endian, so every node computes the same.
std::uint64_t hashOf(std::string_view bytes, std::uint64_t seed)
{
    constexpr std::uint64_t odd = 0x9e3779b97f4a7c15u;
    std::uint64_t hash = seed ^ bytes.size();
    std::size_t at = 0;
    for (; at + 8 <= bytes.size(); at += 8) {
        std::uint64_t word = 0;
        std::memcpy(&word, bytes.data() + at, 8);
        hash = mixed(hash ^ word, odd);
    }
    std::uint64_t rest = 0;
    std::memcpy(&rest, bytes.data() + at, bytes.size() - at);
    return mixed(mixed(hash ^ rest, odd), seed | 1);
}

static_assert(std::endian::native == std::endian::little);

} // namespace

void writePanelView(JsonWriter &writer, const PanelView &view)
{
    writeJson(writer, view);
}

std::string etagOf(std::string_view bytes)
{
    static constexpr char hex[] = "0123456789abcdef";
    const std::array<std::uint64_t, 2> halves{hashOf(bytes, 0x2545f4914f6cdd1du), hashOf(bytes, 0xd1b54a32d192ed03u)};
    std::string etag;
    etag.reserve(32);
    for (const std::uint64_t half : halves) {
        for (int shift = 60; shift >= 0; shift -= 4)
            etag += hex[(half >> shift) & 15u];
    }
    return etag;
}

} // namespace mdash
