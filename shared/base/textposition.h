#pragma once

#include <QtGlobal>

#include <string_view>

namespace mdash {

struct TextPosition
{
    qint64 line = 1, column = 1; // the second counts characters
};

/// Where the character after the UTF-8 text @p before stands. Lines end with LF, CR LF or CR.
[[nodiscard]] inline TextPosition positionAfter(std::string_view before)
{
    TextPosition position;
    char previous = 0;
    for (const char byte : before) {
        if (byte == '\r' || (byte == '\n' && previous != '\r'))
            position = {position.line + 1, 1};
        else if (byte != '\n' && (byte & 0xC0) != 0x80)
            ++position.column;
        previous = byte;
    }
    return position;
}

} // namespace mdash
