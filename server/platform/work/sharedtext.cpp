#include "platform/work/sharedtext.h"

#define ZLIB_CONST // input is only read
#include <zlib.h>

#include <optional>

// The formats are RFC 1951 (deflate) and RFC 1952 (gzip).

namespace mdash {
namespace {

void appendLittleEndian(std::string &out, std::size_t number, int bytes)
{
    for (int byte = 0; byte < bytes; ++byte)
        out += static_cast<char>(number >> (8 * byte));
}

void appendStoredBlocks(std::string &out, std::string_view text)
{
    constexpr std::size_t maxBlockSize = 65'535;
    while (!text.empty()) {
        const std::string_view block = text.substr(0, maxBlockSize);
        out += '\0';
        appendLittleEndian(out, block.size(), 2);
        appendLittleEndian(out, ~block.size(), 2);
        out += block;
        text.remove_prefix(block.size());
    }
}

/// Empty if zlib fails, or if the result would be larger than @p text.
std::optional<std::string> deflatedBlocks(std::string_view text)
{
    constexpr int rawWindow = -15, memoryLevel = 8;
    z_stream stream{};
    if (deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, rawWindow, memoryLevel, Z_DEFAULT_STRATEGY) != Z_OK)
        return std::nullopt;
    std::string blocks(text.size(), '\0');
    stream.next_in = reinterpret_cast<const Bytef *>(text.data());
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef *>(blocks.data());
    stream.avail_out = static_cast<uInt>(blocks.size());
    const bool isComplete = deflate(&stream, Z_SYNC_FLUSH) == Z_OK && stream.avail_out > 0;
    blocks.resize(stream.total_out);
    blocks.shrink_to_fit();
    deflateEnd(&stream);
    return isComplete ? std::optional(std::move(blocks)) : std::nullopt;
}

uLong crcAfter(uLong crc, const std::string &text)
{
    return crc32_z(crc, reinterpret_cast<const Bytef *>(text.data()), text.size());
}

} // namespace

void SharedText::compress() const
{
    std::call_once(m_compressed, [this] {
        m_crc = static_cast<std::uint32_t>(crcAfter(0, m_text));
        if (auto blocks = deflatedBlocks(m_text))
            m_blocks = *std::move(blocks);
        else
            appendStoredBlocks(m_blocks, m_text);
    });
}

void JoinedText::append(std::string_view text)
{
    if (m_parts.empty())
        m_parts.emplace_back();
    m_parts.back().following += text;
    m_size += text.size();
}

void JoinedText::append(SharedTextPtr text)
{
    m_size += text->text().size();
    m_parts.push_back({std::move(text), {}});
}

std::string JoinedText::plain() const
{
    std::string out;
    out.reserve(m_size);
    for (const auto &[shared, following] : m_parts) {
        if (shared)
            out += shared->text();
        out += following;
    }
    return out;
}

std::string JoinedText::gzipped() const
{
    using namespace std::string_view_literals;
    constexpr auto header = "\x1f\x8b\x08\0\0\0\0\0\0\x03"sv, emptyLastBlock = "\x03\0"sv;
    std::string out(header);
    out.reserve(m_size / 3);
    uLong crc = 0;
    for (const auto &[shared, following] : m_parts) {
        if (shared) {
            shared->compress();
            out += shared->m_blocks;
            crc = crc32_combine(crc, shared->m_crc, static_cast<z_off_t>(shared->text().size()));
        }
        appendStoredBlocks(out, following);
        crc = crcAfter(crc, following);
    }
    out += emptyLastBlock;
    appendLittleEndian(out, crc, 4);
    appendLittleEndian(out, m_size, 4);
    return out;
}

} // namespace mdash
