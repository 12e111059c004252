#include "panels/queries/graphitetarget.h"

#include "base/asciitext.h"
#include "base/try.h"
#include "base/utf8.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

Result<void> appendGraphiteTarget(std::string &out, std::string_view text, const QueryModels &others, int &referencesLeft)
{
    constexpr std::size_t maxTargetLength = 1u << 20;
    char quote = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char c = text[at];
        if (c == quote || (quote == 0 && (c == '"' || c == '\'')))
            quote = quote == 0 ? c : '\0';
        const bool beginsArgument = at == 0 || std::string_view("(, \n").find(text[at - 1]) != std::string_view::npos;
        if (c != '#' || quote != 0 || !beginsArgument) {
            out += c;
            continue;
        }
        const std::string_view rest = text.substr(at + 1);
        const std::string_view refId(rest.begin(), std::ranges::find_if_not(rest, isWord));
        const auto other = others.find(refId);
        if (other == others.end())
            return fail(ErrorCode::InvalidInput,
                        userText("graphite.unknownReference", u"target refers to #%1: expected the refId of another query"_s, refId));
        if (--referencesLeft < 0 || out.size() > maxTargetLength)
            return fail(ErrorCode::InvalidInput,
                        userText("graphite.circularReference",
                                 u"target has a circular reference to #%1, or expands to more than 200 queries or 1 MiB"_s, refId));
        TRY(appendGraphiteTarget(out, other->second["target"].string(), others, referencesLeft));
        at += refId.size();
    }
    return {};
}

} // namespace

Result<std::string> wholeGraphiteTarget(const JsonValue &model, const QueryModels &others)
{
    const std::string_view saved = model["targetFull"].string();
    std::string whole;
    int referencesLeft = 200;
    const auto done = appendGraphiteTarget(whole, model["target"].string(saved), others, referencesLeft);
    if (!done && saved.empty())
        return tl::unexpected(done.error());
    return done ? whole : std::string(saved);
}

} // namespace mdash
