#include "features/identity/sessions/sessionnotices.h"

#include "features/identity/preferences/preferredlanguages.h"
#include "features/identity/sessions/sessionnoticesstore.h"
#include "features/identity/sessions/useragent.h"
#include "platform/mail/letter.h"

#include <QDateTime>
#include <QLocale>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 mostAtOnce = 100;
constexpr std::chrono::hours newsFor{24};
constexpr std::chrono::minutes noticeEvery{60}; // for what was not sent; a new notice makes the job due at once

QString browserOf(const QString &userAgent, const Language &language)
{
    const UserAgent parsed = parseUserAgent(userAgent);
    //: %1: a browser, %2: an operating system
    const QString text = language.translate("Mail", "%1 on %2");
    return text.arg((parsed.browser + u' ' + parsed.browserVersion).trimmed(), (parsed.os + u' ' + parsed.osVersion).trimmed());
}

QString timeOf(const SessionNotice &notice, const Language &language)
{
    //: a date and time, in the notation of QDateTime::toString()
    const QString pattern = language.translate("Mail", "d MMMM yyyy, HH:mm");
    return QLocale(language.tag()).toString(QDateTime::fromMSecsSinceEpoch(notice.endedAt, Qt::UTC), pattern);
}

Mail letterOf(const SessionNotice &notice, const Language &language, const QString &rootUrl)
{
    const QString what = language.translate(
        "Mail",
        "An outdated token of one of your sessions was used at %1. This can mean that someone copied the session from your browser. The session was revoked, and anyone who used it must sign in again.");
    const QString facts = language.translate("Mail", "Time: %1 UTC\nIP address: %2\nBrowser: %3");
    Mail mail =
        letter({notice.email, notice.name}, language.translate("Mail", "Your session was revoked"),
               {{language.translate("Mail", "Hello %1,").arg(notice.name)},
                {what.arg(rootUrl)},
                {facts.arg(timeOf(notice, language), notice.clientIp, browserOf(notice.userAgent, language))},
                {language.translate("Mail", "Change your password to sign out all other sessions"), rootUrl + u"profile/password"_s},
                {language.translate("Mail", "Then review your active sessions"), rootUrl + u"profile/sessions"_s}},
               language.tag());
    mail.id = u"session-notice-%1-%2"_s.arg(notice.id).arg(notice.endedAt);
    return mail;
}

bool mayWorkLater(const Error &error)
{
    return error.code == ErrorCode::Unavailable || error.code == ErrorCode::Timeout;
}

Result<qint64> sendNotices(Database &database, const JobGuard &guard, Mailer &mailer, const QString &rootUrl, const Settings &settings)
{
    SessionNoticesStore store(database);
    PreferredLanguages languages(database, settings);
    const auto guarded = [&](auto change) { return database.transact([&](Transaction &) { return guard().and_then(change); }); };
    const auto due = guarded([&] { return store.removeOlderThan(newsFor); }).and_then([&] { return store.list(mostAtOnce); });
    if (!due)
        return tl::unexpected(due.error());
    std::vector<QFuture<Result<void>>> answers;
    for (const SessionNotice &notice : *due)
        answers.push_back(mailer.send(letterOf(notice, languages.of(notice.orgId, notice.userId), rootUrl)));
    Result<qint64> outcome = static_cast<qint64>(due->size());
    for (std::size_t i = 0; i < answers.size(); ++i) {
        const Result<void> sent = answers[i].result();
        const bool isOver = sent || !mayWorkLater(sent.error());
        const Result<void> noted = isOver ? guarded([&] { return store.remove((*due)[i].id); }) : sent;
        if (!noted)
            outcome = tl::unexpected(noted.error());
    }
    return outcome;
}

} // namespace

PeriodicJob sessionNoticesJob(Mailer &mailer, const QString &rootUrl, const Settings &settings)
{
    return {SessionNoticesStore::job(), noticeEvery, [&mailer, rootUrl, &settings](Database &database, const JobGuard &guard) {
                return sendNotices(database, guard, mailer, rootUrl, settings);
            }};
}

} // namespace mdash
