#include "features/datasources/queries/sql/sqlconnection.h"

#include "base/utf8.h"
#include "features/datasources/queries/sql/sqlstatements.h"
#include "panels/variables/interpolateformats.h"
#include "platform/crypto/memoryfile.h"
#include "platform/crypto/truststore.h"

#include <libpq-fe.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

using PostgresSession = std::unique_ptr<PGconn, decltype(&PQfinish)>;
using PostgresResponse = std::unique_ptr<PGresult, decltype(&PQclear)>;

FieldType fieldTypeOfOid(Oid type)
{
    enum : Oid {
        Bool = 16,
        Int8 = 20,
        Int2 = 21,
        Int4 = 23,
        ObjectId = 26,
        Float4 = 700,
        Float8 = 701,
        Date = 1082,
        Stamp = 1114,
        StampWithZone = 1184,
        Numeric = 1700
    };
    if (type == Int8 || type == Int2 || type == Int4 || type == ObjectId || type == Float4 || type == Float8 || type == Numeric)
        return FieldType::Number;
    if (type == Date || type == Stamp || type == StampWithZone)
        return FieldType::Time;
    return type == Bool ? FieldType::Boolean : FieldType::String;
}

class PostgresConnection final : public SqlConnection
{
public:
    PostgresConnection(PostgresSession session, bool allowsWrites) : m_session(std::move(session)), m_allowsWrites(allowsWrites)
    {
        PQsetNoticeProcessor(m_session.get(), [](void *, const char *) {}, nullptr);
    }

    [[nodiscard]] int socket() const override { return PQsocket(m_session.get()); }

    /// Uses SET LOCAL, because a pooler may share the session. After its first SELECT, a transaction cannot be switched to read-write.
    Result<void> begin(Millis timeout) override
    {
        if (m_guards.empty()) // not supported by all versions and platforms
            m_seesClosing = command("SELECT set_config('client_connection_check_interval', '1000', true)").has_value();
        m_guards = "SET LOCAL statement_timeout = " + std::to_string(timeout.count()) +
                   "; SET LOCAL standard_conforming_strings = on; SET LOCAL DateStyle = ISO";
        m_guards += m_seesClosing ? "; SET LOCAL client_connection_check_interval = 1000" : "";
        m_guards += m_allowsWrites ? "" : "; SET TRANSACTION READ ONLY; SELECT 1";
        m_isGuarded = true;
        return command("BEGIN; " + m_guards);
    }

    Result<void> run(const std::string &statement, SqlRows &rows) override
    {
        Result<void> outcome = std::exchange(m_isGuarded, false) ? Result<void>() : command(m_guards);
        outcome = outcome.and_then([&] { return checkStaysReadOnly(statement); });
        if (!outcome)
            return outcome;
        // Uses the extended protocol, which accepts only one statement.
        if (!PQsendQueryParams(m_session.get(), statement.c_str(), 0, nullptr, nullptr, nullptr, nullptr, 0) ||
            !PQsetSingleRowMode(m_session.get()))
            return failure(nullptr);
        bool isFirst = true;
        while (const PostgresResponse result{PQgetResult(m_session.get()), PQclear}) {
            const ExecStatusType status = PQresultStatus(result.get());
            if (status == PGRES_COPY_IN || status == PGRES_COPY_OUT || status == PGRES_COPY_BOTH)
                return sqlQueryError(ErrorCode::InvalidInput,
                                     userText("sql.copyUnsupported", u"COPY from or to the client is not supported"_s));
            if (status == PGRES_SINGLE_TUPLE || status == PGRES_TUPLES_OK)
                read(result.get(), std::exchange(isFirst, false), rows);
            else if (status == PGRES_FATAL_ERROR && outcome)
                outcome = failure(result.get());
            if (rows.isCut() || PQstatus(m_session.get()) == CONNECTION_BAD)
                break;
        }
        return outcome;
    }

    bool reset() override
    {
        return PQtransactionStatus(m_session.get()) != PQTRANS_ACTIVE && command("ROLLBACK") && command("DISCARD ALL");
    }

    [[nodiscard]] std::string stoppingStatement() const override { return {}; }

private:
    /// If a statement leaves read-only mode, the rollback undoes its writes, but not its changes to sequences.
    Result<void> checkStaysReadOnly(const std::string &statement)
    {
        constexpr int firstSafeVersion = 160'000;
        const std::string words =
            m_allowsWrites || PQserverVersion(m_session.get()) >= firstSafeVersion ? std::string() : findReadOnlyReset(statement);
        if (words.empty())
            return {};
        const PostgresResponse writable(PQexec(m_session.get(),
                                               "SELECT 1 FROM pg_catalog.pg_sequence s, pg_catalog.pg_roles r"
                                               " WHERE pg_catalog.pg_has_role(session_user, r.oid, 'MEMBER')"
                                               " AND pg_catalog.has_sequence_privilege(r.oid, s.seqrelid, 'USAGE, UPDATE') LIMIT 1"),
                                        PQclear);
        if (PQresultStatus(writable.get()) == PGRES_TUPLES_OK && PQntuples(writable.get()) == 0)
            return {};
        return sqlReadOnlyRejection(words);
    }

