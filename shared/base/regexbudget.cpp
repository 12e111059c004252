#include "base/regexwatch.h"

#include "base/utf8.h"

#include <utility>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

thread_local RegexWatch *innermostRegexWatch = nullptr;

} // namespace

RegexWatch::RegexWatch(Micros budget) : m_outer(std::exchange(innermostRegexWatch, this)), m_remaining(budget) {}

RegexWatch::~RegexWatch()
{
    innermostRegexWatch = m_outer;
}

Result<void> RegexWatch::result() const
{
    if (m_error)
        return tl::unexpected(*m_error);
    return {};
}

RegexWatch *RegexWatch::current()
{
    return innermostRegexWatch;
}

void RegexWatch::report(const Error &error)
{
    if (!m_error)
        m_error = error;
}

Error regexLimitError(std::string_view pattern)
{
    constexpr std::size_t longestShown = 60;
    const QString shown = fromUtf8(pattern.substr(0, longestShown)) + (pattern.size() > longestShown ? u"…"_s : QString());
    return fail(ErrorCode::Unprocessable, u"the regular expression \"%1\" exceeds the matching limit: simplify it"_s.arg(shown),
                u"regex.limit"_s)
        .value();
}

} // namespace mdash
