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

void signFrames(Frames &frames, const std::string &refId, const std::string &executed)
{
    for (Frame &frame : frames)
        frame.refId = refId;
    if (!frames.empty())
        frames.front().meta.executedQueryString = executed;
}

} // namespace mdash