    static void read(const PGresult *result, bool isFirst, SqlRows &rows)
    {
        const int columns = PQnfields(result);
        if (isFirst) {
            rows.beginResult();
            for (int column = 0; column < columns; ++column)
                rows.addColumn(PQfname(result, column), fieldTypeOfOid(PQftype(result, column)));
        }
        if (PQntuples(result) == 0 || !rows.beginRow())
            return;
        for (int column = 0; column < columns; ++column) {
            rows.addCell(static_cast<std::size_t>(column), PQgetisnull(result, 0, column) ? nullptr : PQgetvalue(result, 0, column),
                         static_cast<std::size_t>(PQgetlength(result, 0, column)));
        }
    }

    Result<void> command(const std::string &sql)
    {
        const PostgresResponse result(PQexec(m_session.get(), sql.c_str()), PQclear);
        const ExecStatusType status = PQresultStatus(result.get());
        return status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK ? Result<void>() : failure(result.get());
    }

    static tl::unexpected<Error> failure(const PGresult *result)
    {
        const char *words = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY), *hint = PQresultErrorField(result, PG_DIAG_MESSAGE_HINT);
        if (!words)
            return sqlQueryError(ErrorCode::BadGateway, userText("sql.connectionLost", u"the connection was lost"_s));
        return sqlQueryError(ErrorCode::InvalidInput, hint ? std::string(words) + ". " + hint : std::string(words));
    }

    PostgresSession m_session;
    bool m_allowsWrites, m_seesClosing = false, m_isGuarded = false;
    std::string m_guards; // sent before each statement, because the previous one may have changed the settings
};

} // namespace

OpenedSqlConnection openPostgresConnection(const SqlSource &source, const std::string &address, unsigned seconds)
{
    const MemoryFile authority(source.caCertificate), certificate(source.clientCertificate), key(source.clientKey), nothing{Secret()};
    const bool trustsSystem = source.caCertificate.isEmpty() && source.tlsMode.starts_with("verify");
    // Uses a single connection string, in which empty values take effect. libpq reads omitted settings from the node's environment, home
    // directory and Kerberos tickets.
    std::string settings = "client_encoding=UTF8 application_name=metrics-dashboard-query options='' target_session_attrs=any "
                           "gssencmode=disable krbsrvname=none channel_binding=prefer sslpassword=none";
    const auto set = [&settings](const char *name, std::string_view value) {
        settings.append(" ").append(name).append("='").append(escaped(value, "'\\", "\\")).append("'");
    };
    set("host", source.host);
    set("hostaddr", address);
    set("port", std::to_string(source.port));
    set("user", source.user);
    set("dbname", source.database);
    set("password", source.password.reveal().constData());
    set("passfile", nothing.path());
    set("connect_timeout", std::to_string(seconds));
    set("sslmode", source.tlsMode);
    set("sslrootcert", trustsSystem ? trustStorePath() : authority.path());
    set("sslcert", certificate.path());
    set("sslkey", key.path());
    set("sslcrl", nothing.path());
    PostgresSession session(PQconnectdb(settings.c_str()), PQfinish);
    if (PQstatus(session.get()) == CONNECTION_OK)
        return std::make_unique<PostgresConnection>(std::move(session), source.allowsWrites);

    std::string_view words = PQerrorMessage(session.get());
    constexpr std::string_view afterAddress = " failed: ";
    words = words.substr(0, words.find('\n'));
    if (const auto at = words.find(afterAddress); at != std::string_view::npos)
        words.remove_prefix(at + afterAddress.size());
    const auto contains = [words](const char *word) { return words.find(word) != std::string_view::npos; };
    if (contains(":  ") || contains("password")) // the server's own message
        return sqlConnectionRefused(source, words);
    if (std::ranges::any_of(std::array{"certificate", "private key", "SSL"}, contains))
        return sqlUnreachable(source, u"TLS: "_s + fromUtf8(words));
    return sqlUnreachable(source, contains("Connection refused") ? userText("sql.connectionRefused", u"connection refused"_s)
                                  : contains("timeout expired")  ? UserText(u"timeout"_s)
                                                                 : UserText::from(words));
}

} // namespace mdash
