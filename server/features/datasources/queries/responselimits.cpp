#include "features/datasources/queries/responselimits.h"

#include "base/utf8.h"

using namespace Qt::StringLiterals;

namespace mdash {

tl::unexpected<Error> tooManySeries(std::size_t limit)
{
    return fail(ErrorCode::TooLarge, userText("queries.tooManySeries", u"The response exceeds the limit of %1 series"_s, limit));
}

void closeTruncatedResponse(std::string &body)
{
    if (!trimmed(body).starts_with('{') && !trimmed(body).starts_with('[')) {
        body.resize(body.rfind('\n') + 1);
        return;
    }
    std::string open;
    std::size_t end = 0, openAtEnd = 0;
    bool isInText = false;
    for (std::size_t at = 0; at < body.size(); ++at) {
        const char c = body[at];
        if (c == '"') {
            isInText = !isInText;
        } else if (isInText) {
            at += c == '\\' ? 1 : 0;
        } else if (c == '{' || c == '[') {
            open += c == '{' ? '}' : ']';
        } else if ((c == '}' || c == ']') && !open.empty()) {
            open.pop_back();
            end = at + 1;
            openAtEnd = open.size();
        }
    }
    open.resize(openAtEnd);
    body.resize(end);
    body.append(open.rbegin(), open.rend());
}

void addWarning(Frames &frames, UserText text)
{
    (frames.empty() ? frames.emplace_back() : frames.front()).meta.notices.push_back({"warning", std::move(text)});
}

void addNotices(QueryResult &result, const std::vector<Notice> &notices)
{
    if (notices.empty() || (result.frames.empty() && result.error))
        return;
    std::vector<Notice> &own = (result.frames.empty() ? result.frames.emplace_back() : result.frames.front()).meta.notices;
    std::ranges::copy_if(notices, std::back_inserter(own), [&own](const Notice &notice) { return std::ranges::count(own, notice) == 0; });
}

void noteLimitReached(Frame &frame, std::size_t rows, const char *name, qint64 limit)
{
    if (std::cmp_greater_equal(rows, limit))
        frame.meta.notices.push_back(
            {"warning",
             userText("queries.limitReached", u"There may be more results: the query's %1 is %2. Raise this limit, or narrow the query."_s,
                      std::string_view(name), limit)});
}

bool mayBeIncomplete(const Frame &frame)
{
    return std::ranges::any_of(frame.meta.notices, [](const Notice &notice) {
        return notice.severity != "info" && notice.text.id() != "expressions.alreadyReduced"_L1;
    });
}

void signFrames(Frames &frames, const std::string &refId, const std::string &executed)
{
    for (Frame &frame : frames)
        frame.refId = refId;
    if (!frames.empty())
        frames.front().meta.executedQueryString = executed;
}

} // namespace mdash
