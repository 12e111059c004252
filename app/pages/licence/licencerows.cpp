#include "pages/licence/licencerows.h"

#include "models/licencetexts.h"
#include "models/texts.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct LicenceRows
{
    Q_DECLARE_TR_FUNCTIONS(LicenceRows)
};

Cell textCell(const QString &text, State state = State::None)
{
    return {text.isEmpty() ? u"–"_s : text, {}, state, text};
}

Cell stateCell(const QString &state)
{
    if (state == "valid"_L1)
        return textCell(LicenceRows::tr("valid"), State::Ok);
    if (state == "none"_L1)
        return textCell(LicenceRows::tr("no licence"));
    if (state == "unknown"_L1)
        return textCell(LicenceRows::tr("has not told"), State::Unknown);
    if (state == "expired"_L1)
        return textCell(LicenceRows::tr("expired"), State::Down);
    if (state == "notYetValid"_L1)
        return textCell(LicenceRows::tr("not valid yet"), State::Degraded);
    return textCell(state == "otherHost"_L1 ? LicenceRows::tr("for another host") : LicenceRows::tr("not readable"), State::Down);
}

Cell agreementCell(const QString &agreement)
{
    if (agreement == "same"_L1)
        return textCell(LicenceRows::tr("the same"), State::Ok);
    if (agreement == "pending"_L1)
        return textCell(LicenceRows::tr("on its way"), State::Info);
    return agreement == "differs"_L1 ? textCell(LicenceRows::tr("differs"), State::Warning) : textCell({});
}

QString actText(const QString &act)
{
    if (act == "installed"_L1)
        return LicenceRows::tr("installed");
    if (act == "removed"_L1)
        return LicenceRows::tr("removed");
    return act == "renamed"_L1 ? LicenceRows::tr("host renamed") : act;
}

} // namespace

std::vector<Column> beliefColumns()
{
    return {{u"node"_s, LicenceRows::tr("Node")},
            {u"believes"_s, LicenceRows::tr("Believes")},
            {u"agreement"_s, LicenceRows::tr("Compared")},
            {u"host"_s, LicenceRows::tr("Host")},
            {u"number"_s, LicenceRows::tr("Licence number")}};
}

std::vector<Row> beliefRows(const LicenceBeliefList &beliefs)
{
    std::vector<Row> rows;
    for (const LicenceBelief &node : beliefs.nodes)
        rows.push_back(
            {node.nodeId,
             {textCell(node.name), stateCell(node.state), agreementCell(node.agreement), textCell(node.host), textCell(node.jti)}});
    return rows;
}

std::vector<Column> licenceEventColumns()
{
    return {{u"time"_s, LicenceRows::tr("Time")},         {u"what"_s, LicenceRows::tr("What")},
            {u"customer"_s, LicenceRows::tr("Customer")}, {u"for"_s, LicenceRows::tr("For")},
            {u"until"_s, LicenceRows::tr("Valid until")}, {u"by"_s, LicenceRows::tr("By")}};
}

std::vector<Row> licenceEventRows(const LicenceHistory &history)
{
    std::vector<Row> rows;
    for (const LicenceEvent &event : history.events)
        rows.push_back({QString::number(event.id),
                        {{timeText(event.at), event.id},
                         textCell(actText(event.act)),
                         textCell(event.company),
                         textCell(event.sub),
                         {licenceDayText(event.exp), event.exp},
                         textCell(event.by)}});
    return rows;
}

std::vector<Column> licenceChangeColumns()
{
    return {
        {u"what"_s, LicenceRows::tr("What")}, {u"now"_s, LicenceRows::tr("At present")}, {u"then"_s, LicenceRows::tr("With this licence")}};
}

std::vector<Row> licenceChangeRows(const LicencePreview &preview)
{
    const LicenceReport &now = preview.present, &then = preview.offered;
    std::vector<Row> rows;
    const auto add = [&](const QString &member, const QString &title, const Cell &before, const Cell &after) {
        if (std::ranges::find(preview.changes, member) != preview.changes.end() && before != after)
            rows.push_back({member, {{title, static_cast<int>(rows.size())}, before, after}});
    };
    const auto day = [](qint64 seconds, State state = State::None) { return textCell(licenceDayText(seconds), state); };
    add(u"state"_s, LicenceRows::tr("State"), stateCell(now.state), stateCell(then.state));
    add(u"company"_s, LicenceRows::tr("Customer"), textCell(now.company), textCell(then.company));
    add(u"sub"_s, LicenceRows::tr("For"), textCell(now.sub), textCell(then.sub));
    add(u"nbf"_s, LicenceRows::tr("Valid from"), day(now.nbf), day(then.nbf));
    add(u"exp"_s, LicenceRows::tr("Valid until"), day(now.exp), day(then.exp, then.exp < now.exp ? State::Warning : State::None));
    add(u"graceUntil"_s, LicenceRows::tr("Under this name until"), day(now.graceUntil), day(then.graceUntil));
    add(u"features"_s, LicenceRows::tr("Allows"), textCell(licenceFeaturesText(now)), textCell(licenceFeaturesText(then)));
    add(u"jti"_s, LicenceRows::tr("Licence number"), textCell(now.jti), textCell(then.jti));
    return rows;
}

} // namespace mdash::console
