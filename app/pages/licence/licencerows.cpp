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
        return textCell(LicenceRows::tr("Valid"), State::Ok);
    if (state == "none"_L1)
        return textCell(LicenceRows::tr("No licence"));
    if (state == "unknown"_L1)
        return textCell(LicenceRows::tr("Unknown"), State::Unknown);
    if (state == "expired"_L1)
        return textCell(LicenceRows::tr("Expired"), State::Down);
    if (state == "notYetValid"_L1)
        return textCell(LicenceRows::tr("Not valid yet"), State::Degraded);
    return textCell(state == "otherHost"_L1 ? LicenceRows::tr("For another host") : LicenceRows::tr("Not trusted"), State::Down);
}

Cell agreementCell(const QString &agreement)
{
    if (agreement == "same"_L1)
        return textCell(LicenceRows::tr("Yes"), State::Ok);
    if (agreement == "pending"_L1)
        return textCell(LicenceRows::tr("Pending"), State::Info);
    return agreement == "differs"_L1 ? textCell(LicenceRows::tr("No"), State::Warning) : textCell({});
}

QString actionText(const QString &action)
{
    if (action == "installed"_L1)
        return LicenceRows::tr("Installed");
    if (action == "scheduled"_L1)
        return LicenceRows::tr("Installed in advance");
    if (action == "removed"_L1)
        return LicenceRows::tr("Removed");
    return action == "renamed"_L1 ? LicenceRows::tr("Host renamed") : action;
}

QString nextLicenceText(const NextLicence &next)
{
    return LicenceRows::tr("%1, from %2 to %3").arg(next.company, licenceDayText(next.nbf), licenceDayText(next.exp));
}

} // namespace

std::vector<Fact> licenceFacts(const LicenceReport &licence, const QString &left)
{
    const auto plain = [](const QString &text) { return Cell{text, {}}; };
    const auto day = [&](qint64 seconds) { return plain(seconds > 0 ? licenceDayText(seconds) : QString()); };
    const bool isInstalled = licence.state != "none"_L1, isCutShort = licence.graceUntil > 0 && licence.graceUntil < licence.exp;
    const auto withDaysLeft = [&](qint64 end) {
        return left.isEmpty() ? day(end) : plain(LicenceRows::tr("%1 (%2)").arg(licenceDayText(end), left));
    };
    QStringList keys;
    for (const std::string &key : licence.trustedKeys)
        keys.append(QString::fromStdString(key));
    return {{LicenceRows::tr("Status"), stateCell(licence.state)},
            {LicenceRows::tr("Customer"), plain(licence.company)},
            {LicenceRows::tr("URL"), plain(licence.sub.isEmpty() ? licence.instance : licence.sub)},
            {LicenceRows::tr("Valid from"), day(licence.nbf)},
            {LicenceRows::tr("Valid until"), isCutShort ? day(licence.exp) : withDaysLeft(licence.exp)},
            {LicenceRows::tr("Grace period ends"), isCutShort ? withDaysLeft(licence.graceUntil) : Cell()},
            {LicenceRows::tr("Next licence"), plain(licence.next ? nextLicenceText(*licence.next) : QString())},
            {LicenceRows::tr("Features"), chipCell(licenceFeatureNames(licence))},
            {LicenceRows::tr("Installed"),
             plain(isInstalled ? LicenceRows::tr("%1, by %2").arg(timeText(licence.installedAt), licence.installedBy) : QString())},
            {LicenceRows::tr("Licence ID"), plain(licence.jti)},
            {LicenceRows::tr("Trusted keys"), trustsNoKey(licence) ? textCell(LicenceRows::tr("None"), State::Warning) : chipCell(keys)}};
}

std::vector<Column> nodeStatusColumns()
{
    return {{u"node"_s, LicenceRows::tr("Node")},
            {u"believes"_s, LicenceRows::tr("Status")},
            {u"agreement"_s, LicenceRows::tr("In sync")},
            {u"host"_s, LicenceRows::tr("Host"), false, true},
            {u"number"_s, LicenceRows::tr("Licence ID"), false, true}};
}

std::vector<Row> nodeStatusRows(const LicenceNodeStatusList &nodeStatuses)
{
    std::vector<Row> rows;
    for (const LicenceNodeStatus &node : nodeStatuses.nodes)
        rows.push_back(
            {node.nodeId,
             {textCell(node.name), stateCell(node.state), agreementCell(node.agreement), textCell(node.host), textCell(node.jti)}});
    return rows;
}

std::vector<Column> licenceEventColumns()
{
    return {{u"time"_s, LicenceRows::tr("Time")},         {u"what"_s, LicenceRows::tr("Event")},
            {u"customer"_s, LicenceRows::tr("Customer")}, {u"for"_s, LicenceRows::tr("URL")},
            {u"until"_s, LicenceRows::tr("Valid until")}, {u"by"_s, LicenceRows::tr("By")}};
}

std::vector<Row> licenceEventRows(const LicenceHistory &history)
{
    std::vector<Row> rows;
    for (const LicenceEvent &event : history.events)
        rows.push_back({QString::number(event.id),
                        {{timeText(event.at), event.id},
                         textCell(actionText(event.action)),
                         textCell(event.company),
                         textCell(event.sub),
                         {licenceDayText(event.exp), event.exp},
                         textCell(event.by)}});
    return rows;
}

std::vector<Column> licenceChangeColumns()
{
    return {{u"what"_s, LicenceRows::tr("Field")}, {u"now"_s, LicenceRows::tr("Current")}, {u"then"_s, LicenceRows::tr("New")}};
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
    add(u"state"_s, LicenceRows::tr("Status"), stateCell(now.state), stateCell(then.state));
    add(u"company"_s, LicenceRows::tr("Customer"), textCell(now.company), textCell(then.company));
    add(u"sub"_s, LicenceRows::tr("URL"), textCell(now.sub), textCell(then.sub));
    add(u"nbf"_s, LicenceRows::tr("Valid from"), day(now.nbf), day(then.nbf));
    add(u"exp"_s, LicenceRows::tr("Valid until"), day(now.exp), day(then.exp, then.exp < now.exp ? State::Warning : State::None));
    add(u"graceUntil"_s, LicenceRows::tr("Grace period ends"), day(now.graceUntil), day(then.graceUntil));
    if (then.state != "notYetValid"_L1)
        add(u"features"_s, LicenceRows::tr("Features"), textCell(licenceFeatureNames(now).join(u", "_s)),
            textCell(licenceFeatureNames(then).join(u", "_s)));
    add(u"jti"_s, LicenceRows::tr("Licence ID"), textCell(now.jti), textCell(then.jti));
    return rows;
}

} // namespace mdash::console
