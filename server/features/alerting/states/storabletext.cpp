#include "features/alerting/states/storabletext.h"

#include "base/utf8.h"
#include "platform/crypto/digest.h"

#include <algorithm>

namespace mdash {
namespace {

bool isStorableText(const std::string &text)
{
    return text.find('\0') == std::string::npos && simdjson::validate_utf8(text);
}

std::string shortenedLabelText(const std::string &text)
{
    constexpr std::size_t maxLength = 1u << 10;
    constexpr qsizetype hashDigits = 16;
    if (text.size() <= maxLength)
        return text;
    std::size_t end = maxLength;
    while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0) == 0x80) // inside a character
        --end;
    return text.substr(0, end) + "… (cut from " + std::to_string(text.size()) + " bytes, " +
           sha256Hex(text).first(hashDigits).toStdString() + ')';
}

} // namespace

std::string storableText(std::string text)
{
    if (isStorableText(text))
        return text;
    return fromUtf8(text).replace(QChar(u'\0'), QChar(QChar::ReplacementCharacter)).toStdString();
}

Labels storableLabels(Labels labels)
{
    const bool isTooLong = textBytesOf(labels) > maxAlertLabelBytes;
    if (!isTooLong &&
        std::ranges::all_of(labels, [](const auto &each) { return isStorableText(each.first) && isStorableText(each.second); }))
        return labels;
    const auto storable = [isTooLong](const std::string &text) { return storableText(isTooLong ? shortenedLabelText(text) : text); };
    Labels result;
    for (const auto &[name, value] : labels)
        result.emplace(storable(name), storable(value));
    return result;
}

std::size_t textBytesOf(const Labels &labels)
{
    std::size_t bytes = 0;
    for (const auto &[name, value] : labels)
        bytes += name.size() + value.size();
    return bytes;
}

} // namespace mdash
