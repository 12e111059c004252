#include "features/operations/audit/affectedstore.h"

#include "base/try.h"
#include "platform/storage/batchwrite.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t maxListedAffected = 100;

using ChangesByObject = std::map<std::tuple<QString, QString, QString>, QString>; // by kind, name and key

void listAffected(AuditEvent &event, const ChangesByObject &changes, const AuditFilter &filter)
{
    for (const auto &[object, change] : changes) {
        const auto &[kind, name, key] = object;
        if (kind != event.kind || key != event.object || change == "restored"_L1)
            event.affected.push_back({kind, key, name, change});
    }
    event.affectedCount = std::ssize(event.affected);
    const auto matches = [&](const AffectedObject &each) {
        const auto hasWord = [&](const QString &word) { return each.object == word || each.name.contains(word, Qt::CaseInsensitive); };
        const bool isWanted = !each.object.isEmpty() && (each.object == filter.object || each.object == event.object);
        return std::pair(isWanted, std::ranges::count_if(filter.words, hasWord));
    };
    std::ranges::stable_sort(event.affected, std::greater(), matches);
    if (!filter.listsAllAffected && event.affected.size() > maxListedAffected)
        event.affected.resize(maxListedAffected);
}

} // namespace

Result<void> readAffectedObjects(Database &database, std::vector<AuditEvent> &events, const AuditFilter &filter)
{
    SqlValues ids;
    for (const AuditEvent &event : events)
        ids.emplace_back(event.id);
    std::map<qint64, ChangesByObject> noted;
    const auto read = [&](const Row &row) {
        QString &change = noted[row.integer(0)][{row.text(1), row.text(2), row.text(3)}];
        if (change.isEmpty() || row.text(4) != "changed"_L1) // an object that was created and then changed is still new
            change = row.text(4);
    };
    TRY(selectByKeys(
        database,
        u"SELECT event_id, object_kind, object_name, object_key, change_kind FROM audit_object WHERE event_id IN %1 ORDER BY id"_s, {}, ids,
        read));
    for (AuditEvent &event : events)
        listAffected(event, noted[event.id], filter);
    return {};
}

} // namespace mdash
