#include "platform/storage/drivers/mysqltls.h"

#include <QScopedValueRollback>
#include <dlfcn.h>
#include <mysql.h>

#include <errmsg.h>
#include <ma_pvio.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <cstdio>
#include <optional>
#include <string_view>
#include <utility>

namespace mdash {
namespace {

thread_local std::optional<QString> preparedTlsMode;
thread_local bool isConnectingToMysql = false;

/// The start of MARIADB_TLS, whose header depends on the library's internal ones.
struct MariaDbTls
{
    void *data, *transport;
    SSL *ssl;
};

bool mysqlUsesOpenSsl()
{
    const char *library = "";
    mariadb_get_infov(nullptr, MARIADB_TLS_LIBRARY, &library);
    return std::string_view(library).starts_with("OpenSSL");
}

#if MARIADB_PACKAGE_VERSION_ID >= 30402
/// Runs after the handshake and before the password is sent. Returns 0 to accept the server.
template<bool ChecksName>
int verifyMysqlServer(const MariaDbTls *tls, unsigned /*defaultChecks*/)
{
    auto *connection = static_cast<MYSQL *>(SSL_get_app_data(tls->ssl));
    X509 *certificate = SSL_get0_peer_certificate(tls->ssl);
    long result = SSL_get_verify_result(tls->ssl);
    if (result == X509_V_OK && (!certificate || connection->net.tls_verify_status != 0))
        result = X509_V_ERR_CERT_UNTRUSTED;
    if (result == X509_V_OK && ChecksName && X509_check_host(certificate, connection->host, 0, 0, nullptr) != 1 &&
        X509_check_ip_asc(certificate, connection->host, 0) != 1)
        result = X509_V_ERR_HOSTNAME_MISMATCH;
    if (result == X509_V_OK)
        return 0;
    connection->net.last_errno = CR_SSL_CONNECTION_ERROR;
    std::snprintf(connection->net.last_error, sizeof connection->net.last_error, "TLS/SSL error: certificate verify failed: %s",
                  X509_verify_cert_error_string(result));
    return 1;
}

int acceptAnyMysqlServer(const MariaDbTls *tls, unsigned /*defaultChecks*/)
{
    static_cast<MYSQL *>(SSL_get_app_data(tls->ssl))->net.tls_verify_status = 0;
    return 0;
}

void replaceVerifier(MYSQL *connection, const QString &tlsMode)
{
    const auto verifier = tlsMode == u"verify-full" ? &verifyMysqlServer<true>
                          : tlsMode == u"verify-ca" ? &verifyMysqlServer<false>
                                                    : &acceptAnyMysqlServer;
    if (mysqlUsesOpenSsl())
        mysql_optionsv(connection, MARIADB_OPT_TLS_VERIFICATION_CALLBACK, verifier);
}
#else
void replaceVerifier(MYSQL *, const QString &) {}
#endif

} // namespace

const SSL *tlsOfMysql(const st_mysql *connection)
{
    const auto *tls = connection->net.pvio ? static_cast<const MariaDbTls *>(connection->net.pvio->ctls) : nullptr;
    return tls && mysqlUsesOpenSsl() ? tls->ssl : nullptr;
}

bool requiresMysqlTls(const QString &tlsMode)
{
    return tlsMode == u"require" || tlsMode.startsWith(u"verify");
}

void setMysqlVerification(st_mysql *connection, const QString &tlsMode)
{
    const my_bool checksName = tlsMode == u"verify-full";
    mysql_options(connection, MYSQL_OPT_SSL_VERIFY_SERVER_CERT, &checksName);
    if (checksName) {
        const unsigned tcp = MYSQL_PROTOCOL_TCP; // also for the name localhost
        mysql_options(connection, MYSQL_OPT_PROTOCOL, &tcp);
    }
    if (!requiresMysqlTls(tlsMode))
        return;
    // Unless it verifies the name or a fingerprint, the library signs in without TLS if the peer offers none. An empty fingerprint makes it
    // refuse instead, and is compared with nothing.
    mysql_options(connection, MARIADB_OPT_TLS_PEER_FP, "");
    replaceVerifier(connection, tlsMode);
}

void prepareMysqlVerification(const QString &tlsMode)
{
    preparedTlsMode = tlsMode;
}

bool wasMysqlVerificationApplied()
{
    return !preparedTlsMode;
}

} // namespace mdash

/// Qt's driver creates a handle and connects in one call, and has no option for verification. The program exports this function, so the
/// driver calls it instead of the library's.
extern "C" MYSQL *mysql_real_connect(MYSQL *mysql, const char *host, const char *user, const char *passwd, const char *db, unsigned port,
                                     const char *socket, unsigned long flags)
{
    static const auto original = reinterpret_cast<decltype(&mysql_real_connect)>(dlsym(RTLD_NEXT, "mysql_real_connect"));
    if (const auto mode = std::exchange(mdash::preparedTlsMode, std::nullopt))
        mdash::setMysqlVerification(mysql, *mode);
    const QScopedValueRollback connecting(mdash::isConnectingToMysql, true);
    return original(mysql, host, user, passwd, db, port, socket, flags);
}

/// For a connection without a CA, which verifies nothing, MariaDB's library would parse the system's whole trust store, under a global
/// lock.
extern "C" int SSL_CTX_set_default_verify_paths(SSL_CTX *context)
{
    static const auto original =
        reinterpret_cast<decltype(&SSL_CTX_set_default_verify_paths)>(dlsym(RTLD_NEXT, "SSL_CTX_set_default_verify_paths"));
    return mdash::isConnectingToMysql ? 1 : original(context);
}
