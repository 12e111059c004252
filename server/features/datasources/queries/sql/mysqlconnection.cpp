#include "features/datasources/queries/sql/sqlconnection.h"

#include "base/try.h"
#include "frames/numbertext.h"
#include "panels/variables/interpolateformats.h"
#include "platform/crypto/memoryfile.h"
#include "platform/crypto/truststore.h"
#include "platform/storage/drivers/mysqltls.h"

#include <errmsg.h>
#include <mysql.h>
#include <sys/socket.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

using MySqlSession = std::unique_ptr<MYSQL, decltype(&mysql_close)>;

FieldType fieldTypeOfMySql(enum_field_types type)
{
    if (type == MYSQL_TYPE_TIMESTAMP || type == MYSQL_TYPE_DATETIME || type == MYSQL_TYPE_DATE)
        return FieldType::Time;
    return IS_NUM(type) || type == MYSQL_TYPE_BIT ? FieldType::Number : FieldType::String;
}

std::string numberOfBits(std::string_view bytes)
{
    std::uint64_t number = 0;
    for (const char byte : bytes)
        number = number << 8 | static_cast<unsigned char>(byte);
    return std::to_string(number);
}

bool isOfMySqlClient(unsigned error)
{
    return error >= CR_MIN_ERROR && error <= CR_MAX_ERROR;
}

/// The client library reports errno as a number. After a refused connection, it still holds the value from the pending connect().
UserText mySqlConnectReason(unsigned error, std::string_view words)
{
    const auto hasErrno = [words](int number) {
        return words.ends_with(std::to_string(number) + ')') || words.ends_with(": " + std::to_string(number));
    };
    if (error == CR_SSL_CONNECTION_ERROR)
        return u"TLS: "_s + fromUtf8(words);
    if (hasErrno(ETIMEDOUT))
        return u"timeout"_s;
    return hasErrno(ECONNREFUSED) || hasErrno(EINPROGRESS) ? userText("sql.hostUnreachable", u"connection refused, or no route to host"_s)
                                                           : UserText::from(words);
}

class MySqlConnection final : public SqlConnection
{
public:
    MySqlConnection(MySqlSession session, const SqlSource &source)
        : m_session(std::move(session)), m_thread(mysql_thread_id(m_session.get())), m_timezone(source.timezone),
          m_allowsWrites(source.allowsWrites)
    {}

    [[nodiscard]] int socket() const override { return mysql_get_socket(m_session.get()); }

    Result<void> begin(Millis timeout) override
    {
        std::string settings = "SET NAMES utf8mb4, sql_mode = REPLACE(@@sql_mode, 'NO_BACKSLASH_ESCAPES', '')";
        if (mariadb_connection(m_session.get()))
            settings += ", max_statement_time = " + plainText(static_cast<double>(timeout.count()) / 1000);
        else if (mysql_get_server_version(m_session.get()) >= 50708)
            settings += ", max_execution_time = " + std::to_string(timeout.count());
        auto done = send(settings);
        if (done && !m_timezone.empty())
            done = send("SET time_zone = '" + escaped(m_timezone == "UTC" ? "+00:00" : m_timezone, "'\\", "\\") + '\'');
        if (done && !m_allowsWrites) // for the session, because some statements commit implicitly
            done = send("SET SESSION TRANSACTION READ ONLY");
        return done ? send("START TRANSACTION") : done;
    }

    Result<void> run(const std::string &statement, SqlRows &rows) override
    {
        TRY(send(statement));
        do {
            if (const std::unique_ptr<MYSQL_RES, decltype(&mysql_free_result)> result{mysql_use_result(m_session.get()), mysql_free_result})
                read(result.get(), rows);
        } while (!rows.isCut() && mysql_errno(m_session.get()) == 0 && mysql_next_result(m_session.get()) == 0);
        return rows.isCut() || mysql_errno(m_session.get()) == 0 ? Result<void>() : failure();
    }

    /// A connection that may write may also have run USE or SET ROLE, which survive a reset.
    bool reset() override { return !m_allowsWrites && mysql_reset_connection(m_session.get()) == 0; }

