#include "base/textfile.h"

#include "base/asciitext.h"
#include "base/commontexts.h"
#include "base/textposition.h"
#include "base/try.h"
#include "base/utf8.h"

#include <QFile>
#include <QStringDecoder>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<std::string> decodeWith(QStringDecoder decoder, std::string_view bytes, std::string_view name)
{
    if (!decoder.isValid())
        return fail(ErrorCode::InvalidInput,
                    userText("files.unknownEncoding", u"the encoding %1 is unknown: expected one such as UTF-8 or windows-1252"_s,
                             fromUtf8(name).left(40)));
    const QString text = decoder(QByteArrayView(bytes));
    if (decoder.hasError() || !text.isValidUtf16())
        return fail(ErrorCode::InvalidInput, userText("files.wrongEncoding", u"the text is not valid %1: save it as UTF-8"_s, name));
    return text.toStdString();
}

/// Leaves UTF-8 unchecked.
Result<std::string> convertToUtf8(std::string_view bytes, std::string_view encoding)
{
    constexpr auto whole = QStringDecoder::Flag::Stateless; // a character that is cut off is an error
    const auto marked = QStringConverter::encodingForData(QByteArrayView(bytes));
    if (marked && marked != QStringConverter::Utf8)
        return decodeWith(QStringDecoder(*marked, whole), bytes, QStringConverter::nameForEncoding(*marked));
    if (!marked && !encoding.empty() && lowered(encoding) != "utf-8")
        return decodeWith(QStringDecoder(std::string(encoding).c_str(), whole), bytes, encoding);
    if (bytes.substr(0, 2).find('\0') != bytes.npos)
        return fail(
            ErrorCode::InvalidInput,
            userText("files.unmarkedUtf16", u"the text has zero bytes, as UTF-16 without a byte order mark does: save it as UTF-8"_s));
    constexpr std::string_view mark = "\xEF\xBB\xBF";
    while (bytes.starts_with(mark))
        bytes.remove_prefix(mark.size());
    return std::string(bytes);
}

Result<std::string> readFile(const QString &path, qint64 maxMebibytes, const std::function<Result<std::string>(std::string_view)> &decode)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::InvalidInput, userText("files.unreadable", u"%1 cannot be read: %2"_s, path, file.errorString()));
    if (file.size() > maxMebibytes << 20)
        return fail(ErrorCode::InvalidInput, userText("files.tooLarge", u"%1 is larger than %2 MiB"_s, path, maxMebibytes));
    const auto text = decode(file.readAll().toStdString());
    if (!text)
        return fail(ErrorCode::InvalidInput, withLabel(path, text.error().detail));
    return QByteArray::fromStdString(*text).replace("\r\n", "\n").replace('\r', '\n').toStdString();
}

} // namespace

Result<std::string> decodeText(std::string_view bytes, std::string_view encoding)
{
    std::string text = TRY(convertToUtf8(bytes, encoding));
    if (simdjson::validate_utf8(text))
        return text;
    const std::string repaired = repairedUtf8(text);
    const auto validBytes = static_cast<std::size_t>(std::ranges::mismatch(text, repaired).in1 - text.begin());
    return fail(ErrorCode::InvalidInput,
                userText("files.inLine", u"line %1: %2"_s, positionAfter(text.substr(0, validBytes)).line, notUtf8()));
}

Result<std::string> decodeCommentedText(std::string_view bytes)
{
    return convertToUtf8(bytes, {});
}

UserText notUtf8()
{
    return userText("files.notUtf8", u"the text is not valid UTF-8, and may use a code page such as Windows-1252: save it as UTF-8"_s);
}

std::string charsetOf(std::string_view contentType)
{
    constexpr std::string_view name = "charset=";
    const std::string type = lowered(contentType);
    const std::size_t at = type.find(name);
    return at == type.npos ? ""
                           : std::string(trimmed(std::string_view(type).substr(0, type.find(';', at)).substr(at + name.size()), " \"'"));
}

QByteArray decodeMarked(const QByteArray &bytes)
{
    if (!QStringConverter::encodingForData(bytes))
        return bytes;
    return decodeText(bytes.toStdString()).map(QByteArray::fromStdString).value_or(bytes);
}

Result<std::string> readTextFile(const QString &path, qint64 maxMebibytes, std::string_view encoding)
{
    return readFile(path, maxMebibytes, [encoding](std::string_view bytes) { return decodeText(bytes, encoding); });
}

Result<std::string> readCommentedFile(const QString &path, qint64 maxMebibytes)
{
    return readFile(path, maxMebibytes, decodeCommentedText);
}

} // namespace mdash
