#include "features/alerting/routing/matchermigration.h"

#include "base/goregex.h"
#include "base/utf8.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool compilesInPcre(const std::string &pattern)
{
    return Regex::compile("^(?:" + pattern + ")$").has_value();
}

/// `[\w-.]` becomes `[\w\-.]`, and `\x{1F525}` the character itself.
std::string inPcreFormat(const std::string &pattern)
{
    static const QRegularExpression escape(uR"(\\x\{([[:xdigit:]]{1,6})\}|(\\[dDsSwW]|\\[pP](?:\w|\{\^?\w+\})|:\])-|\\.)"_s);
    const QString text = fromUtf8(pattern);
    QString spelled;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &found : escape.globalMatch(text)) {
        spelled += text.sliced(copied, found.capturedStart() - copied);
        copied = found.capturedEnd();
        const char32_t code = found.captured(1).toUInt(nullptr, 16);
        if (found.capturedLength(1) > 0)
            spelled += QRegularExpression::escape(QString::fromUcs4(&code, 1));
        else
            spelled += found.capturedLength(2) > 0 ? found.captured(2) + u"\\-"_s : found.captured();
    }
    return (spelled + text.sliced(copied)).toStdString();
}

} // namespace

std::string pcreSpellingOf(const std::string &pattern)
{
    if (compilesInPcre(pattern))
        return pattern;
    const std::string comment = std::string(originalPatternMark) + QByteArray::fromStdString(pattern).toBase64().toStdString() + ')';
    const std::string spelled = comment + inPcreFormat(pattern);
    return compilesInPcre(spelled) ? spelled : comment + "(?!)";
}

std::string originalPatternOf(std::string text)
{
    if (!text.starts_with(originalPatternMark))
        return text;
    const std::string encoded = text.substr(originalPatternMark.size(), text.find(')') - originalPatternMark.size());
    std::string original = QByteArray::fromBase64(QByteArray::fromStdString(encoded)).toStdString();
    return pcreSpellingOf(original) == text ? original : text; // 0.2.0 showed the spelling, so it may have been edited
}

} // namespace mdash
