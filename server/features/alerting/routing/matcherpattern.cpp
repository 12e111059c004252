#include "features/alerting/routing/matcherpattern.h"

#include "base/utf8.h"

#include <QRegularExpression>

#include <mutex>
#include <unordered_map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using MatcherPatternPtr = std::shared_ptr<const MatcherPattern>;
constexpr std::string_view originalPatternMark = "(?#re2:";

bool compilesInRelease2(const std::string &pattern)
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

std::string storedFormOfPattern(const std::string &pattern)
{
    if (compilesInRelease2(pattern))
        return pattern;
    const std::string comment = std::string(originalPatternMark) + QByteArray::fromStdString(pattern).toBase64().toStdString() + ')';
    const std::string spelled = comment + inPcreFormat(pattern);
    return compilesInRelease2(spelled) ? spelled : comment + "(?!)";
}

MatcherPatternPtr compileMatcherPattern(const std::string &pattern)
{
    MatcherPattern compiled{GoRegex::compile(pattern, GoRegex::Extent::WholeSubject), {}, pattern};
    if (compiled.regex && compiled.regex->usesFallback())
        compiled.warning =
            userText("routing.nonPortableRegex",
                     u"the regular expression \"%1\" is not valid in Grafana or Alertmanager; it runs on PCRE2, with a matching limit"_s,
                     fromUtf8(pattern).left(60));
    else if (compiled.regex)
        compiled.stored = storedFormOfPattern(pattern);
    return std::make_shared<const MatcherPattern>(std::move(compiled));
}

/// A two-generation cache. When the recent generation is full, it replaces the older one, so only patterns unused since the last swap are
/// dropped.
class MatcherPatternCache
{
public:
    MatcherPatternPtr find(const std::string &pattern)
    {
        const std::lock_guard lock(m_mutex);
        if (const auto known = m_recent.find(pattern); known != m_recent.end())
            return known->second;
        auto older = m_older.extract(pattern);
        return older ? keep(pattern, std::move(older.mapped())) : nullptr;
    }
    MatcherPatternPtr add(const std::string &pattern, MatcherPatternPtr compiled)
    {
        const std::lock_guard lock(m_mutex);
        return keep(pattern, std::move(compiled));
    }

private:
    MatcherPatternPtr keep(const std::string &pattern, MatcherPatternPtr compiled)
    {
        constexpr std::size_t generationBytes = 64u << 20; // about 25,000 short patterns
        if (m_recentBytes > generationBytes) {
            m_older = std::exchange(m_recent, {});
            m_recentBytes = 0;
        }
        m_recentBytes += compiled->regex ? compiled->regex->weight() : 1'024 + 2 * pattern.size();
        return m_recent.emplace(pattern, std::move(compiled)).first->second;
    }

    std::mutex m_mutex;
    std::unordered_map<std::string, MatcherPatternPtr> m_recent, m_older;
    std::size_t m_recentBytes = 0;
};

} // namespace

MatcherPatternPtr MatcherPattern::of(const std::string &pattern)
{
    static MatcherPatternCache cache;
    if (MatcherPatternPtr known = cache.find(pattern))
        return known;
    MatcherPatternPtr compiled = compileMatcherPattern(pattern);
    if (!compiled->warning.isEmpty())
        qWarning().noquote() << QString(compiled->warning).replace(u'\n', u' ');
    return cache.add(pattern, std::move(compiled));
}

std::string MatcherPattern::restored(std::string text)
{
    if (!text.starts_with(originalPatternMark))
        return text;
    const std::string encoded = text.substr(originalPatternMark.size(), text.find(')') - originalPatternMark.size());
    std::string original = QByteArray::fromBase64(QByteArray::fromStdString(encoded)).toStdString();
    return of(original)->stored == text ? original : text; // it may have been edited on an older node
}

} // namespace mdash
