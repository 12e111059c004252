#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace mdash {

/// A part of many response bodies. It is compressed once, when that is first needed. Thread-safe.
class SharedText
{
public:
    explicit SharedText(std::string text) : m_text(std::move(text)) {}
    [[nodiscard]] const std::string &text() const { return m_text; }

private:
    friend class JoinedText;
    void compress() const;

    const std::string m_text;
    mutable std::once_flag m_compressed; // guards the rest
    mutable std::string m_blocks; // of deflate; they end on a byte boundary and refer to nothing before them
    mutable std::uint32_t m_crc = 0;
};
using SharedTextPtr = std::shared_ptr<const SharedText>;

/// A response body that consists of shared parts and text of its own.
class JoinedText
{
public:
    void append(std::string_view text);
    void append(SharedTextPtr text);

    [[nodiscard]] std::size_t size() const { return m_size; }
    [[nodiscard]] std::string plain() const;
    /// One gzip member. Each shared part is compressed separately and the rest is only stored, so this costs little more than a copy.
    [[nodiscard]] std::string gzipped() const;

private:
    struct Part
    {
        SharedTextPtr shared; // may be null
        std::string following;
    };
    std::vector<Part> m_parts;
    std::size_t m_size = 0;
};

} // namespace mdash
