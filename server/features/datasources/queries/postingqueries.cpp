#include "features/datasources/queries/postingqueries.h"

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

Route routeForQueries(std::string path, Access access, std::size_t maxBody, Handler serve)
{
    const Effect effect = Effect::command("query")
                              .worded(userText("auditAction.ranPostQuery", u"{actor} ran an unsaved query with the method POST"_s))
                              .unless(onlyHasReadingQueries);
    return forViewers({Method::Post, std::move(path), std::move(access), effect, maxBody,
                       [serve = std::move(serve)](const Request &request, const Principal &caller) -> Reply {
                           if (caller.role < OrgRole::Editor && !onlyHasReadingQueries(request, caller))
                               return refusePostingQuery();
                           return serve(request, caller);
                       }});
}

} // namespace mdash
