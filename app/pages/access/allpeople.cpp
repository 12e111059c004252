#include "pages/access/allpeople.h"

#include "api/accesslists.h"
#include "models/offthread.h"
#include "pages/access/longlists.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// The answers that come in side by side; the last one ends it.
struct PeopleReading
{
    QObject *context;
    std::function<void(const Result<People> &)> done;
    int awaited = 0;
    PeopleLists lists = {};
    std::optional<Error> error = {};
};

void endPeopleReading(const std::shared_ptr<PeopleReading> &reading)
{
    if (reading->error)
        return reading->done(tl::unexpected(*reading->error));
    const auto join = [lists = std::make_shared<PeopleLists>(std::move(reading->lists))] {
        return std::make_shared<const std::vector<Person>>(peopleOf(std::exchange(*lists, {})));
    };
    offThread(reading->context, join, reading->done);
}

/// Takes an answer into @p list. One that is not @p needed may be forbidden, or unknown to an older node.
template<class List>
auto takingInto(const std::shared_ptr<PeopleReading> &reading, List PeopleLists::*list, bool needed = false)
{
    ++reading->awaited;
    return [reading, list, needed](auto answer) {
        if (answer)
            reading->lists.*list = std::move(*answer);
        else if (needed || (answer.error().code != ErrorCode::Forbidden && answer.error().code != ErrorCode::NotFound))
            reading->error = answer.error();
        if (--reading->awaited == 0)
            endPeopleReading(reading);
    };
}

} // namespace

void askForPeople(ClusterClient &client, QObject *context, std::function<void(const Result<People> &)> done)
{
    const auto reading = std::make_shared<PeopleReading>(PeopleReading{context, std::move(done)});
    askAllPages(client, context, u"/api/org/users/search"_s, &OrgUserPage::orgUsers, takingInto(reading, &PeopleLists::inside, true));
    askAllPages(client, context, u"/api/users/search"_s, &UserPage::users, takingInto(reading, &PeopleLists::all));
    client.ask<std::vector<TeamRoster>>({.path = u"/api/org/team-members"_s}, context, takingInto(reading, &PeopleLists::teams));
    client.ask<std::vector<SessionCount>>({.path = u"/api/admin/sessions/counts"_s}, context, takingInto(reading, &PeopleLists::sessions));
}

} // namespace mdash::console
