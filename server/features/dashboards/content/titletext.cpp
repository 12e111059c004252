#include "features/dashboards/content/titletext.h"

#include <algorithm>
#include <cstring>

namespace mdash {
namespace {

constexpr std::size_t titlesPerBlock = 128; // a block is split at twice as many

std::string titleOnOneLine(const QString &title)
{
    std::string line = title.toStdString();
    std::replace(line.begin(), line.end(), '\n', ' ');
    return line;
}

/// Calls @p use with a 16-bit hash of each substring of one to four bytes. The longest come first, because they are the rarest.
template<class Use>
void forEachSubstringHash(std::string_view text, Use use)
{
    constexpr std::uint64_t goldenRatio = 0x9E3779B97F4A7C15;
    for (std::size_t length = 4; length > 0; --length) {
        std::uint64_t window = 0;
        for (std::size_t at = 0; at < text.size(); ++at) {
            window = (window << 8 | static_cast<unsigned char>(text[at])) & ((std::uint64_t{1} << 8 * length) - 1);
            if (at + 1 >= length)
                use(window * goldenRatio >> 48);
        }
    }
}

} // namespace

void TitleText::Block::insert(std::size_t at, std::string_view line)
{
    const std::uint32_t begin = beginOf(at);
    text.insert(begin, line);
    for (auto end = ends.insert(ends.begin() + static_cast<std::ptrdiff_t>(at), begin); end != ends.end(); ++end)
        *end += static_cast<std::uint32_t>(line.size());
    forEachSubstringHash(line, [&bits = *filter](std::size_t hash) { bits[hash % bits.size()] = true; });
}

void TitleText::Block::erase(std::size_t at)
{
    const std::uint32_t begin = beginOf(at), length = ends[at] - begin;
    text.erase(begin, length);
    for (auto end = ends.erase(ends.begin() + static_cast<std::ptrdiff_t>(at)); end != ends.end(); ++end)
        *end -= length;
    if (++erased > titlesPerBlock)
        *this = slice(0, ends.size());
}

TitleText::Block TitleText::Block::slice(std::size_t from, std::size_t to) const
{
    Block block;
    block.first = first + from;
    for (std::size_t at = from; at < to; ++at)
        block.insert(at - from, std::string_view(text).substr(beginOf(at), ends[at] - beginOf(at)));
    return block;
}

std::vector<std::size_t> TitleText::Block::find(std::string_view part) const
{
    std::vector<std::size_t> indexes;
    for (std::size_t at = 0; at < ends.size(); ++at) {
        const void *found = memmem(text.data() + beginOf(at), text.size() - beginOf(at), part.data(), part.size());
        if (!found)
            break;
        while (text.data() + ends[at] <= found)
            ++at;
        indexes.push_back(first + at);
    }
    return indexes;
}

std::vector<TitleText::Block>::iterator TitleText::blockOf(std::size_t at)
{
    return std::ranges::upper_bound(m_blocks, at, {}, &Block::first) - 1;
}

void TitleText::insert(std::size_t at, const QString &title)
{
    if (m_size++ == 0)
        m_blocks.emplace_back();
    const auto block = blockOf(at);
    block->insert(at - block->first, titleOnOneLine(title) + '\n');
    std::for_each(block + 1, m_blocks.end(), [](Block &later) { ++later.first; });
    if (block->ends.size() < 2 * titlesPerBlock)
        return;
    Block second = block->slice(titlesPerBlock, block->ends.size());
    *block = block->slice(0, titlesPerBlock);
    m_blocks.insert(block + 1, std::move(second));
}

void TitleText::erase(std::size_t at)
{
    --m_size;
    const auto block = blockOf(at);
    block->erase(at - block->first);
    std::for_each(block + 1, m_blocks.end(), [](Block &later) { --later.first; });
    if (block->ends.empty())
        m_blocks.erase(block);
}

void TitleText::find(const QString &part, bool descending, const std::function<bool(std::size_t)> &visit) const
{
    constexpr std::size_t maxHashedBytes = 64;
    const std::string text = titleOnOneLine(part);
    std::vector<std::size_t> hashes;
    forEachSubstringHash(std::string_view(text).substr(0, maxHashedBytes), [&](std::size_t hash) { hashes.push_back(hash); });
    for (std::size_t number = 0; number < m_blocks.size(); ++number) {
        const Block &block = m_blocks[descending ? m_blocks.size() - 1 - number : number];
        const Filter &bits = *block.filter;
        const auto missing = std::ranges::find_if(hashes, [&](std::size_t hash) { return !bits[hash % bits.size()]; });
        if (missing != hashes.end()) {
            std::iter_swap(hashes.begin(), missing); // the next block probably lacks it too
            continue;
        }
        std::vector<std::size_t> indexes = block.find(text);
        if (descending)
            std::ranges::reverse(indexes);
        if (!std::ranges::all_of(indexes, std::cref(visit)))
            return;
    }
}

} // namespace mdash
