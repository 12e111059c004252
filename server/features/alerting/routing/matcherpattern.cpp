#include "features/alerting/routing/matcherpattern.h"

#include "base/utf8.h"
#include "features/alerting/routing/matchermigration.h"

#include <QDebug>

#include <mutex>
#include <unordered_map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using MatcherPatternPtr = std::shared_ptr<const MatcherPattern>;

MatcherPatternPtr compileMatcherPattern(const std::string &pattern)
{
    MatcherPattern compiled{GoRegex::compile(pattern, GoRegex::Extent::WholeSubject), {}, pattern};
    if (compiled.regex && compiled.regex->usesFallback())
        compiled.warning =
            userText("routing.nonPortableRegex",
                     u"the regular expression \"%1\" is not valid in Grafana or Alertmanager; it runs on PCRE2, with a matching limit"_s,
                     fromUtf8(pattern).left(60));
    else if (compiled.regex)
        compiled.identity = pcreSpellingOf(pattern);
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

} // namespace mdash
