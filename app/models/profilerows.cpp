#include "models/profilerows.h"

#include "models/alarms.h"
#include "models/texts.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct ProfileRows
{
    Q_DECLARE_TR_FUNCTIONS(ProfileRows)
};

Cell watchCell(const Profile &profile, const std::vector<Sighting> &sightings)
{
    const auto seen = std::ranges::find(sightings, profile.id, &Sighting::id);
    if (!profile.isWatched || seen == sightings.end())
        return {profile.isWatched ? ProfileRows::tr("Looking…") : ProfileRows::tr("Not watched"), {}, State::Unknown};
    if (seen->trouble != Trouble::None)
        return {troubleText(seen->trouble), {}, State::Down, seen->detail};
    if (seen->seesMessages)
        return {troubleText(Trouble::None), {}, State::Ok};
    return {ProfileRows::tr("Up; messages unseen"), {}, State::Ok, ProfileRows::tr("Messages are watched while you are signed in.")};
}

QString comparedLine(const QString &title, const QString &now, const QString &before)
{
    if (before.isEmpty())
        return ProfileRows::tr("%1: %2").arg(title, now);
    return now == before ? ProfileRows::tr("%1: %2 (as before)").arg(title, now)
                         : ProfileRows::tr("%1: %2\n    before: %3").arg(title, now, before);
}

} // namespace

QString environmentText(Environment environment)
{
    return environment == Environment::Production ? ProfileRows::tr("Production")
           : environment == Environment::Test     ? ProfileRows::tr("Test")
                                                  : QString();
}

std::vector<Column> profileColumns()
{
    return {{u"name"_s, ProfileRows::tr("Cluster")},
            {u"environment"_s, ProfileRows::tr("Environment")},
            {u"state"_s, ProfileRows::tr("State")}};
}

std::vector<Row> profileRows(const std::vector<Profile> &profiles, const std::vector<Sighting> &sightings)
{
    std::vector<Row> rows;
    for (const Profile &profile : profiles)
        rows.push_back(
            {profile.id,
             {{profile.name, {}, State::None, profile.name}, {environmentText(profile.environment), {}}, watchCell(profile, sightings)}});
    return rows;
}

std::vector<Column> stepColumns()
{
    return {{u"node"_s, ProfileRows::tr("Node")},
            {u"step"_s, ProfileRows::tr("Step")},
            {u"took"_s, ProfileRows::tr("ms"), true},
            {u"result"_s, ProfileRows::tr("Result")}};
}

std::vector<Row> stepRows(const std::vector<TestStep> &steps)
{
    std::vector<Row> rows;
    for (const TestStep &step : steps) {
        const int number = static_cast<int>(rows.size());
        const State state = step.verdict == TestStep::Verdict::Good  ? State::Ok
                            : step.verdict == TestStep::Verdict::Bad ? State::Down
                                                                     : State::Warning;
        rows.push_back({QString::number(number),
                        {{step.node, number},
                         {step.name, {}, state},
                         {numberText(static_cast<double>(step.ms)), step.ms},
                         {step.text, {}, State::None, step.text}}});
    }
    return rows;
}

QString certificateText(const CertificateQuestion &asked)
{
    const CertificateFacts &now = asked.shown, before = asked.before.value_or(CertificateFacts());
    QStringList lines{comparedLine(u"SHA-256"_s, now.fingerprint, before.fingerprint),
                      comparedLine(ProfileRows::tr("Issued to"), now.owner, before.owner),
                      comparedLine(ProfileRows::tr("Issued by"), now.issuer, before.issuer),
                      comparedLine(ProfileRows::tr("Valid until"), now.validUntil, before.validUntil)};
    if (!before.key.isEmpty())
        lines.append(now.key == before.key ? ProfileRows::tr("Key: the same as before") : ProfileRows::tr("Key: another one"));
    lines.append(comparedLine(ProfileRows::tr("Problem"), asked.problem, {}));
    return lines.join(u'\n');
}

} // namespace mdash::console
