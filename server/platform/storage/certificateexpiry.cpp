#include "platform/storage/certificateexpiry.h"

#include "platform/storage/connection.h"
#include "platform/storage/drivers/serverhandle.h"

#include <QDateTime>
#include <QFile>
#include <QScopeGuard>
#include <QSqlQuery>
#include <QUuid>

#include <libpq-fe.h>
#include <openssl/err.h>
#include <openssl/ssl.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

qint64 expiryOfCertificate(const X509 *certificate)
{
    std::tm time{};
    return ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &time) == 1 ? timegm(&time) * 1'000 : std::numeric_limits<qint64>::max();
}

/// Of the certificate that lasts longest, because it is unknown which of several is the issuer. 0 if there is none.
qint64 expiryOfAuthorityFile(const QString &path)
{
    const std::unique_ptr<BIO, decltype(&BIO_free)> file(BIO_new_file(QFile::encodeName(path).constData(), "r"), BIO_free);
    qint64 latest = 0;
    while (X509 *certificate = file ? PEM_read_bio_X509(file.get(), nullptr, nullptr, nullptr) : nullptr) {
        latest = std::max(latest, expiryOfCertificate(certificate));
        X509_free(certificate);
    }
    ERR_clear_error(); // the end of the file would be reported for this thread's next connection
    return latest;
}

qint64 postgresCertificateExpiry(PGconn *connection)
{
    const auto *tls = static_cast<const SSL *>(PQsslStruct(connection, "OpenSSL"));
    const auto *chain = tls ? SSL_get0_verified_chain(tls) : nullptr;
    qint64 earliest = 0;
    for (int i = 0; chain && i < sk_X509_num(chain); ++i)
        earliest = std::min(i == 0 ? std::numeric_limits<qint64>::max() : earliest, expiryOfCertificate(sk_X509_value(chain, i)));
    return earliest;
}

/// The value looks like "Jan  4 12:00:00 2028 GMT".
qint64 mysqlCertificateExpiry(const QSqlDatabase &connection)
{
    QSqlQuery query(u"SHOW STATUS LIKE 'Ssl_server_not_after'"_s, connection);
    const QString text = query.next() ? query.value(1).toString().simplified().replace(" GMT"_L1, " +00:00"_L1) : QString();
    const QDateTime time = QDateTime::fromString(text, u"MMM d HH:mm:ss yyyy t"_s);
    return time.isValid() ? time.toMSecsSinceEpoch() : 0;
}

} // namespace

bool verifiesServerCertificate(const DatabaseOptions &options)
{
    return options.tlsMode.startsWith(u"verify") ||
           (options.kind == DatabaseKind::Postgres && options.tlsMode == u"require" && !options.caCertPath.isEmpty());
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
        return postgresCertificateExpiry(postgres);
    const qint64 own = mysqlCertificateExpiry(*connection), ofAuthority = expiryOfAuthorityFile(options.caCertPath);
    return ofAuthority > 0 ? std::min(own, ofAuthority) : own;
}

} // namespace mdash
