#include "platform/storage/certificateexpiry.h"

#include "platform/storage/connection.h"
#include "platform/storage/drivers/mysqltls.h"
#include "platform/storage/drivers/serverhandle.h"

#include <QScopeGuard>
#include <QUuid>

#include <libpq-fe.h>
#include <openssl/ssl.h>

namespace mdash {
namespace {

qint64 expiryOfCertificate(const X509 *certificate)
{
    std::tm time{};
    return ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &time) == 1 ? timegm(&time) * 1'000 : std::numeric_limits<qint64>::max();
}

qint64 expiryOfVerifiedChain(const SSL *tls)
{
    const auto *chain = tls ? SSL_get0_verified_chain(tls) : nullptr;
    qint64 earliest = 0;
    for (int i = 0; chain && i < sk_X509_num(chain); ++i)
        earliest = std::min(i == 0 ? std::numeric_limits<qint64>::max() : earliest, expiryOfCertificate(sk_X509_value(chain, i)));
    return earliest;
}

} // namespace

bool verifiesServerCertificate(const DatabaseOptions &options)
{
    return options.tlsMode.startsWith(u"verify") || // libpq verifies whenever it has a CA
           (options.kind == DatabaseKind::Postgres && options.tlsMode != u"disable" && !options.caCertPath.isEmpty());
}

Result<qint64> readCertificateExpiry(const DatabaseOptions &options)
{
    const QString name = QUuid::createUuid().toString();
    const auto close = qScopeGuard([&] { QSqlDatabase::removeDatabase(name); });
    auto connection = openReadOnlyConnection(options, name);
    if (!connection)
        return fail(ErrorCode::Unavailable, connection.error().sentence);
    connection->rollback(); // so that a pooler can reuse its connection to the server
    if (PGconn *postgres = postgresHandleOf(*connection))
        return expiryOfVerifiedChain(static_cast<const SSL *>(PQsslStruct(postgres, "OpenSSL")));
    return expiryOfVerifiedChain(tlsOfMysql(mysqlHandleOf(*connection)));
}

} // namespace mdash
