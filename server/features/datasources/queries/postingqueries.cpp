#include "features/datasources/queries/postingqueries.h"

#include "base/asciitext.h"
#include "base/utf8.h"
#include "features/datasources/queries/infinity/chosenrequest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

bool onlyHasReadingQueries(const Request &request, const Principal &)
{
    const auto has = [&request](std::string_view part) { return request.body.find(part) != std::string::npos; };
    if (!has("\"method\"") && !has("\\u") && !has({"\0", 1})) // saves parsing twice
        return true;
    const auto body = request.json();
    return !body || !hasPostingQuery(body->root());
}

} // namespace

bool hasPostingQuery(const JsonValue &json)
{
    return lowered(trimmed(httpMethodOf(json).string())) == "post" || std::ranges::any_of(json.elements(), hasPostingQuery) ||
           std::ranges::any_of(json.members(), hasPostingQuery, &JsonMember::value);
}

tl::unexpected<Error> refusePostingQuery()
{
    return fail(
        ErrorCode::Forbidden,
        userText(
            "queries.postNeedsEditor",
            u"A query with the method POST runs only in a saved panel or rule, or when an Editor previews it or sends it to /api/ds/query"_s));
}

Route routeForQueries(std::string path, Access access, std::size_t maxBody, Handler serve)
{
    const Effect effect = Effect::command("query")
                              .worded(userText("auditAction.ranPostQuery", u"{actor} ran an unsaved query with the method POST"_s))
                              .unless(onlyHasReadingQueries);
    return {Method::Post,
            std::move(path),
            std::move(access),
            effect,
            maxBody,
            [serve = std::move(serve)](const Request &request, const Principal &caller) -> Reply {
                if (caller.role < OrgRole::Editor && !onlyHasReadingQueries(request, caller))
                    return refusePostingQuery();
                return serve(request, caller);
            }};
}

} // namespace mdash
