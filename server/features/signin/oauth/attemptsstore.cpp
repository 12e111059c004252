#include "features/signin/oauth/attemptsstore.h"

#include "base/try.h"
#include "features/identity/people/identitiesstore.h"
#include "platform/crypto/random.h"
#include "platform/storage/pruning.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

/// The prefix keeps a used state or logout token from passing as a test.
QString signInTestKey(const QString &id)
{
    return "test "_L1 + id;
}

} // namespace

Result<bool> SignInAttemptsStore::add(const QString &key, Millis lifetime)
{
    const auto now = TRY(m_database.selectOne(u"SELECT DBNOW"_s, {}, [](const Row &row) { return row.integer(0); }));
    return m_database.insertIfAbsent(u"sign_in_attempt"_s, {u"key_hash"_s, u"expires_at"_s},
                                     {IdentitiesStore::hashOf(key), now.value() + lifetime.count()});
}

Result<QString> SignInAttemptsStore::addTest(const QString &provider)
{
    const QString id = provider + u'.' + QString::fromStdString(randomAlphanumeric(32));
    TRY(add(signInTestKey(id), 15min));
    return id;
}

Result<bool> SignInAttemptsStore::isOpenTest(const QString &id, const QString &provider)
{
    const std::string report = TRY(reportOf(id));
    return report.empty() && id.section(u'.', 0, -2) == provider;
}

Result<std::string> SignInAttemptsStore::reportOf(const QString &id)
{
    const auto report =
        TRY(m_database.selectOne(u"SELECT COALESCE(report, '') FROM sign_in_attempt WHERE key_hash = ? AND expires_at > DBNOW"_s,
                                 {IdentitiesStore::hashOf(signInTestKey(id))}, [](const Row &row) { return row.utf8(0); }));
    if (!report)
        return fail(ErrorCode::NotFound, userText("signIn.testExpired", u"This test has expired. Start a new one."_s));
    return *report;
}

Result<void> SignInAttemptsStore::setReport(const QString &id, const std::string &json)
{
    TRY(m_database.execute(u"UPDATE sign_in_attempt SET report = ? WHERE key_hash = ? AND report IS NULL"_s,
                           {SqlValue::text(json), IdentitiesStore::hashOf(signInTestKey(id))}));
    return {};
}

Result<qint64> SignInAttemptsStore::removeExpired(qint64 limit)
{
    return pruneRows(m_database, {u"sign_in_attempt"_s, u"expires_at < SCANNOW"_s, {}, {u"key_hash"_s}}, limit);
}

} // namespace mdash
