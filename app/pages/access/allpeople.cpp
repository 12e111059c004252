#include "pages/access/allpeople.h"

#include "api/accesslists.h"
#include "models/offthread.h"
#include "pages/access/pagination.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Collects the responses of parallel requests. The last response completes the load.
struct PeopleLoad
{
    QObject *context;
    std::function<void(const Result<People> &)> done;
    int awaited = 0;
    UserLists lists = {};
    std::optional<Error> error = {};
};

void endPeopleReading(const std::shared_ptr<PeopleLoad> &reading)
{
    if (reading->error)
        return reading->done(tl::unexpected(*reading->error));
    const auto join = [lists = std::make_shared<UserLists>(std::move(reading->lists))] {
        return std::make_shared<const std::vector<UserRow>>(userRowsOf(std::exchange(*lists, {})));
    };
    offThread(reading->context, join, reading->done);
}

/// Returns a callback that stores a response in @p list. Unless the list is @p needed, Forbidden is ignored.
template<class List>
auto storingInto(const std::shared_ptr<PeopleLoad> &reading, List UserLists::*list, bool needed = false)
{
    ++reading->awaited;
    return [reading, list, needed](auto response) {
        if (response)
            reading->lists.*list = std::move(*response);
        else if (needed || response.error().code != ErrorCode::Forbidden)
            reading->error = response.error();
        if (--reading->awaited == 0)
            endPeopleReading(reading);
    };
}

} // namespace

void fetchPeople(ClusterClient &client, QObject *context, std::function<void(const Result<People> &)> done)
{
    const auto reading = std::make_shared<PeopleLoad>(PeopleLoad{context, std::move(done)});
    fetchAllPages(client, context, u"/api/org/users/search"_s, &OrgUserPage::orgUsers, storingInto(reading, &UserLists::inside, true));
    fetchAllPages(client, context, u"/api/users/search"_s, &UserPage::users, storingInto(reading, &UserLists::all));
    client.fetch<std::vector<TeamRoster>>({.path = u"/api/org/team-members"_s}, context, storingInto(reading, &UserLists::teams));
    client.fetch<std::vector<SessionCount>>({.path = u"/api/admin/sessions/counts"_s}, context, storingInto(reading, &UserLists::sessions));
}

} // namespace mdash::console