    [[nodiscard]] std::string stoppingStatement() const override { return "KILL " + std::to_string(m_thread); }

private:
    void read(MYSQL_RES *result, SqlRows &rows) const
    {
        const std::span<const MYSQL_FIELD> fields(mysql_fetch_fields(result), mysql_num_fields(result));
        rows.beginResult();
        for (const MYSQL_FIELD &field : fields)
            rows.addColumn({field.name, field.name_length}, fieldTypeOfMySql(field.type));
        while (const MYSQL_ROW row = mysql_fetch_row(result)) {
            if (!rows.beginRow()) {
                ::shutdown(socket(), SHUT_RDWR); // otherwise the library reads the remaining rows
                return;
            }
            const unsigned long *lengths = mysql_fetch_lengths(result);
            for (std::size_t column = 0; column < fields.size(); ++column) {
                if (row[column] && fields[column].type == MYSQL_TYPE_BIT) {
                    const std::string number = numberOfBits({row[column], lengths[column]});
                    rows.addCell(column, number.data(), number.size());
                } else {
                    rows.addCell(column, row[column], lengths[column]);
                }
            }
        }
    }

    Result<void> send(const std::string &sql)
    {
        return mysql_real_query(m_session.get(), sql.data(), sql.size()) == 0 ? Result<void>() : failure();
    }

    [[nodiscard]] tl::unexpected<Error> failure() const
    {
        return sqlQueryError(isOfMySqlClient(mysql_errno(m_session.get())) ? ErrorCode::BadGateway : ErrorCode::InvalidInput,
                             mysql_error(m_session.get()));
    }

    MySqlSession m_session;
    unsigned long m_thread;
    std::string m_timezone;
    bool m_allowsWrites;
};

} // namespace

OpenedSqlConnection openMySqlConnection(const SqlSource &source, const std::string &address, unsigned seconds)
{
    MySqlSession session(mysql_init(nullptr), mysql_close);
    if (!session)
        return sqlUnreachable(source, userText("sql.clientInitFailed", u"failed to initialise the client library"_s));
    const auto set = [&session](mysql_option option, const void *value) { mysql_options(session.get(), option, value); };
    const unsigned never = 0, tcp = MYSQL_PROTOCOL_TCP;
    const my_bool encrypts = source.tlsMode != "disable", verifies = source.tlsMode == "verify-full";
    std::string methods = "mysql_native_password,caching_sha2_password,sha256_password,client_ed25519"; // others use a terminal or tickets
    methods += source.allowsCleartextPassword ? ",mysql_clear_password" : "";
    set(MYSQL_OPT_LOCAL_INFILE, &never); // otherwise a server could request any file on the node
    set(MYSQL_OPT_PROTOCOL, &tcp);
    set(MYSQL_OPT_CONNECT_TIMEOUT, &seconds);
    set(MYSQL_SET_CHARSET_NAME, "utf8mb4");
    set(MARIADB_OPT_RESTRICTED_AUTH, methods.c_str());
    set(MYSQL_OPT_SSL_ENFORCE, &encrypts);
    setMysqlVerification(session.get(), QString::fromStdString(source.tlsMode));
    const MemoryFile authority(source.caCertificate), certificate(source.clientCertificate), key(source.clientKey);
    if (verifies)
        set(MYSQL_OPT_SSL_CA, source.caCertificate.isEmpty() ? trustStorePath() : authority.path());
    if (!source.clientCertificate.isEmpty()) {
        set(MYSQL_OPT_SSL_CERT, certificate.path());
        set(MYSQL_OPT_SSL_KEY, key.path());
    }

    // The library verifies the certificate against the host that it connects to. If the name now resolves elsewhere, verification fails.
    const std::string &host = verifies ? source.host : address;
    if (!mysql_real_connect(session.get(), host.c_str(), source.user.c_str(), source.password.reveal().constData(),
                            source.database.empty() ? nullptr : source.database.c_str(), static_cast<unsigned>(source.port), nullptr,
                            CLIENT_MULTI_RESULTS)) {
        const unsigned error = mysql_errno(session.get());
        const char *words = mysql_error(session.get());
        return isOfMySqlClient(error) ? sqlUnreachable(source, mySqlConnectReason(error, words)) : sqlConnectionRefused(source, words);
    }
    if (requiresMysqlTls(QString::fromStdString(source.tlsMode)) && !mysql_get_ssl_cipher(session.get()))
        return sqlUnreachable(source, userText("sql.tlsUnsupported", u"the server does not support TLS"_s));
    return std::make_unique<MySqlConnection>(std::move(session), source);
}

} // namespace mdash
