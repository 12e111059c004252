#include "base/regexbudget.h"

#include "base/utf8.h"

#include <utility>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

thread_local RegexBudget *innermostRegexBudget = nullptr;

} // namespace

RegexBudget::RegexBudget(Micros budget) : m_outer(std::exchange(innermostRegexBudget, this)), m_remaining(budget) {}

RegexBudget::~RegexBudget()
{
    innermostRegexBudget = m_outer;
}

Result<void> RegexBudget::result() const
{
    if (m_error)
        return tl::unexpected(*m_error);
    return {};
}

RegexBudget *RegexBudget::current()
{
    return innermostRegexBudget;
}

void RegexBudget::report(const Error &error)
{
    if (!m_error)
        m_error = error;
}

Error regexLimitError(std::string_view pattern)
{
    constexpr std::size_t maxShownLength = 60;
    const QString shown = fromUtf8(pattern.substr(0, maxShownLength)) + (pattern.size() > maxShownLength ? u"…"_s : QString());
    return fail(ErrorCode::Unprocessable,
                userText("regex.matchLimit", u"the regular expression \"%1\" exceeds the matching limit: simplify it"_s, shown),
                u"regex.limit"_s)
        .value();
}

} // namespace mdash
