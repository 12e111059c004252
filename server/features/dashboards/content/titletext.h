#pragma once

#include <QString>

#include <bitset>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// The titles of a sorted list, folded, in blocks of text. A change touches one block, and a search skips the blocks that cannot match.
class TitleText
{
public:
    /// @p title without case, as toCaseFolded() gives it.
    void insert(std::size_t at, const QString &title);
    void erase(std::size_t at);
    [[nodiscard]] std::size_t size() const { return m_size; }
    /// Calls @p visit with the index of each title that contains the folded @p part, until it returns false. Line breaks count as spaces.
    void find(const QString &part, bool descending, const std::function<bool(std::size_t)> &visit) const;

private:
    using Filter = std::bitset<1 << 14>;
    struct Block
    {
        std::size_t first = 0; // index of its first title
        std::string text; // a title a line
        std::vector<std::uint32_t> ends;
        std::unique_ptr<Filter> filter = std::make_unique<Filter>(); // Bloom filter of the short substrings of the text
        std::size_t erased = 0; // titles that are gone but still in the filter

        [[nodiscard]] std::uint32_t beginOf(std::size_t at) const { return at == 0 ? 0 : ends[at - 1]; }
        void insert(std::size_t at, std::string_view line);
        void erase(std::size_t at);
        /// A block of the titles from @p from up to @p to, with a fresh filter.
        [[nodiscard]] Block slice(std::size_t from, std::size_t to) const;
        [[nodiscard]] std::vector<std::size_t> find(std::string_view part) const;
    };
    [[nodiscard]] std::vector<Block>::iterator blockOf(std::size_t at);

    std::vector<Block> m_blocks; // none is empty
    std::size_t m_size = 0;
};

} // namespace mdash
