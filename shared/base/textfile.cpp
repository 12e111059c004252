#include "base/textfile.h"

#include "base/commontexts.h"
#include "base/utf8.h"

#include <QFile>
#include <QStringDecoder>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Detects the encoding by the byte order mark, or else by the zero bytes of the first character, which is ASCII in all supported formats.
std::optional<QStringConverter::Encoding> wideEncodingOf(std::string_view bytes)
{
    if (const auto marked = QStringConverter::encodingForData(QByteArrayView(bytes)))
        return *marked == QStringConverter::Utf8 ? std::nullopt : marked;
    if (bytes.size() < 4 || (bytes[0] != 0 && bytes[1] != 0))
        return std::nullopt;
    if (bytes[0] == 0)
        return bytes[1] == 0 ? QStringConverter::Utf32BE : QStringConverter::Utf16BE;
    return bytes[2] == 0 && bytes[3] == 0 ? QStringConverter::Utf32LE : QStringConverter::Utf16LE;
}

Result<std::string> decodeWide(std::string_view bytes, QStringConverter::Encoding encoding)
{
    const std::size_t unit = encoding == QStringConverter::Utf16LE || encoding == QStringConverter::Utf16BE ? 2 : 4;
    QStringDecoder decoder(encoding);
    const QString text = decoder(QByteArrayView(bytes));
    if (decoder.hasError() || bytes.size() % unit != 0 || !text.isValidUtf16())
        return fail(ErrorCode::InvalidInput,
                    userText("files.inconsistentEncoding", u"the text starts as %1 but is not valid in that encoding: save it as UTF-8"_s,
                             QLatin1StringView(decoder.name())));
    return text.toStdString();
}

bool isBeyondAscii(char byte)
{
    return static_cast<unsigned char>(byte) >= 0x80;
}

/// Returns nothing if the code pages disagree on a byte, or if non-ASCII bytes are consecutive, as in words of non-Latin scripts.
std::optional<std::string> decodeLatin(std::string_view line)
{
    constexpr std::u16string_view asInLatin1 = u"\u00a0§©«®°±µ·»ÁÂÄÇÉËÍÎÓÔÖ×ÚÜßáâäçéëíîóôö÷úü";
    constexpr std::string_view signBytes = "\x80\x84\x85\x91\x92\x93\x94\x95\x96\x97";
    constexpr std::u16string_view signs = u"€„…‘’“”•–—";
    constexpr int maxRowLength = 2;
    QString text;
    int row = 0;
    for (const char byte : line) {
        const std::size_t sign = signBytes.find(byte);
        const bool isSign = sign != std::string_view::npos;
        const char16_t character = isSign ? signs[sign] : static_cast<unsigned char>(byte);
        row = isBeyondAscii(byte) ? row + 1 : 0;
        if (row > maxRowLength || (row > 0 && !isSign && asInLatin1.find(character) == std::u16string_view::npos))
            return std::nullopt;
        text += character;
    }
    return text.toStdString();
}

/// Whether all non-ASCII bytes of @p line are inside a comment.
bool isAsciiButForComment(std::string_view line, std::string_view marks)
{
    char quote = 0, before = ' ';
    for (const char c : line) {
        if (isBeyondAscii(c))
            return false;
        if (quote == 0 && (before == ' ' || before == '\t') && marks.find(c) != std::string_view::npos)
            return true;
        if (c == quote)
            quote = 0;
        else if (quote == 0 && (c == '"' || c == '\''))
            quote = c;
        before = c;
    }
    return true;
}

/// Decodes line by line, because editors add lines in their own code page to UTF-8 files.
Result<std::string> decodeCodePage(std::string_view bytes, std::string_view commentMarks)
{
    std::string text;
    for (qint64 number = 1; !bytes.empty(); ++number) {
        const std::size_t end = std::min(bytes.find_first_of("\r\n"), bytes.size());
        const std::string_view line = bytes.substr(0, end + (bytes.substr(end).starts_with("\r\n") ? 2 : 1));
        bytes.remove_prefix(line.size());
        if (simdjson::validate_utf8(line))
            text += line;
        else if (const auto latin = decodeLatin(line))
            text += *latin;
        else if (isAsciiButForComment(line, commentMarks))
            text += repairedUtf8(line);
        else
            return fail(ErrorCode::InvalidInput,
                        userText("files.notUtf8",
                                 u"line %1 is not valid UTF-8 and may use a code page such as Windows-1252: save the file as UTF-8"_s,
                                 number));
    }
    return text;
}

} // namespace

Result<std::string> decodeText(std::string_view bytes, std::string_view commentMarks)
{
    if (const auto wide = wideEncodingOf(bytes))
        return decodeWide(bytes, *wide);
    constexpr std::string_view mark = "\xEF\xBB\xBF";
    while (bytes.starts_with(mark))
        bytes.remove_prefix(mark.size());
    return simdjson::validate_utf8(bytes) ? std::string(bytes) : decodeCodePage(bytes, commentMarks);
}

QByteArray decodeMarked(const QByteArray &bytes)
{
    if (!QStringConverter::encodingForData(bytes))
        return bytes;
    return decodeText(bytes.toStdString()).map(QByteArray::fromStdString).value_or(bytes);
}

Result<std::string> readTextFile(const QString &path, qint64 maxMebibytes, std::string_view commentMarks)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::InvalidInput, userText("files.unreadable", u"%1 cannot be read: %2"_s, path, file.errorString()));
    if (file.size() > maxMebibytes << 20)
        return fail(ErrorCode::InvalidInput, userText("files.tooLarge", u"%1 is larger than %2 MiB"_s, path, maxMebibytes));
    const auto text = decodeText(file.readAll().toStdString(), commentMarks);
    if (!text)
        return fail(ErrorCode::InvalidInput, withLabel(path, text.error().detail));
    return QByteArray::fromStdString(*text).replace("\r\n", "\n").replace('\r', '\n').toStdString();
}

} // namespace mdash
